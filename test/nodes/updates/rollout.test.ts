import { TerraformStack } from "cdktf";
import {
  ClusterNetwork,
  ClusterSecurity,
  Duration,
  MachineAccess,
  MachineImage,
  MesosAgentPool,
  MesosAgentPoolProps,
  MesosMasters,
  NodePool,
  Size,
  ZooKeeperEnsemble,
} from "../../../lib";
import { withoutPoolLocals } from "../../../lib/contracts/stack/pool-locals";
import { NullResource } from "../../../lib/core/null-provider";
import { newNetwork, newStack, NO_ACCESS, Synthesized, warnings } from "../../support/cluster";
import { emptyStack, newHosts } from "../../support/stacks/hosts";
import { Step, steps } from "../../support/steps/steps";

const machines = {
  image: MachineImage.ami("ami-1"),
  access: MachineAccess.ssh({ hostCertificateAuthority: "ssh-ed25519 AAAA" }),
};

function cluster(pool: Partial<MesosAgentPoolProps> = {}, clientPort = 2181): TerraformStack {
  const stack = newStack();
  const network = newNetwork(stack);
  const zooKeeper = new ZooKeeperEnsemble(stack, "Zk", { network, ...machines, clientPort });
  const masters = new MesosMasters(stack, "Masters", { zooKeeper, security: ClusterSecurity.open(), ...machines });
  new MesosAgentPool(stack, "Agents", { masters, ...machines, size: 5, ...pool });
  return stack;
}

function poolContents(stack: TerraformStack): Record<string, string> {
  const { triggers_replace: triggers } = Synthesized.of(stack).resource("terraform_data", "Agents/Nodes/contents");
  return (triggers as { machine: Record<string, string> }).machine;
}

test("updates voters one at a time, ZooKeeper first and agents last", () => {
  const before = Object.fromEntries(
    Object.entries(steps(cluster()))
      .filter(([path]) => path.includes("rollout"))
      .map(([path, step]) => [path, step.before.filter((other) => /(rollout[^/]*|leader)$/.test(other))]),
  );
  const zk = [1, 2, 3].map((n) => `Zk/Nodes/zk-${n}/rollout`);
  const masters = [1, 2, 3].map((n) => `Masters/Nodes/masters-${n}/rollout`);
  expect(before).toMatchObject({
    [zk[0]]: [],
    [zk[1]]: [zk[0]],
    [zk[2]]: [zk[1]],
    [masters[0]]: ["Zk/Nodes/zk-2/leader"],
    [masters[1]]: [masters[0]],
    [masters[2]]: [masters[1]],
    "Agents/Nodes/rollout-0001": ["Masters/Nodes/masters-2/leader", "Zk/Nodes/zk-2/leader"],
    "Agents/Nodes/rollout-0002": ["Agents/Nodes/rollout-0001"],
  });
});

describe("a leader", () => {
  const scriptOf = ({ provisioner }: Step) => provisioner[0]["remote-exec"].inline[0];
  const deferring = (all: Record<string, Step>) =>
    Object.keys(all).filter((path) => path.endsWith("/rollout") && /^ROUND=first$/m.test(scriptOf(all[path])));

  test("is updated in a second round, before the components that connect to it", () => {
    const all = steps(cluster());
    const [first, second, third] = [1, 2, 3].map((n) => `Zk/Nodes/zk-${n}`);
    const twice = [first, second, "Masters/Nodes/masters-1", "Masters/Nodes/masters-2"];
    expect(deferring(all).sort()).toEqual(twice.map((machine) => `${machine}/rollout`).sort());
    expect(all[`${third}/leader`]).toBeUndefined();
    expect(all[`${first}/leader`].before).toEqual([`${third}/rollout`]);
    expect(all[`${second}/leader`].before).toContain(`${first}/leader`);
    expect(all["Masters/Nodes/masters-1/rollout"].before).toContain(`${second}/leader`);
    expect(all["Agents/Nodes/rollout-0001/drain"].before).toContain("Masters/Nodes/masters-2/leader");
    expect(all[`${first}/leader`].triggers).toEqual({ rollout: expect.stringMatching(/zk-1_rollout_\w+\.id\}$/) });
    const [one, other] = ["rollout", "leader"].map((id) => scriptOf(all[`${first}/${id}`]));
    expect(other).toBe(one.replace("ROUND=first", "ROUND=second"));
  });

  test("keeps its place if its machine has an agent, which only the first round drains", () => {
    const stack = emptyStack();
    const nodes = newHosts(stack, [1, 2, 3]);
    const masters = new MesosMasters(stack, "Masters", {
      nodes,
      zooKeeper: new ZooKeeperEnsemble(stack, "Zk", { nodes }),
      security: ClusterSecurity.open(),
    });
    new MesosAgentPool(stack, "Agents", { masters, nodes });
    expect(deferring(steps(stack))).toEqual([]);
  });
});

