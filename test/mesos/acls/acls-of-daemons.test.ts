import {
  AclEntity,
  ClusterSecurity,
  MesosAgentPool,
  MesosMasters,
  MesosPackages,
  MesosResource,
  MesosResources,
  OperatingSystem,
  Secret,
  Size,
} from "../../../lib";
import { SynthesizedCluster } from "../../../lib/testing";
import { withMasters, withZooKeeper } from "../clusters";

const { ANY, NONE } = AclEntity;
const closedFrameworks = {
  registerFrameworks: [
    { principals: AclEntity.some("marathon"), roles: AclEntity.some("services") },
    { principals: NONE, roles: AclEntity.some("services") },
  ],
};
const closedSandboxes = { accessSandboxes: [{ principals: NONE, users: ANY }] };

function masters(props: object) {
  const { stack, zooKeeper } = withZooKeeper();
  new MesosMasters(stack, "Masters", { zooKeeper, security: ClusterSecurity.open(), ...props });
  return stack;
}

function agents(props: object) {
  const { stack, masters: own } = withMasters();
  new MesosAgentPool(stack, "Agents", { masters: own, ...props });
  return stack;
}

/** The content of a file on the first machine that has it. */
function file(stack: ReturnType<typeof masters>, path: string): string | undefined {
  const files = SynthesizedCluster.fromStack(stack).machines.flatMap((machine) => machine.files);
  return files.find((entry) => entry.path === path)?.content;
}

function warnings(stack: ReturnType<typeof masters>): string[] {
  return stack.node
    .findAll()
    .flatMap(({ node }) => node.metadata.filter(({ type }) => type === "@cdktf/warn"))
    .map(({ data }) => String(data));
}

test("writes the ACLs of masters and of agents to separate flag files", () => {
  expect(JSON.parse(file(masters({ acls: closedFrameworks }), "/etc/mesos-master/acls") ?? "")).toEqual({
    register_frameworks: [
      { principals: { values: ["marathon"] }, roles: { values: ["services"] } },
      { principals: { type: "NONE" }, roles: { values: ["services"] } },
    ],
  });
  const old = {
    acls: closedSandboxes,
    operatingSystem: OperatingSystem.UBUNTU_16_04,
    packages: MesosPackages.mesosphere({ version: "1.1.0-2.0.107" }),
  };
  expect(JSON.parse(file(agents(old), "/etc/mesos-slave/acls") ?? "")).toEqual({
    access_sandboxes: [{ principals: { type: "NONE" }, users: { type: "ANY" } }],
  });
  expect(file(masters({}), "/etc/mesos-master/acls")).toBeUndefined();
});

test("rejects actions of the other daemon or a later version, with the construct's path", () => {
  expect(() => masters({ acls: closedSandboxes })).toThrow(
    /^\[.*Masters\] acls.accessSandboxes has no effect on masters; set it on the agents$/,
  );
  expect(() => agents({ acls: closedFrameworks })).toThrow(
    /^\[.*Agents\] acls.registerFrameworks has no effect on agents; set it on the masters$/,
  );
  const packages = MesosPackages.mesosphere({ version: "1.8.0" });
  const acls = { drainAgents: [{ principals: NONE, agents: ANY }] };
  expect(() => masters({ acls, packages, operatingSystem: OperatingSystem.UBUNTU_16_04 })).toThrow(
    /acls.drainAgents requires Mesos 1.9.0, got "Mesos 1.8.0"; omit it, or use newer packages$/,
  );
});

test("rejects the flag acls in favor of the property", () => {
  expect(() => masters({ flags: { acls: {} } })).toThrow(/got "acls"; leave it out: set the property `acls` of MesosMasters$/);
  expect(() => agents({ flags: { acls: {} } })).toThrow(/got "acls"; leave it out: set the property `acls` of MesosAgentPool$/);
});

test("rejects ACLs with a custom authorizer, which ignores them", () => {
  const needsLocal = /acls requires the authorizer local, got "org_example_X"; omit acls, or remove the authorizer from `flags`$/;
  const flags = { authorizers: "org_example_X", modulesDir: "/etc/mesos/modules" };
  expect(() => masters({ acls: closedFrameworks, flags })).toThrow(needsLocal);
  expect(() => agents({ acls: {}, flags: { authorizer: "org_example_X", modulesDir: "/m" } })).toThrow(needsLocal);
  expect(() => masters({ acls: closedFrameworks, flags: { authorizers: "local" } })).not.toThrow();
  expect(() => masters({ flags })).not.toThrow();
});

