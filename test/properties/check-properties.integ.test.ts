import { Construct } from "constructs";
import * as library from "../../lib";
import {
  AclEntity,
  ClusterNetwork,
  ClusterSecurity,
  Duration,
  JavaRuntime,
  MachineAccess,
  MesosMasters,
  MesosTls,
  NodeGroup,
  Secret,
  Size,
  ZooKeeperEnsemble,
} from "../../lib";
import { Fn, TerraformStack, Testing } from "../../lib/core/terraform";
import PROPERTIES from "../../lib/properties/properties.json";
import { newNetwork, newStack } from "../support/cluster";

const NETWORK = { cidrBlock: "10.0.0.0/16", availabilityZones: ["eu-west-1a"], domainName: "example.internal" };

/** A program without type checks can pass anything. */
type Untyped = new (scope: Construct, id: string, props: unknown) => Construct;

const create = (type: unknown, props: unknown) => () =>
  new (type as Untyped)(new TerraformStack(Testing.app(), "Stack"), "One", props);

test.each([
  [{ ...NETWORK, domainname: "x" }, "the property domainname does not exist and has no effect; remove it"],
  [
    { cidrBlock: "10.0.0.0/16", availabilityZones: ["eu-west-1a"], domainname: "x" },
    "there is no property domainname; use domainName",
  ],
  [{ ...NETWORK, domainName: undefined }, 'domainName is required; use text in quotes, such as "mesos.example.internal"'],
  [{ ...NETWORK, availabilityZones: ["eu-west-1"] }, "availabilityZones[0] must be the name of an availability zone"],
  [{ ...NETWORK, cidrBlock: 10 }, "cidrBlock must be a string, got 10; use text in quotes"],
  [{ ...NETWORK, availabilityZones: "eu-west-1a" }, 'availabilityZones must be a list, got "eu-west-1a"; use a list'],
  [{ ...NETWORK, availabilityZones: ["eu-west-1a", 2] }, "availabilityZones[1] must be a string, got 2"],
])("checks the properties %j", (props, error) => {
  expect(create(ClusterNetwork, props)).toThrow(`[Stack/One] ${error}`);
});

test("checks sizes, numbers, and constructs", () => {
  const stack = new TerraformStack(Testing.app(), "Stack");
  const network = new ClusterNetwork(stack, "Network", NETWORK);
  let count = 0;
  const ensemble = (props: object) => () =>
    new (ZooKeeperEnsemble as unknown as Untyped)(stack, `ZooKeeper${++count}`, { network, ...props });
  expect(ensemble({ heapSize: "1g" })).toThrow('heapSize must be a Size, got "1g"; use Size.mebibytes(512), for example');
  expect(ensemble({ clientPort: "2181" })).toThrow('clientPort must be a number, got "2181"; use a number without quotes');
  expect(ensemble({ network: "vpc-1" })).toThrow("network must be a ClusterNetwork; use a ClusterNetwork");
  expect(ensemble({ dataVolume: { siez: Size.gibibytes(9) } })).toThrow("did you mean dataVolume.size?");
});

test("accepts references, and text in the place of other types that Terraform converts", () => {
  const { stack, network } = clusterNetwork();
  const text = Fn.lookup({ monitoring: true }, "monitoring", false);
  expect(() => new NodeGroup(stack, "Nodes", { network, keyName: Fn.join("-", ["a", "b"]), monitoring: text })).not.toThrow();
});

test("counts null as omitted, as objects from JSON can contain it", () => {
  const { stack, network } = clusterNetwork();
  const nodes = new (NodeGroup as unknown as Untyped)(stack, "Nodes", { network, hostnamePrefix: null, size: null }) as NodeGroup;
  expect(nodes.hostnames).toEqual(["nodes-1", "nodes-2", "nodes-3"]);
});

test("accepts tags without a value, and with a number", () => {
  const { stack, network } = clusterNetwork();
  const tags = { Owner: undefined, CostCenter: 4711, Team: null } as unknown as Record<string, string>;
  expect(() => new NodeGroup(stack, "Nodes", { network, tags })).not.toThrow();
});

test("shows no value that could contain a password", () => {
  const { stack, network } = clusterNetwork();
  const props = { network, quorumAuthentication: "hunter2" };
  expect(() => new (ZooKeeperEnsemble as unknown as Untyped)(stack, "ZooKeeper", props)).toThrow(
    /^\[Stack\/ZooKeeper\] quorumAuthentication must be an object(?!.*hunter2)/,
  );
});

test("rejects unknown properties, even from shared options", () => {
  const { stack, network } = clusterNetwork();
  expect(() => new NodeGroup(stack, "Nodes", { ...{ network, team: "data", securityGroupId: "sg-1" } })).toThrow(
    /the property team does not exist and has no effect; remove it.*securityGroupId does not exist .*; did you mean securityGroupIds\?/s,
  );
});