test("a larger volume runs the update of members and pools again", () => {
  const stack = cluster({ workDirVolume: { size: Size.gibibytes(77) } });
  const input = poolContents(stack);
  expect(input).toMatchObject({ "size of the volume mesos-agent": "77 GiB" });
  const all = steps(stack);
  expect(all["Agents/Nodes/rollout-0001"].provisioner[0]["remote-exec"].inline[0]).toContain("VOLUME_SIZES='mesos-agent=77'\n");
  expect(all["Zk/Nodes/zk-1/rollout"].triggers["size of the volume zookeeper"]).toMatch(/^\d+ GiB$/);
});

test("scripts wait for healthTimeout", () => {
  const waits = (stack: TerraformStack) =>
    Object.entries(steps(stack))
      .filter(([path]) => /rollout[^/]*$/.test(path))
      .map(([, { provisioner }]) => /^HEALTH_SECONDS=.*/m.exec(provisioner[0]["remote-exec"].inline[0])?.[0]);
  expect(new Set(waits(cluster()))).toEqual(new Set(["HEALTH_SECONDS=300"]));
  const access = MachineAccess.ssh({ strictHostKeyChecking: false, healthTimeout: Duration.minutes(10) });
  const stack = emptyStack();
  const nodes = newHosts(stack, [1, 2, 3], { access });
  new ZooKeeperEnsemble(stack, "Zk", { nodes });
  expect(waits(stack)).toEqual(Array(3).fill("HEALTH_SECONDS=600"));
});

test("Systems Manager does not stop scripts that can still wait", () => {
  const ends = (access: MachineAccess, props: Partial<MesosAgentPoolProps> = {}) => {
    const stack = newStack();
    const network = newNetwork(stack);
    const zooKeeper = new ZooKeeperEnsemble(stack, "Zk", { network, ...machines, access });
    const masters = new MesosMasters(stack, "Masters", { zooKeeper, security: ClusterSecurity.open(), ...machines, access });
    new MesosAgentPool(stack, "Agents", { masters, ...machines, access, ...props });
    new NullResource(stack, "After", { dependsOn: [masters.ready] });
    const all = steps(stack) as unknown as Record<
      string,
      { provisioner?: [{ "local-exec": { environment: Record<string, string> } }] }
    >;
    return ["Zk/Nodes/zk-1/rollout", "Masters/ready", "Agents/Nodes/rollout-0001/drain"].map((path) =>
      Number(all[path].provisioner?.[0]["local-exec"].environment.SECONDS_TO_RUN),
    );
  };
  expect(ends(MachineAccess.systemsManager())).toEqual([3600, 4500, 19_200]);
  const patient = MachineAccess.systemsManager({ healthTimeout: Duration.hours(2) });
  expect(ends(patient, { maxGracePeriod: Duration.hours(8) })).toEqual([75_600, 10_800, 172_800]);
  // Systems Manager accepts at most two days.
  expect(ends(MachineAccess.systemsManager({ healthTimeout: Duration.hours(10) }))).toEqual([172_800, 39_600, 172_800]);
  expect(() => ends(patient, { maxGracePeriod: Duration.hours(47) })).toThrow(/maxGracePeriod must be at most 2810mins/);
});

