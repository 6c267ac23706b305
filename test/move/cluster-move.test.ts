import { Testing } from "cdktf";
import { moveLocalOf } from "../../cli/move/machines";
import { infrastructureOf } from "../../cli/move/targets";
import * as mesos from "../../lib";
import { newStack } from "../support/cluster";
import { newHosts } from "../support/stacks/hosts";
import { moved, OLD, STAGE } from "./cluster-move.fixtures";

const placesIn = ({ json }: ReturnType<typeof moved>) =>
  Object.entries(json.resource.terraform_data).flatMap(([name, block]) => (name.includes("_voterplace_") ? [block] : []));

test("changes no machine and opens no port by itself, and a state without a record fails its plan", () => {
  const plain = moved();
  expect(plain.cluster.edges.join()).not.toContain("10.10.");
  expect(plain.cluster.text).toBe(
    moved({ ...STAGE, keeper: undefined, oldAddresses: { zooKeeper: [], masters: [], agents: [], services: [] } }).cluster.text,
  );
  expect(placesIn(plain)).toMatchObject(
    [0, 1].map(() => ({ input: ["the old hosts"], lifecycle: { ignore_changes: ["input"] } })),
  );
});

test("gives each old host the connections of the component that it ran, and no others", () => {
  const edges = moved(STAGE).cluster.edges.filter((edge) => edge.includes("10.10."));
  expect(edges.map((edge) => edge.replace(/:.*/, ""))).toMatchInlineSnapshot(`
   [
     "10.10.0.1/32 -> ZooKeeper 2181/tcp",
     "10.10.0.1/32 -> ZooKeeper 2888/tcp",
     "10.10.0.1/32 -> ZooKeeper 3888/tcp",
     "10.10.0.2/32 -> Agents 5051/tcp",
     "10.10.0.2/32 -> Marathon 9090/tcp",
     "10.10.0.2/32 -> Masters 5050/tcp",
     "10.10.0.2/32 -> ZooKeeper 2181/tcp",
     "10.10.0.3/32 -> Agents 31000-32000/tcp",
     "10.10.0.3/32 -> Marathon 8080/tcp",
     "10.10.0.3/32 -> Masters 5050/tcp",
     "10.10.0.3/32 -> ZooKeeper 2181/tcp",
     "10.10.0.4/32 -> Marathon 9090/tcp",
     "10.10.0.4/32 -> Masters 5050/tcp",
     "10.10.0.4/32 -> ZooKeeper 2181/tcp",
     "Agents -> 10.10.0.1/32 2181/tcp",
     "Agents -> 10.10.0.2/32 5050/tcp",
     "Agents -> 10.10.0.3/32 9090/tcp",
     "Marathon -> 10.10.0.1/32 2181/tcp",
     "Marathon -> 10.10.0.2/32 5050/tcp",
     "Marathon -> 10.10.0.3/32 8080/tcp",
     "Marathon -> 10.10.0.4/32 31000-32000/tcp",
     "Masters -> 10.10.0.1/32 2181/tcp",
     "Masters -> 10.10.0.2/32 5050/tcp",
     "Masters -> 10.10.0.3/32 9090/tcp",
     "Masters -> 10.10.0.4/32 5051/tcp",
     "ZooKeeper -> 10.10.0.1/32 2181/tcp",
     "ZooKeeper -> 10.10.0.1/32 2888/tcp",
     "ZooKeeper -> 10.10.0.1/32 3888/tcp",
   ]
  `);
  const wide = moved(STAGE, { agentCidrs: ["10.10.8.0/24"] }).cluster.edges.join();
  expect([wide.includes("10.10.8.0/24"), wide.includes("10.10.0.4")]).toEqual([true, false]);
});

test("creates the new machines without a running daemon, and without a rolling update", () => {
  const { cluster, json } = moved({ ...STAGE, withoutDaemons: ["test/Nodes", "test/Agents/Nodes"] });
  const started = cluster.machines.flatMap(({ services }) =>
    Object.keys(services).filter((name) => services[name] === "started"),
  );
  expect(started.filter((name) => /mesos-(master|agent)|zookeeper|^marathon$/.test(name))).toEqual([]);
  expect(placesIn({ cluster, json })).toEqual([0, 1].map(() => ({ input: ["moving, recorded on old-1"] })));
  const types = new Set(infrastructureOf(json).map((address) => address.split(".")[0]));
  const expected = ["aws_instance", "aws_volume_attachment", "aws_route", "aws_ssm_parameter", "null_resource"];
  expect(expected.filter((type) => types.has(type))).toEqual(expected.slice(0, 3));
});

test("lists the connections for the command's test", () => {
  const { connections } = moveLocalOf(moved())?.[1].mesosConstructsMove ?? {};
  expect(connections).toContainEqual({
    from: { nodes: "test/Nodes", hostnames: ["nodes-1", "nodes-2", "nodes-3"], role: "services", services: ["marathon"] },
    to: { nodes: "test/Agents/Nodes", role: "agents", services: ["mesos-agent"] },
    port: 31000,
  });
});

test.each<[Partial<mesos.ClusterMoveProps>, string]>([
  [{ from: [] }, "from must have at least one host"],
  [{ from: [{ ...OLD, hosts: [{ hostname: "nodes-2", address: "10.10.0.1" }] }] }, "host names of the old and the new machines"],
  [{ from: [{ ...OLD, access: undefined }] }, "existing hosts need SSH access"],
  [{ secrets: { "/a": mesos.Secret.fromParameter("/b") } }, 'secrets["/a"] must be a Secret.fromFile()'],
  [{ secrets: { "a b": mesos.Secret.fromFile("/etc/a") } }, "must be the name of a Systems Manager parameter"],
  [{ agentCidrs: ["0.0.0.0/0"] }, "agentCidrs"],
])("refuses %j", (props, message) => {
  expect(() => moved(undefined, props)).toThrow(message);
});

test("the record of existing hosts follows the steps by hand, and refuses other changes", () => {
  const isFixed = (numbers: number[], props: Partial<mesos.ZooKeeperEnsembleProps> = {}) => {
    const stack = newStack();
    new mesos.ZooKeeperEnsemble(stack, "ZooKeeper", { nodes: newHosts(stack, numbers), allowEvenSize: true, ...props });
    return JSON.stringify(placesIn({ json: JSON.parse(Testing.synth(stack)) } as never)).includes("ignore_changes");
  };
  expect([isFixed([1, 2, 3]), isFixed([1, 2, 3, 4]), isFixed([1, 2, 3, 4], { leaving: ["host-1"] })]).toEqual([
    true,
    false,
    false,
  ]);
});

test("refuses a host that the stack would still update", () => {
  expect(() => moved(undefined, {}, (stack) => newHosts(stack, [1]))).toThrow("test/Hosts/host-1 still has this one");
});
