import { Testing } from "cdktf";
import {
  ArchiveBuilder,
  ArchiveBuilderProps,
  ClusterSecurity,
  MachineImage,
  MesosAgentPool,
  MesosMasters,
  MesosPackages,
  OperatingSystem,
  ZooKeeperEnsemble,
} from "../../lib";
import { newNetwork, newStack, warnings } from "../support/cluster";

/** Masters and agents install the archive. ZooKeeper does not. */
function warningsOf(props: Partial<ArchiveBuilderProps>): string[] {
  const stack = newStack();
  const network = newNetwork(stack);
  const { url, sha256 } = new ArchiveBuilder(stack, "Build", { network, commands: ["true"], folder: "out", ...props });
  const packages = MesosPackages.archive({ version: "1.11.0", clusterdRelease: "0.9.0", url, sha256 });
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { network });
  new MesosAgentPool(stack, "Agents", {
    masters: new MesosMasters(stack, "Masters", { zooKeeper, packages, security: ClusterSecurity.open() }),
  });
  Testing.synth(stack, true);
  return warnings(stack).filter((warning) => warning.includes("compiled programs"));
}

test("accepts a larger instance with the same system and processor", () => {
  expect(warningsOf({ instanceType: "c6i.8xlarge" })).toEqual([]);
});

test.each<[string, Partial<ArchiveBuilderProps>]>([
  ["operatingSystem should be Ubuntu 24.04", { operatingSystem: OperatingSystem.DEBIAN_12 }],
  ["instanceType should have an amd64 processor", { instanceType: "c7g.xlarge", image: MachineImage.ami("ami-1") }],
])("warns that %s", (message, props) => {
  expect(warningsOf(props)).toEqual(["Masters", "Agents"].map((id) => expect.stringMatching(`${message}.* on test/${id}/Nodes`)));
});