test("the next batch waits until the agents of the last one are registered again", () => {
  const all = steps(cluster());
  expect(all["Agents/Nodes/rollout-0001/active"].before).toEqual(["Agents/Nodes/rollout-0001"]);
  expect(all["Agents/Nodes/rollout-0002"].before).toContain("Agents/Nodes/rollout-0001/active");
  const [{ "remote-exec": asked }] = all["Agents/Nodes/rollout-0001/active"].provisioner.slice(-1);
  expect(asked.connection.host).toMatch(/^\$\{element\(split\(" ", local\.Masters_Nodes_stephosts_\w+\), /);
  expect(asked.inline[0]).toContain(
    '"agents":"${replace(jsonencode(tostring(join(" ", [for i in range(1, 2) : format("agents-%04d.mesos.example.internal", i)])))',
  );
});

test("drains each batch of agents that register with new IDs", () => {
  const all = steps(cluster());
  expect(all["Agents/Nodes/rollout-0001"].before).toContain("Agents/Nodes/rollout-0001/drain");
  expect(all["Agents/Nodes/rollout-0002/drain"].before).toContain("Agents/Nodes/rollout-0001/active");
});

test("starts updates after all instances exist, because voters need each other at their first start", () => {
  const instances = steps(cluster())["Zk/Nodes/zk-1/rollout"].depends_on?.filter((address) => address.startsWith("aws_instance"));
  expect(instances).toHaveLength(3);
});

test("plans show the changed files of a member", () => {
  const [before, after] = [2181, 2182].map((port) => steps(cluster({}, port))["Zk/Nodes/zk-2/rollout"].triggers);
  expect(Object.keys(before).filter((name) => before[name] !== after[name])).toEqual([
    "/etc/zookeeper/conf/zoo.cfg",
    "IMPACT: a change restarts zookeeper on zk-2",
  ]);
  expect(after["/etc/zookeeper/conf/zoo.cfg"]).toContain("clientPort=2182\n");
});

test("runs again for a new instance", () => {
  expect(steps(cluster())["Zk/Nodes/zk-2/rollout"].triggers.instance).toMatch(
    /^\$\{aws_instance\.Zk_Nodes_zk-2_instance_\w+\.id\}$/,
  );
});

describe("a pool", () => {
  const batches = (props: Partial<MesosAgentPoolProps>) =>
    Object.entries(withoutPoolLocals(Synthesized.of(cluster(props)).json).resource.null_resource)
      .filter(([name]) => /^Agents_Nodes_rollout-\d+_\w{8}$/.test(name))
      .map(([, { for_each }]) => /range\((\d+, \d+)\)/.exec(String(for_each))?.[1]);

  test("uses batchSize", () => {
    expect(batches({ size: 10, batchSize: 4 })).toEqual(["1, 5", "5, 9", "9, 11"]);
    expect(batches({ size: 3, batchSize: 7 })).toEqual(["1, 4"]);
  });

  test("has at most ten batches by default", () => {
    expect(batches({ size: 9999 })).toHaveLength(10);
    expect(batches({ size: 10 })).toHaveLength(10);
    expect(batches({ size: 2 })).toEqual(["1, 2", "2, 3"]);
  });

  test("keeps its batches after a small resize", () => {
    const begins = (size: number) => batches({ size }).map((batch) => batch?.split(",")[0]);
    expect(begins(40)).toEqual(["1", "6", "11", "16", "21", "26", "31", "36"]);
    expect(begins(50).slice(0, 8)).toEqual(begins(40));
    for (const size of [11, 21, 51, 101, 201, 501, 1001, 5001]) {
      expect(begins(size).length).toBeGreaterThanOrEqual(4);
      expect(begins(size).length).toBeLessThanOrEqual(10);
    }
  });

  test("contains its files once, with placeholders for values that differ between machines", () => {
    const json = Synthesized.of(cluster());
    const input = poolContents(cluster());
    expect(input["/etc/mesos-agent/hostname"]).toBe("<hostname>.mesos.example.internal\n");
    expect(input["/etc/mesos-agent/ip"]).toBe("<private_ip>\n");
    const triggers = steps(cluster())["Agents/Nodes/rollout-0001"].triggers;
    expect(triggers.configuration).toMatch(/^\$\{terraform_data\.Agents_Nodes_configuration_\w+\.input\}$/);
    // A plan would print every file in an `input`, even if only one has changed.
    expect(json.resource("terraform_data", "Agents/Nodes/configuration").input).toMatch(
      /^\$\{sha256\(jsonencode\(terraform_data\.Agents_Nodes_contents_\w+\.triggers_replace\.machine\)\)\}$/,
    );
  });

  test("rejects batchSize without access", () => {
    expect(() => cluster({ batchSize: 5, ...NO_ACCESS })).toThrow(
      "[test/Agents/Nodes] batchSize has no effect without access; remove batchSize, or remove DefaultSetting.ACCESS from ignoreDefaults",
    );
  });

  test.each([0, -1, 1.5])("rejects a batch size of %s", (batchSize) => {
    expect(() => cluster({ batchSize })).toThrow(
      `[test/Agents/Nodes] batchSize must be a whole number of at least 1, got ${batchSize}`,
    );
  });

  test("rejects batchSize together with nodes", () => {
    const stack = newStack();
    const network: ClusterNetwork = newNetwork(stack);
    const masters = new MesosMasters(stack, "Masters", {
      zooKeeper: new ZooKeeperEnsemble(stack, "Zk", { network, ...machines }),
      security: ClusterSecurity.open(),
      ...machines,
    });
    const nodes = new NodePool(stack, "Pool", { network, ...machines, size: 2 });
    expect(() => new MesosAgentPool(stack, "Agents", { masters, nodes, batchSize: 1 })).toThrow("batchSize");
  });
});

test.each([
  { size: 100, options: [] },
  { size: 101, options: ["20"] },
  { size: 9999, options: ["200"] },
])("a pool of $size needs a parallelism of $options for its batches", ({ size, options }) => {
  const found = warnings(cluster({ size })).flatMap((warning) => /--terraform-parallelism=(\d+)/.exec(warning)?.[1] ?? []);
  expect(found).toEqual(options);
});

test("without access, plans list pending changes and no remote steps run", () => {
  const json = Synthesized.of(cluster({ ...NO_ACCESS }));
  expect(Object.keys(json.resources("null_resource")).filter((path) => path.startsWith("Agents/"))).toEqual([]);
  expect(Object.keys(json.json.check)).toContainEqual(expect.stringMatching(/^Agents_Nodes_pendingchanges_/));
});
