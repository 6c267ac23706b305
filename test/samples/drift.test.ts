import { readdirSync } from "node:fs";
import { join } from "node:path";
import { MarathonApplication, MarathonGroup, MarathonPod, MetronomeJob } from "../../lib";
import { CAPABLE, load, Reader } from "../marathon/files/loading";
import { reached } from "../metronome/jobs/jobs";
import { falseDrift } from "../support/operations/false-drift";
import { SAMPLES } from "./folder";

const READERS: Record<string, Reader> = {
  app: MarathonApplication.fromFile,
  group: MarathonGroup.fromFile,
  pod: MarathonPod.fromFile,
};

test.each(readdirSync(join(SAMPLES, "marathon")))("%s does not drift by itself", async (name) => {
  const { stack } = load(join(SAMPLES, "marathon", name), READERS[name.split("-")[0]], undefined, CAPABLE);
  const { compared, wrong } = await falseDrift(stack);
  // Marathon refuses its own example, whose health check has a timeout above its interval.
  expect([compared > 0, wrong]).toEqual([name !== "pod-all-fields.json", []]);
});

test.each(readdirSync(join(SAMPLES, "metronome")))("%s does not drift by itself", async (name) => {
  const { stack, metronome } = reached();
  MetronomeJob.fromFile(stack, "Job", join(SAMPLES, "metronome", name), { metronome });
  // Metronome refuses that file for its unknown field.
  expect(await falseDrift(stack)).toEqual({ compared: name === "myjob-2.json" ? 0 : 1, wrong: [] });
});
