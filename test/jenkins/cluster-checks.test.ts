import {
  ClusterSecurity,
  JenkinsMesos,
  MachineAccess,
  MesosAgentPool,
  MesosMasters,
  MesosPackages,
  ZooKeeperEnsemble,
} from "../../lib";
import { newNetwork, newStack, Synthesized, warnings } from "../support/cluster";
import { LEAST, withJenkins } from "./jenkinses";

test("an apply waits for a healthy Jenkins, even if nothing depends on it", () => {
  const { stack } = withJenkins({ access: MachineAccess.systemsManager() });
  expect(Synthesized.of(stack).resource("null_resource", "Jenkins/ready/Resource")).toBeDefined();
});

test("warns if builds run on the machine of Jenkins", () => {
  const { stack, masters, jenkins } = withJenkins();
  new MesosAgentPool(stack, "Apart", { masters });
  new MesosAgentPool(stack, "Beside", { masters, nodes: jenkins.nodes });
  Synthesized.of(stack);
  expect(warnings(stack).filter((text) => text.includes("secrets of Jenkins"))).toEqual([
    expect.stringContaining("builds on test/Beside can read the secrets of Jenkins"),
  ]);
});

test("rejects masters that plugin 2.0 would refuse", () => {
  const withMesos = (version: string) => () => {
    const stack = newStack();
    const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack) });
    const packages = MesosPackages.archive({ version, url: "https://files.example.com/mesos.tar.gz", sha256: "0".repeat(64) });
    new JenkinsMesos(stack, "Jenkins", {
      masters: new MesosMasters(stack, "Masters", { zooKeeper, packages, security: ClusterSecurity.open() }),
      ...LEAST,
    });
  };
  expect(withMesos("1.8.1")).toThrow('masters must run Mesos 1.9.0 or later for the mesos plugin 2.0, got "1.8.1"');
  expect(withMesos("1.9.0")).not.toThrow();
});
