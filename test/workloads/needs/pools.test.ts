import { MarathonConstraint } from "../../../lib";
import { AgentRequirements } from "../../../lib/workloads/placement/matching-agents";
import { importedCluster, WorkloadProps } from "./workloads";

const AVOIDS = ["dedicated_pool", "UNLIKE", ".+"];

describe("the pools of a workload", () => {
  const { addPool, addWorkload } = importedCluster();
  addPool("Plain");
  addPool("Gpus", { instanceType: "g5.xlarge", nvidiaGpus: {} });
  addPool("Builds", { flags: { defaultRole: "builds" } });

  test.each<[string, Partial<AgentRequirements>, string[]]>([
    ["agents whose GPUs its framework declines", { gpuAgents: { reason: "declined", fix: "" } }, ["Plain", "Gpus", "Builds"]],
    ["no agents with GPUs that it is never offered", { gpuAgents: { reason: "not offered", fix: "" } }, ["Plain", "Builds"]],
    ["unreserved agents, but not those of a different role", { roles: { names: ["shop"], fix: "" } }, ["Plain", "Gpus"]],
    ["the agents of its role", { roles: { names: ["builds"], fix: "" } }, ["Plain", "Gpus", "Builds"]],
  ])("include %s", (id, requirements, expected) => {
    const { pools } = addWorkload(id, { requirements: { resources: { cpus: 1 }, ...requirements } });
    expect(pools.map(({ node }) => node.id)).toEqual(expected);
  });
});

describe("with dedicated pools", () => {
  const { addPool, addWorkload } = importedCluster();
  const payments = addPool("Payments", { dedicated: true });
  addPool("Orders", { dedicated: true });
  addPool("Racked", { attributes: { rack: "a" } });
  const racked = { constraints: [MarathonConstraint.like("rack", "a")] };

  test.each<[string, WorkloadProps, string[][] | undefined]>([
    ["that fits them", {}, [AVOIDS]],
    ["that fits only a shared pool", { requirements: racked }, undefined],
    ["whose imported framework has more of them", { requirements: racked, api: { hasDedicatedPools: true } }, [AVOIDS]],
    ["that names one", { requirements: { pool: payments } }, [["dedicated_pool", "LIKE", "test/Payments"]]],
  ])("a workload %s gets only the constraints that it needs", (id, props, constraints) => {
    const definition = {};
    addWorkload(id, { ...props, definition });
    expect(definition).toEqual({ constraints });
  });
});

describe("`pool`", () => {
  const { importPool, addWorkload } = importedCluster();

  test("must not be imported", () => {
    expect(() => addWorkload("Shop", { requirements: { pool: importPool("Imported") } })).toThrow(
      "[test/Shop] pool of the application /shop must be defined in this app, because the agents of an imported pool are unknown, " +
        'got "test/Imported"; select them with `constraints`',
    );
  });

  test("must not belong to different masters", () => {
    expect(() => addWorkload("Api", { requirements: { pool: importedCluster().addPool("Foreign") } })).toThrow(
      '[test/Api] pool of the application /shop must belong to the masters test/Masters, got "test/Foreign"; ' +
        "use a pool of the cluster that runs its framework",
    );
  });
});
