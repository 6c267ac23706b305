import { MarathonApplication, MarathonGroup, MarathonPod, MetronomeJob } from "../../lib";
import { mesosDefinition } from "../../lib/cli/commands/drift/definitions";
import { ConfigurationError } from "../../lib/core/errors";
import { reached } from "../marathon/applications/applications";
import { CAPABLE, Reader } from "../marathon/files/loading";
import { reached as withJobs } from "../metronome/jobs/jobs";
import { falseDrift } from "../support/operations/false-drift";
import { savedFile } from "../support/user-files";
import { readVerdicts } from "../support/verdicts";

const READERS: Record<string, Reader> = {
  "/v2/apps": MarathonApplication.fromFile,
  "/v2/groups": MarathonGroup.fromFile,
  "/v2/pods": MarathonPod.fromFile,
};

/** Loads the definitions that the real service has accepted, unless the library is stricter. */
function loadAccepted(name: string, load: (id: string, file: string, path: string) => void): void {
  for (const { id, request, status } of readVerdicts(name).filter(({ request: { method } }) => method === "POST")) {
    try {
      if (status === 201) {
        load(id, savedFile("definition.json", JSON.stringify(request.body)), request.path);
      }
    } catch (error) {
      expect(error).toBeInstanceOf(ConfigurationError);
    }
  }
}

test("nothing that the real Marathon has accepted drifts by itself", async () => {
  const { stack, marathon } = reached(undefined, CAPABLE);
  loadAccepted("marathon-requests", (id, file, path) => READERS[path]?.(stack, id, file, { marathon }));
  const { compared, wrong } = await falseDrift(stack);
  // The state lacks the fields of a group itself that the library does not know.
  expect(wrong).toEqual(["/g12: definition", "/g16: definition"]);
  expect(compared).toBeGreaterThan(100);
});

test("nothing that the real Metronome has accepted drifts by itself", async () => {
  const { stack, metronome } = withJobs();
  loadAccepted("metronome-requests", (id, file) => MetronomeJob.fromFile(stack, id, file, { metronome }));
  const { compared, wrong } = await falseDrift(stack);
  expect(wrong).toEqual([]);
  expect(compared).toBeGreaterThan(30);
});

test("the repair of a reservation has its volumes in MiB, and never destroys one", () => {
  const values = {
    resources: "ports:[1-2]",
    "volume a": "2GB at data",
    "volume b": "512KB at x at y",
    volumesOnRemoval: "destroy",
  };
  expect(mesosDefinition({ kind: "reservation", destroys: true }, values).input).toMatchObject({
    resources: [{ name: "ports", type: "RANGES", ranges: { range: [{ begin: 1, end: 2 }] } }],
    volumes: [
      { id: "a", containerPath: "data", size: 2048 },
      { id: "b", containerPath: "x at y", size: 0.5 },
    ],
    destroys: false,
  });
});
