import { Testing } from "cdktf";
import { DefaultSetting, MachineAccess, MarathonService, NodeGroup, NodePool, NodePoolProps } from "../../lib";
import { archive, LIBRARY, smallCluster } from "../marathon/marathons";
import { newNetwork, newStack } from "../support/cluster";
import { emptyStack, newHosts } from "../support/stacks/hosts";

const access = MachineAccess.systemsManager();

const marathonOnPool = (props: Omit<NodePoolProps, "network">) => () => {
  const { stack, network, masters } = smallCluster();
  const nodes = new NodePool(stack, "Pool", { network, ...props });
  new MarathonService(stack, "Marathon", { masters, nodes, packages: archive(), nativeJavaLibrary: LIBRARY });
};

test("refuses a pool that restarts several instances of a service with a leader together", () => {
  expect(marathonOnPool({ access, size: 3, batchSize: 3 })).toThrow(
    "[test/Pool] batchSize must be 1 for instances of Marathon, because larger batches could lose the quorum or the leader, got 3; " +
      "set batchSize to 1, or move this service to a NodeGroup",
  );
  expect(marathonOnPool({ access, size: 11 })).toThrow("got 2;");
});

test.each([
  { access, size: 3 },
  { access, size: 1, batchSize: 3 },
  { access, size: 11, batchSize: 1 },
  { size: 11, ignoreDefaults: [DefaultSetting.ACCESS] },
])("accepts instances that restart one at a time or never: %#", (props) => expect(marathonOnPool(props)).not.toThrow());

test("lists the permissions that a component needs on existing hosts", () => {
  const hosts = newHosts(emptyStack(), [1]);
  hosts._machines.add({ role: { name: "A", configure: () => ({}) }, permissions: [{ action: "sns:Publish", resource: "*" }] });
  expect(hosts.node.metadata.map(({ data }) => data)).toContain(
    "the hosts must be EC2 instances with a role that allows sns:Publish on *",
  );
});

test("every kind of nodes has a manifest, with addresses that its stack has", () => {
  const stack = newStack();
  const network = newNetwork(stack);
  new NodeGroup(stack, "Group${x}", { network, members: [{ hostname: "manifest" }] });
  new NodePool(stack, "Pool", { network, size: 7, hostnamePrefix: "agent" });
  newHosts(stack, [1]);
  const { locals, resource } = JSON.parse(Testing.synth(stack));
  expect(
    Object.values<{ mesosConstructsNodes: object }>(locals).flatMap((local) => local.mesosConstructsNodes ?? []),
  ).toMatchObject([
    { version: 1, path: "test/Group$${x}", kind: "group", resources: [`aws_instance.${Object.keys(resource.aws_instance)[0]}`] },
    {
      version: 1,
      path: "test/Hosts",
      kind: "hosts",
      resources: [`null_resource.${Object.keys(resource.null_resource).find((name) => name.includes("setup"))}`],
    },
    {
      version: 1,
      path: "test/Pool",
      kind: "pool",
      pool: { prefix: "agent", size: 7 },
      resources: [`aws_instance.${Object.keys(resource.aws_instance)[1]}`],
    },
  ]);
});
