/** @needs SAMPLES */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { MarathonApplication, MarathonGroup, MarathonPod, MetronomeJob } from "../../lib";
import { CAPABLE, load, Reader } from "../marathon/files/loading";
import { metronomeWithAccess } from "../metronome/jobs/jobs";
import { falseDrift } from "../support/steps/false-drift";
import { SAMPLES } from "./folder";
import { marathonSample } from "./marathon-sample";

const READERS: Record<string, Reader> = {
  app: MarathonApplication.fromFile,
  group: MarathonGroup.fromFile,
  pod: MarathonPod.fromFile,
};

test.each(readdirSync(join(SAMPLES, "marathon")))("%s does not drift by itself", async (name) => {
  const { stack } = load(marathonSample(name), READERS[name.split("-")[0]], undefined, CAPABLE);
  const { compared, wrong } = await falseDrift(stack);
  expect([compared > 0, wrong]).toEqual([true, []]);
});

test.each(readdirSync(join(SAMPLES, "metronome")))("%s does not drift by itself", async (name) => {
  const { stack, metronome } = metronomeWithAccess();
  MetronomeJob.fromFile(stack, "Job", join(SAMPLES, "metronome", name), { metronome });
  // Metronome refuses that file for its unknown field.
  expect(await falseDrift(stack)).toEqual({ compared: name === "myjob-2.json" ? 0 : 1, wrong: [] });
});
