import { SynthesizedCluster, ZooKeeperEnsemble, ZooKeeperEnsembleProps } from "../../lib";
import { newNetwork, newStack } from "../support/cluster";
import { emptyStack, newHosts } from "../support/stacks/hosts";
import { zooKeeperArchive } from "../support/zookeeper/archive";

const KEY = "leaderConnectDelayDuringRetryMs";

test.each<[string, Partial<ZooKeeperEnsembleProps>, string[]]>([
  ["gets a longer delay by default", {}, ["1000"]],
  ["gets it with ZooKeeper 3.6", { packages: zooKeeperArchive("3.6.0") }, ["1000"]],
  ["does not need it with ZooKeeper 3.5", { packages: zooKeeperArchive("3.5.10") }, []],
  ["does not need it alone", { size: 1 }, []],
  ["keeps the delay in extraConfig", { extraConfig: { [KEY]: "300" } }, ["300"]],
  ["keeps the delay in javaOpts", { javaOpts: [`-Dzookeeper.${KEY}=300`] }, ["300"]],
])("a member %s", (_name, props, expected) => {
  const stack = newStack();
  new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack), hostnamePrefix: "zk", ...props });
  const { text } = SynthesizedCluster.fromStack(stack).machine("zk-1");

  expect(text.match(new RegExp(`(?<=${KEY}=)\\d+`, "g")) ?? []).toEqual(expected);
});

test.each([
  ["a new host gets the longer delay", false],
  ["an adopted host keeps its delay", true],
])("%s", (_name, adopted) => {
  const stack = emptyStack();
  new ZooKeeperEnsemble(stack, "ZooKeeper", {
    nodes: newHosts(stack, [1, 2, 3], { adopted }),
    packages: zooKeeperArchive("3.9.5"),
  });

  expect(SynthesizedCluster.fromStack(stack).machine("host-1").text.includes(KEY)).toBe(!adopted);
});
