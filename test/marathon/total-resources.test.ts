import { App } from "cdktf";
import { AgentScaling, MachineAccess, MarathonApplication, MarathonConstraint, MesosAgentPool, Size } from "../../lib";
import { newStack, warnings } from "../support/cluster";
import { withMarathon } from "./marathons";

const newCluster = () => withMarathon({}, undefined, { access: MachineAccess.systemsManager() });
const isShortage = (warning: string) => warning.includes("together offer");

/** By default, a pool has three agents with 2 CPUs and 3 GiB each. */
function shortages(applications: object[], pools: object[] = [{ size: 3 }], cluster = newCluster()): string[] {
  const { stack, marathon, pool } = cluster;
  applications.forEach(
    (props, index) => new MarathonApplication(stack, `App${index}`, { marathon, id: `/app${index}`, cmd: "serve", ...props }),
  );
  pools.forEach((props, index) => pool(`Pool${index}`, props));

  stack.runAllValidations();
  return warnings(stack).filter(isShortage);
}

test("warns about an application that needs more than all agents offer", () => {
  expect(shortages([{ instances: 30 }])).toEqual([
    "test/App0: the application /app0 needs 30 CPUs, but all agents of test/Pool0 together offer at most 6, so some instances cannot start; " +
      "reduce instances or cpus, or use more or larger agents",
  ]);
});

test("warns once about applications that fit only alone, and names the largest", () => {
  const mem = Size.gibibytes(2);
  expect(
    shortages([
      { instances: 2, mem },
      { instances: 3, mem },
    ]),
  ).toEqual([
    expect.stringMatching(/^test\/App1: applications need 10240 MiB of memory, including 6144 for .*app1.* at most 9216,/),
  ]);
});

test("accepts applications that fill the agents exactly", () => {
  expect(shortages([{ instances: 3, cpus: 0.1 }, { instances: 57, cpus: 0.1 }, { instances: 0 }])).toEqual([]);
});

test("counts only the pools that an application can use", () => {
  const pools = [{ size: 1, attributes: { tier: "web" } }, { size: 3 }];
  const constraints = [MarathonConstraint.like("tier", "web")];
  expect(shortages([{ instances: 3, constraints }, { instances: 5 }], pools)).toEqual([
    expect.stringContaining("/app0 needs 3 CPUs, but all agents of test/Pool0 together offer at most 2,"),
  ]);
});

test("counts an autoscaling pool with its maximum", () => {
  expect(shortages([{ instances: 21 }], [{ scaling: AgentScaling.between(1, 10) }])).toEqual([
    expect.stringContaining("at most 20,"),
  ]);
});

test("does not warn if an imported pool can have any size", () => {
  const cluster = newCluster();
  MesosAgentPool.fromMesosAgentPoolAttributes(cluster.stack, "Imported", { masters: cluster.masters, securityGroupId: "sg-1" });
  expect(shortages([{ instances: 30 }], undefined, cluster)).toEqual([]);
});

test("adds up the applications of all stacks", () => {
  const cluster = newCluster();
  const team = newStack("team", App.of(cluster.stack));
  new MarathonApplication(team, "Shop", { marathon: cluster.marathon, id: "/shop", cmd: "serve", instances: 3 });
  expect(shortages([{ instances: 4 }], undefined, cluster)).toEqual([expect.stringContaining("applications need 7 CPUs")]);
});
