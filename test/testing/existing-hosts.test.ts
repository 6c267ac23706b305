import { HostArchitecture, ExistingHosts, MachineAccess, OperatingSystem, SynthesizedCluster } from "../../lib";
import { newStack } from "../support/cluster";

function snapshotWith(architecture?: HostArchitecture): string {
  const stack = newStack();
  new ExistingHosts(stack, "Hosts", {
    operatingSystem: OperatingSystem.UBUNTU_24_04,
    architecture,
    domainName: "mesos.example.internal",
    hosts: [{ hostname: "host-1", address: "10.30.0.9" }],
    access: MachineAccess.ssh({ strictHostKeyChecking: false }),
  });
  return SynthesizedCluster.fromStack(stack).text;
}

test("a snapshot shows the architecture of existing hosts, unless it is the default", () => {
  expect(snapshotWith(HostArchitecture.ARM64)).toContain("architecture: arm64");
  expect(snapshotWith()).not.toContain("architecture:");
});
