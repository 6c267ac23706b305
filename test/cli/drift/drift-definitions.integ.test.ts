import { definitionsFor } from "../../../cli/commands/drift/definitions";
import {
  MarathonApplication,
  MarathonGroup,
  MarathonPod,
  MetronomeJob,
  MesosReservation,
  MesosResources,
  MesosVolumesOnRemoval,
  Size,
} from "../../../lib";
import { DESCRIPTION_KEY } from "../../../lib/contracts/stack/description-key";
import { ConfigurationError } from "../../../lib/core/errors";
import { marathonWithAccess } from "../../marathon/applications/applications";
import { CAPABLE, Reader } from "../../marathon/files/loading";
import { mastersWithAccess } from "../../mesos/operator-api/masters-with-access";
import { metronomeWithAccess as withJobs } from "../../metronome/jobs/jobs";
import { Synthesized } from "../../support/cluster";
import { savedFile } from "../../support/inputs/user-files";
import { readVerdicts } from "../../support/services/verdicts";
import { unmarked } from "../../support/steps/descriptions";
import { falseDrift } from "../../support/steps/false-drift";
import { Step } from "../../support/steps/steps";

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
  const { stack, marathon } = marathonWithAccess(undefined, CAPABLE);
  loadAccepted("marathon-requests", (id, file, path) => READERS[path]?.(stack, id, file, { marathon }));
  const { compared, wrong } = await falseDrift(stack);
  expect(wrong).toEqual([]);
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
  const { stack, masters } = mastersWithAccess();
  const volumes = [
    { id: "a", containerPath: "data", size: Size.gibibytes(2) },
    { id: "b", containerPath: "logs", size: Size.mebibytes(32) },
  ];
  const reserved = { resources: MesosResources.parse("ports:[1-2]"), volumes, volumesOnRemoval: MesosVolumesOnRemoval.DESTROY };
  new MesosReservation(stack, "Reserved", { masters, agent: "agents-0001", role: "db", ...reserved });
  const { triggers } = unmarked(
    Synthesized.of(stack).resource("null_resource", "Reserved/setting/values/Resource") as unknown as Step,
  );
  const described = JSON.parse(triggers[DESCRIPTION_KEY]).input;
  expect(definitionsFor()({ kind: "reservation", destroys: true }, described)[0].input).toMatchObject({
    resources: [{ name: "ports", type: "RANGES", ranges: { range: [{ begin: 1, end: 2 }] } }],
    volumes: [
      { id: "a", containerPath: "data", size: 2048 },
      { id: "b", containerPath: "logs", size: 32 },
    ],
    destroys: false,
  });
});
