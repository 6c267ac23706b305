import { Testing } from "cdktf";
import { ClusterSecurity, MesosMasters, ZooKeeperEnsemble, ZooKeeperEnsembleProps } from "../../../lib";
import { newNetwork, newStack } from "../../support/cluster";

/** The conditions on the records of the members, without the hashes in their addresses. `test/e2e/terraform/volumes/lost-quorum` evaluates them. */
function conditions(props: Partial<ZooKeeperEnsembleProps>): string[] {
  const stack = newStack();
  const network = newNetwork(stack);
  const zooKeeper = new ZooKeeperEnsemble(stack, "Zk", { network, hostnamePrefix: "zk", ...props });
  new MesosMasters(stack, "Masters", { network, zooKeeper, size: 1, security: ClusterSecurity.open() });
  type Block = { lifecycle?: { precondition: Array<{ condition: string }> } };
  return Object.values<Block>(JSON.parse(Testing.synth(stack)).resource.aws_ssm_parameter)
    .flatMap(({ lifecycle }) => lifecycle?.precondition ?? [])
    .map(({ condition }) => condition.replace(/_[0-9A-F]{8}\b/g, ""));
}

test("a plan of a deployed quorum cannot create a majority of its volumes, unless it creates all", () => {
  const volumes = [1, 2, 3].map((number) => `aws_ebs_volume.Zk_Nodes_zk-${number}_zookeeper-volume.multi_attach_enabled == null`);
  expect(conditions({})).toEqual([
    "${length(data.aws_ssm_parameters_by_path.Zk_membership_recorded.names) == 0 || " +
      `length([for isNew in [${volumes.join(", ")}] : isNew if isNew]) < 2 || alltrue([${volumes.join(", ")}])}`,
  ]);
  expect(conditions({ size: 5 })).toEqual([expect.stringContaining(" < 3 || ")]);
});

test("a leaving member is no part of the majority, but can be the survivor", () => {
  const [condition] = conditions({ size: 4, leaving: ["zk-4"] });
  expect(condition.match(/zk-\d|< \d|alltrue/g)?.join(" ")).toBe("zk-1 zk-2 zk-3 < 2 alltrue zk-1 zk-2 zk-3 zk-4");
});

test("snapshotIds have their own conditions", () => {
  const snapshotIds = { "zk-1": "snap-00000001", "zk-2": "snap-00000002", "zk-3": "snap-00000003" };
  expect(conditions({ dataVolume: { snapshotIds } })).toEqual([]);
});
