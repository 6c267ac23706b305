import { Size, SynthesizedCluster } from "../../../lib";
import { application, definitionOf, Options, WEB, WITH_VOLUMES } from "./applications";

const releaseCommand = "./migrate --all";

test("releaseCommand is a label of the definition, so snapshots show it", () => {
  expect(definitionOf({ ...WEB, releaseCommand, labels: { a: "b" } }).labels).toEqual({
    a: "b",
    "mesos-constructs.releaseCommand": releaseCommand,
  });
  expect(SynthesizedCluster.fromStack(application({ ...WEB, releaseCommand }).stack).settings.App).toContain(releaseCommand);
});

test.each<[string, Partial<Options>, string?]>([
  ["must be a command for a shell", { releaseCommand: " " }],
  ["requires Marathon 1.8", {}, "1.7.202"],
  ["with a persistent", { container: { volumes: [{ containerPath: "data", persistent: { size: Size.mebibytes(10) } }] } }],
])("releaseCommand %s", (message, options, version = undefined) => {
  expect(() => application({ ...WEB, releaseCommand, ...options }, version, WITH_VOLUMES)).toThrow(message);
});