test("warns about actions that masters or agents deny to everyone", () => {
  const runTasks = [{ principals: ANY, users: ANY }];
  const acls = {
    permissive: false,
    runTasks,
    registerAgents: [{ principals: ANY, agents: ANY }],
    registerFrameworks: [{ principals: ANY, roles: ANY }],
  };
  expect(warnings(masters({ acls }))).toEqual([expect.stringContaining("acls of the masters deny")]);
  const closed = { permissive: false, runTasks };
  expect(warnings(agents({ acls: closed }))).toHaveLength(2);
  const flags = { authenticateHttpExecutors: true, jwtSecretKey: "/k", httpCredentials: "/c" };
  expect(warnings(agents({ acls: closed, flags }))).toEqual([expect.stringContaining("acls of the agents deny")]);
  expect(warnings(agents({ acls: closedSandboxes }))).toEqual([]);
});

describe("registration of agents", () => {
  const agent = { principal: "agent", secret: Secret.fromParameter("/mesos/agent") };
  const onlyAgents = {
    registerAgents: [
      { principals: AclEntity.some("agent"), agents: ANY },
      { principals: NONE, agents: ANY },
    ],
  };
  const onlyOps = {
    reserveResources: [
      { principals: AclEntity.some("ops"), roles: ANY },
      { principals: NONE, roles: ANY },
    ],
  };
  const old = { packages: MesosPackages.mesosphere({ version: "1.5.0" }), operatingSystem: OperatingSystem.UBUNTU_16_04 };
  const ofDev = { resources: MesosResources.of([MesosResource.cpus(1), MesosResource.mem(Size.gibibytes(1), { role: "dev" })]) };
  const dev = AclEntity.some("dev", "*");

  function pool(ofMasters: object, props: object = {}) {
    const { stack, masters: own } = withMasters(ofMasters);
    new MesosAgentPool(stack, "Agents", { masters: own, ...props });
    return stack;
  }

  test.each<[string, object, object?]>([
    ["an allowed principal", { acls: onlyAgents, authentication: { agents: agent, http: false } }],
    ["a pool with its own credential", { acls: onlyAgents }, { flags: { credential: "/etc/credential" } }],
    ["agents without reservations", { acls: onlyOps }, { resources: MesosResources.parse("cpus(*):1") }],
    [
      "a principal that can reserve resources",
      {
        acls: { reserveResources: [{ principals: AclEntity.some("agent"), roles: dev }, ...onlyOps.reserveResources] },
        authentication: { agents: agent, http: false },
      },
      ofDev,
    ],
    [
      "agents with all resources reserved for allowed roles",
      { acls: { reserveResources: [{ principals: ANY, roles: AclEntity.some("dev") }, ...onlyOps.reserveResources] } },
      { resources: MesosResources.parse("cpus(dev):1;mem(dev):1024;disk(dev):1024;ports(dev):[1000-2000]") },
    ],
    ["a role that no entry denies", { acls: { reserveResources: [{ principals: NONE, roles: AclEntity.some("test") }] } }, ofDev],
    ["masters that do not check reservations", { acls: onlyOps, ...old }, { ...ofDev, ...old }],
  ])("accepts %s", (_, ofMasters, props = {}) => {
    expect(() => pool(ofMasters, props)).not.toThrow();
  });

  test.each<[string, object, object, string]>([
    [
      "agents without a principal",
      { acls: onlyAgents },
      {},
      'acls.registerAgents of the masters must allow these agents, got "no principal"; set `authentication` and allow its principal, or allow AclEntity.ANY',
    ],
    [
      "a different principal",
      { acls: onlyAgents, authentication: { agents: { ...agent, principal: "worker" }, http: false } },
      {},
      'got "principal worker"; allow AclEntity.some("worker") before any entry that denies it',
    ],
    [
      "static reservations",
      { acls: onlyOps },
      ofDev,
      "acls.reserveResources of the masters must allow all roles of these agents' resources, including *, got",
    ],
    [
      "detected resources beside reservations",
      {
        acls: { reserveResources: [{ principals: ANY, roles: AclEntity.some("dev") }, ...onlyOps.reserveResources] },
      },
      { resources: MesosResources.parse("cpus(dev):1;mem(dev):1024;disk(dev):1024") },
      "must allow all roles of these agents' resources, including *, got",
    ],
    [
      "a default role",
      { acls: onlyOps },
      { flags: { defaultRole: "test" } },
      "must allow all roles of these agents' resources, including test, got",
    ],
    [
      "reservations without an entry if permissive is false",
      {
        acls: {
          permissive: false,
          registerAgents: [{ principals: ANY, agents: ANY }],
          registerFrameworks: [{ principals: ANY, roles: ANY }],
          runTasks: [{ principals: ANY, users: ANY }],
        },
      },
      ofDev,
      "acls.reserveResources of the masters must allow",
    ],
  ])("rejects %s", (_, ofMasters, props, text) => {
    expect(() => pool(ofMasters, props)).toThrow(text);
  });
});
