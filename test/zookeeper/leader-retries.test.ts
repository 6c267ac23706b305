import { TerraformStack } from "cdktf";
import { SynthesizedCluster, ZooKeeperEnsemble, ZooKeeperEnsembleProps } from "../../lib";
import { newNetwork, newStack } from "../support/cluster";
import { emptyStack, newHosts } from "../support/stacks/hosts";
import { zooKeeperArchive } from "../support/zookeeper/archive";

const KEY = "leaderConnectDelayDuringRetryMs";

function delaysOf(stack: TerraformStack, hostname: string): string[] {
  const { text } = SynthesizedCluster.fromStack(stack).machine(hostname);
  return text.match(new RegExp(`(?<=${KEY}=)\\d+`, "g")) ?? [];
}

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

  expect(delaysOf(stack, "zk-1")).toEqual(expected);
});

test.each<[string, boolean, Record<string, string>, string[]]>([
  ["a new host gets the longer delay", false, {}, ["1000"]],
  ["an adopted host keeps its delay", true, {}, []],
  ["an adopted host gets the delay in extraConfig", true, { [KEY]: "2000" }, ["2000"]],
])("%s", (_name, adopted, extraConfig, expected) => {
  const stack = emptyStack();
  new ZooKeeperEnsemble(stack, "ZooKeeper", {
    nodes: newHosts(stack, [1, 2, 3], { adopted }),
    packages: zooKeeperArchive("3.9.5"),
    extraConfig,
  });

  expect(delaysOf(stack, "host-1")).toEqual(expected);
});
