import { App, TerraformVariable } from "cdktf";
import { ClusterSecurity, MesosAgentPool, MesosMasters, TaskMetadata, ZooKeeperEnsemble } from "../../../lib";
import { TaskNeeds } from "../../../lib/workloads/needs/task-needs";
import { createTaskRole } from "../../../lib/workloads/needs/task-role";
import { newNetwork, newStack } from "../../support/cluster";
import { newHosts } from "../../support/stacks/hosts";
import { importedCluster, messagesOf, OLD_SYSTEM, WorkloadProps, workloadsOn } from "./workloads";

const OTHER_POOL = "set `pool` to a different pool";

function messagesOfRole(needs: TaskNeeds) {
  createTaskRole(needs);
  return messagesOf(needs.scope);
}

describe("a workload", () => {
  const { stack, addWorkload } = importedCluster({ network: undefined });
  const reference = new TerraformVariable(stack, "name", {}).stringValue;
  const inNetwork = (value: string) => ({ dockerTask: { hasOwnNetwork: true, parameters: [{ key: "network", value }] } });
  const UNKNOWN =
    "requires a known `id` and a known `frameworkName` of the service, because the role trusts only these; set both to literal values";

  test.each<[string, WorkloadProps, string]>([
    [
      "of a team",
      { api: { teamName: "shop" } },
      "is not available to the team shop, which cannot create IAM roles; ask the platform to call addTaskRole() of its team, and set taskRoleName",
    ],
    [
      "outside of the Docker engine",
      { dockerTask: undefined },
      "requires a container of the Docker engine, because an agent cannot tell other tasks apart; run an image with Docker, in a bridge network",
    ],
    [
      "without a network",
      inNetwork("none"),
      'requires a container with its own address, by which its agent recognizes it, got "none"; set `networks` to a bridge network',
    ],
    ["of an imported framework", { api: { frameworkName: undefined } }, UNKNOWN],
    ["whose framework's name is a reference", { api: { frameworkName: reference } }, UNKNOWN],
    ["whose ID is a reference", { id: reference }, UNKNOWN],
    [
      "without checkpoints",
      { api: { checkpoints: false } },
      "requires a framework with checkpointing, because an agent recognizes tasks by their checkpoints; " +
        "remove the service's option that disables `checkpoint`",
    ],
  ])("%s gets no role", (id, props, message) => {
    expect(() => createTaskRole(addWorkload(id, props))).toThrow(`[test/${id}] taskRole ${message}`);
  });

  test.each(["AWS_ACCESS_KEY_ID", "AWS_WEB_IDENTITY_TOKEN_FILE", "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI"])(
    "with the variable %s gets no role",
    (name) => {
      expect(() => createTaskRole(addWorkload(name, { definition: { env: { [name]: "a" } } }))).toThrow(
        `taskRole cannot be combined with the variable ${name}, because SDKs would ignore the role; remove the variable`,
      );
    },
  );

  test.each(["hosting", "localhost", "nonessential"])("in the network %s lacks only a pool", (network) => {
    expect(messagesOfRole(addWorkload(network, inNetwork(network))).errors).toEqual([
      "taskRole requires a pool of this app that can run the tasks, because the role trusts only such pools; " +
        "add a MesosAgentPool with `docker` that meets their resources and constraints",
    ]);
  });
});

test("refuses an imported pool", () => {
  const { importPool, addWorkload } = importedCluster({ network: undefined });
  importPool("Imported");
  expect(messagesOfRole(addWorkload("Shop")).errors).toEqual([
    `taskRole is not available on the pool test/Imported, because this app does not create its machines; ${OTHER_POOL}`,
  ]);
});

test("names each pool that cannot protect a role", () => {
  const { stack, masters, addPool, addWorkload } = importedCluster({ taskUser: "tasks" });
  new MesosAgentPool(stack, "Existing", { masters, nodes: newHosts(stack, [1]) });
  addPool("Old", OLD_SYSTEM);
  addPool("Hidden", { flags: { dockerSocket: "/tmp/docker.sock" } });
  addPool("Open", { taskMetadata: TaskMetadata.ALLOWED });
  addPool("Exposed");
  addPool("Blocked", { taskMetadata: TaskMetadata.BLOCKED });

  const { errors, warnings } = messagesOfRole(addWorkload("Shop"));
  expect(errors.map((error) => error.replace("taskRole is not available on the pool test/", ""))).toEqual([
    `Existing, because this app does not create its machines; ${OTHER_POOL}`,
    `Old, whose operatingSystem must be one of Ubuntu 22.04, Ubuntu 24.04, Debian 12, got "CentOS 7"; change it, or ${OTHER_POOL}`,
    'Hidden, whose workDir and flags.dockerSocket must not be in a home or a temporary directory, got "/tmp/docker.sock"; ' +
      `use a path below /var/lib, or ${OTHER_POOL}`,
    "Open, because every container there can use the machine's role, and through it each task role; " +
      `remove TaskMetadata.ALLOWED, httpPutResponseHopLimit, and httpTokens from that pool, or ${OTHER_POOL}`,
  ]);
  expect(warnings).toEqual([
    "tasks in the machine's network on the pool test/Exposed can use the machine's role, and through it each task role of that pool; " +
      "harden the cluster, or set taskMetadata of the pool to TaskMetadata.BLOCKED [ack: task-role-exposed]",
  ]);
});

describe("a pool in a different stack", () => {
  const later = (pool: string, stack: string) =>
    `taskRole is not available on the pool ${pool}, because the role must name the pool's role, and the stack ${stack} is deployed later; ` +
    `move this construct to that stack or a later one, or ${OTHER_POOL}`;

  test("of imported masters is refused only if its stack waits for the workload's stack", () => {
    const { stack, addPool, addWorkload } = importedCluster();
    const agents = newStack("agents", App.of(stack));
    addPool("Agents", {}, agents);
    expect(messagesOfRole(addWorkload("Shop")).errors).toEqual([]);

    agents.addDependency(stack);
    expect(messagesOfRole(addWorkload("Api")).errors).toEqual([later("agents/Agents", "agents")]);
  });

  test("is refused in the masters' stack, but not in a third one", () => {
    const stack = newStack();
    const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack), size: 1 });
    const { addPool, addWorkload } = workloadsOn(
      new MesosMasters(stack, "Masters", { zooKeeper, size: 1, security: ClusterSecurity.open() }),
    );
    addPool("Agents", {}, newStack("agents", App.of(stack)));

    expect(messagesOfRole(addWorkload("Shop")).errors).toEqual([later("agents/Agents", "agents")]);
    expect(messagesOfRole(addWorkload("Api", {}, newStack("team", App.of(stack)))).errors).toEqual([]);
  });
});
