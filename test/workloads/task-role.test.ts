import { App } from "cdktf";
import * as mesos from "../../lib";
import { serviceInputs } from "../../lib/machine/services/service-inputs";
import { newStack, Synthesized, warningsWithId } from "../support/cluster";
import { clusterForRoles } from "../support/stacks/task-roles";

const READ = { actions: ["s3:GetObject"], resources: ["arn:aws:s3:::shop/${aws:userid}/*"] };
const BOUNDARY = "arn:aws:iam::123456789012:policy/boundary";
const ALLOWED = { taskMetadata: mesos.TaskMetadata.ALLOWED };

const machineOf = (pool: mesos.MesosAgentPool) => pool.nodes._machines.builders[0].config;

test("the first role adds a service that restarts nothing, and a further role changes no machine", () => {
  const { addPool, addApplication } = clusterForRoles();
  const [pool, plain] = [addPool("Agents"), addPool("Plain", { docker: undefined })];
  const inputs = () => ["mesos-agent", "mesos-slave", "docker"].map((service) => serviceInputs(machineOf(pool), service));
  const hasService = (each: mesos.MesosAgentPool) => machineOf(each).services.some(({ name }) => name === "task-credentials");
  const shop = addApplication("Shop");
  const before = inputs();
  expect(hasService(pool)).toBe(false);

  shop.taskRole.addToPolicy(READ);
  expect([pool, plain, addPool("Later")].map(hasService)).toEqual([true, false, true]);
  expect(inputs()).toEqual(before);

  const machine = JSON.stringify(machineOf(pool));
  addApplication("Blog").taskRole.addToPolicy(READ);
  expect(JSON.stringify(machineOf(pool))).toBe(machine);
});