function clusterNetwork() {
  const stack = new TerraformStack(Testing.app(), "Stack");
  return { stack, network: new ClusterNetwork(stack, "Network", NETWORK) };
}

test("rejects unknown properties of constructs and methods, whatever the context says", () => {
  const stack = new TerraformStack(Testing.app({ context: { "mesos-constructs:strictProperties": false } }), "Stack");
  const network = new ClusterNetwork(stack, "Network", NETWORK);
  expect(() => new NodeGroup(stack, "A", { network, ...{ count: 5 } })).toThrow(
    "[Stack/A] the property count does not exist and has no effect; did you mean size?",
  );
  expect(() => new NodeGroup(stack, "B", { network, access: MachineAccess.ssh({ usr: "admin" } as never) })).toThrow(
    "[MachineAccess.ssh()] the property options.usr does not exist and has no effect; did you mean options.user?",
  );
});

test("suggests no unrelated property for a short name", () => {
  const stack = new TerraformStack(Testing.app(), "Stack");
  const network = new ClusterNetwork(stack, "Network", NETWORK);
  expect(() => new NodeGroup(stack, "A", { network, ...{ tls: true } })).toThrow(
    "tls does not exist and has no effect; remove it",
  );
});

test("rejects values of a different class, and gaps in lists", () => {
  const { stack, network } = clusterNetwork();
  expect(() => new NodeGroup(stack, "A", { network, rootVolumeSize: Duration.seconds(3) as never })).toThrow(
    "rootVolumeSize must be a Size, got 3secs",
  );
  expect(() => new MesosMasters(stack, "B", { zooKeeper: network as never, security: ClusterSecurity.open() })).toThrow(
    "zooKeeper must be a ZooKeeperEnsemble, got Stack/Network",
  );
  expect(() => new NodeGroup(stack, "C", { network, members: [undefined as never] })).toThrow(
    "members[0] must be an object, not undefined",
  );
});

test("names the methods that create a missing argument", () => {
  expect(() => MesosTls.mutual(undefined as never)).toThrow(
    "[MesosTls.mutual()] certificates is required; use MachineCertificates.fromAuthority() or MachineCertificates.fromParameters()",
  );
});

test("no static method throws a TypeError for wrong arguments", () => {
  const wrong = [undefined, null, "text", 3, {}, [], Size.bytes(1)];
  const classes = library as unknown as Record<string, Record<string, (...values: unknown[]) => unknown>>;
  const methods = Object.keys(PROPERTIES)
    .map((key) => key.split("."))
    .filter(([owner, name]) => classes[owner]?.[name] !== undefined);
  const crashes = methods.flatMap(([owner, name]) =>
    wrong.flatMap((first) =>
      wrong.flatMap((second) => {
        try {
          classes[owner][name](first, second);
          return [];
        } catch (error) {
          return (error as Error).name === "TypeError" ? [`${owner}.${name}: ${String(error)}`] : [];
        }
      }),
    ),
  );
  expect(methods.length).toBeGreaterThan(80);
  expect([...new Set(crashes)]).toEqual([]);
});

test.each([
  ["[AclEntity.some()] values[1] must be a string, got 0", () => AclEntity.some("a", 0 as never)],
  ["[Secret.fromParameter()] name is required", () => Secret.fromParameter(undefined as never)],
  ["[Secret.fromParameter()] name must be a string, got 7", () => Secret.fromParameter(7 as never)],
  ["[Secret.unsafePlainText()] text is required", () => Secret.unsafePlainText(undefined as never)],
  [
    "[Secret.fromSecretsManager()] props.jsonField must be a string",
    () => Secret.fromSecretsManager("arn", { jsonField: 7 as never }),
  ],
  ['[JavaRuntime.distribution()] version must be a number, got "8"', () => JavaRuntime.distribution("8" as never)],
  ["[MachineAccess.ssh()] options.bastion.host is required", () => MachineAccess.ssh({ bastion: {} as never })],
])("reports %s", (message, call) => {
  expect(call).toThrow(message);
});

test("rejects an object in a template string", () => {
  const stack = newStack();
  const nodes = new NodeGroup(stack, "Nodes", { network: newNetwork(stack), size: 1 });
  const content = {
    nodes,
    sysctls: { "vm.a": `${{}}` },
    files: [{ path: "/etc/a", content: `token=${Secret.fromParameter("/a")}` }],
  };
  expect(() => new library.MachineContent(stack, "Mine", content)).toThrow(
    /files\[0\].content contains \[object Object\].*sysctls.vm.a contains \[object Object\]/s,
  );
});
