import {
  ClusterSecurity,
  Duration,
  MachineAccess,
  MarathonService,
  MesosAgentPool,
  MesosLoggingLevel,
  MesosMasters,
  ZooKeeperEnsemble,
} from "../../lib";
import { archive, LIBRARY } from "../marathon/marathons";
import { newNetwork, newStack, warnings } from "../support/cluster";

test.each([
  [{ parameterPaths: ["/apps"] }, ["libprocess.glogV of test/Verbose", "test/OfAgents"]],
  [undefined, []],
])("a framework with the allowedSecrets %j warns about the verbose agents of %j", (allowedSecrets, expected) => {
  const stack = newStack();
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack), size: 1 });
  const masters = new MesosMasters(stack, "Masters", {
    zooKeeper,
    size: 1,
    access: MachineAccess.ssh({ strictHostKeyChecking: false }),
    security: ClusterSecurity.open(),
  });
  new MarathonService(stack, "Marathon", { masters, packages: archive(), nativeJavaLibrary: LIBRARY, allowedSecrets });
  new MesosAgentPool(stack, "Verbose", { masters, libprocess: { glogV: 1 } });
  const agents = new MesosAgentPool(stack, "Quiet", { masters, libprocess: { glogV: 0 } });
  const logging = { masters, level: 1, duration: Duration.minutes(1) };
  new MesosLoggingLevel(stack, "OfAgents", { ...logging, agents });
  new MesosLoggingLevel(stack, "OfMasters", logging);
  stack.runAllValidations();
  expect(warnings(stack).filter((text) => text.includes("values of secretEnv"))).toEqual(
    expected.map((setting) => expect.stringContaining(`${setting} makes agents log`)),
  );
});