describe("a stack with roles", () => {
  const { stack, addPool, addApplication } = clusterForRoles({
    tags: { team: "shop" },
    proxy: { url: "http://10.1.0.5:3128" },
  });
  const { taskRole } = addApplication("Shop");
  taskRole.addToPolicy(READ);
  taskRole.addManagedPolicy("all", "arn:aws:iam::aws:policy/ReadOnlyAccess");
  addApplication("Blog", { env: { AWS_REGION: "us-east-1" } }).taskRole.addToPolicy(READ);
  const pool = addPool("Agents", { permissionsBoundary: BOUNDARY, taskMetadata: mesos.TaskMetadata.BLOCKED });
  addPool("Own", { instanceProfileName: "agents" });

  const synthesized = Synthesized.of(stack);
  const role = synthesized.resource("aws_iam_role", "Shop/TaskRole/role");
  const stepOf = (id: string) =>
    Object.entries(synthesized.resources("null_resource")).filter(([path]) => path.startsWith(`${id}/`))[0][1];

  test("gives them the boundary of their pools, and the default tags", () => {
    expect(role).toMatchObject({ path: "/mesos-tasks/", permissions_boundary: BOUNDARY, tags: { team: "shop" } });
  });

  test("updates their trust before it destroys a pool", () => {
    expect(role.lifecycle).toEqual({ create_before_destroy: true });
  });

  test("trusts the role of the user's instance profile", () => {
    expect(role.assume_role_policy).toMatch(/data\.aws_iam_instance_profile\.Own_\w+\.role_arn/);
  });

  test("keeps the variables of a policy from Terraform", () => {
    expect(synthesized.resource("aws_iam_role_policy", "Shop/TaskRole/statements").policy).toContain("shop/$${aws:userid}/*");
  });

  test("releases an application after its policies, with its role and a region", () => {
    expect(String(stepOf("Shop").depends_on)).toMatch(/Shop_TaskRole_statements.*Shop_TaskRole_policy_all/);
    expect(JSON.stringify(stepOf("Shop"))).toMatch(/RELATIVE_URI[\\": ]+\/\$\{aws_iam_role\.Shop_TaskRole_role_\w+\.arn\}/);
    expect(JSON.stringify(stepOf("Shop"))).toContain("AWS_DEFAULT_REGION");
    expect(JSON.stringify(stepOf("Blog"))).toMatch(/AWS_DEFAULT_REGION\W+us-east-1/);
  });

  test("calls STS through the proxy", () => {
    expect(machineOf(pool).dropIns.find(({ unit }) => unit === "task-credentials.service")?.content).toContain("10.1.0.5:3128");
  });

  test("warns once about a pool without a firewall, and about a policy that exposes secrets", () => {
    expect(warningsWithId(stack, "task-role-exposed")).toEqual([expect.stringContaining("the pool test/Own")]);
    expect(warningsWithId(stack, "policy-reads-all-parameters")).toEqual([expect.stringContaining("lets the tasks read")]);
  });
});

describe("refuses a role", () => {
  const shared = clusterForRoles();
  const sidecar = { docker: { image: "a:1", parameters: [{ key: "network", value: "container:other" }] } };

  test.each<[string, Partial<mesos.MarathonApplicationProps>, RegExp]>([
    ["Command", { container: undefined, networks: undefined, cmd: "serve" }, /requires a container of the Docker engine/],
    ["Host", { networks: undefined }, /its own address.*"host"/],
    ["Sidecar", { container: sidecar }, /its own address.*container:other/],
    ["Keys", { env: { AWS_ACCESS_KEY_ID: "a" } }, /the variable AWS_ACCESS_KEY_ID/],
  ])("for the application %s", (id, props, message) => {
    const application = shared.addApplication(id, props);
    expect(() => application.taskRole).toThrow(message);
  });

  type Cluster = ReturnType<typeof clusterForRoles>;
  const withPool = (props: Partial<mesos.MesosAgentPoolProps>) => (cluster: Cluster) => cluster.addPool("Agents", props);

  test.each<[string, (cluster: Cluster) => unknown, RegExp]>([
    ["no pool", () => undefined, /taskRole requires a pool of this app/],
    ["TaskMetadata.ALLOWED", withPool(ALLOWED), /pool test\/Agents, because every container/],
    ["optional tokens", withPool({ httpTokens: mesos.HttpTokens.OPTIONAL }), /because every container/],
    ["a hidden workDir", withPool({ workDir: "/home/mesos" }), /whose workDir/],
    [
      "an old system",
      withPool({
        operatingSystem: mesos.OperatingSystem.CENTOS_7,
        packages: mesos.MesosPackages.mesosphere({ version: "1.9.0" }),
        image: mesos.MachineImage.ami("ami-0123456789abcdef0"),
        docker: mesos.DockerEngine.distribution(),
      }),
      /whose operatingSystem must be one of/,
    ],
    [
      "an imported pool",
      ({ stack, masters }) =>
        mesos.MesosAgentPool.fromMesosAgentPoolAttributes(stack, "Old", { masters, cidrBlocks: ["10.9.0.0/24"] }),
      /pool test\/Old, because this app does not create/,
    ],
    [
      "a pool in a later stack",
      ({ stack, addPool }) => addPool("Agents", {}, newStack("more", App.of(stack))),
      /the stack more is deployed later/,
    ],
    [
      "different boundaries",
      ({ addPool }) => ["A", "B"].map((id) => addPool(id, { permissionsBoundary: BOUNDARY + id })),
      /requires one permissionsBoundary/,
    ],
    ["too many pools", ({ addPool }) => Array.from({ length: 17 }, (_, index) => addPool(`P${index}`)), /at most 16 pools/],
    [
      "too many statements",
      ({ addApplication }) => addApplication("Blog").taskRole.addToPolicy({ ...READ, actions: Array(800).fill("s3:GetObject") }),
      /at most 10240 characters/,
    ],
  ])("with %s", (_, add, message) => {
    const cluster = clusterForRoles();
    cluster.addApplication("Shop").taskRole.addToPolicy(READ);
    add(cluster);
    expect(() => cluster.stack.runAllValidations()).toThrow(message);
  });
});

test("an application in a later stack has its role there", () => {
  const { stack, addPool, addApplication } = clusterForRoles();
  addPool("Agents");
  const team = newStack("team", App.of(stack));
  addApplication("Shop", {}, team).taskRole.addToPolicy(READ);
  team.prepareStack();
  expect(Synthesized.of(team).resource("aws_iam_role", "Shop/TaskRole/role").assume_role_policy).toContain("remote_state");
});

test("an explicit TaskMetadata.ALLOWED raises the hop limit for containers", () => {
  const { stack, addPool } = clusterForRoles();
  const scaling = mesos.AgentScaling.between(1, 2);
  addPool("Allowed", ALLOWED);
  addPool("Default");
  addPool("Plain", { ...ALLOWED, docker: undefined });
  addPool("Own", { ...ALLOWED, httpPutResponseHopLimit: 1 });
  addPool("Scaling", { ...ALLOWED, scaling });
  addPool("Unchanged", { scaling });

  const synthesized = Synthesized.of(stack);
  const machines = Object.entries({ ...synthesized.resources("aws_instance"), ...synthesized.resources("aws_launch_template") });
  const limits = machines.map(([path, { metadata_options: options }]) => [
    path.split("/")[0],
    (options as Record<string, unknown>).http_put_response_hop_limit,
  ]);
  expect(Object.fromEntries(limits)).toMatchObject({ Allowed: 2, Default: 1, Plain: 1, Own: 1, Scaling: 2, Unchanged: 1 });
});
