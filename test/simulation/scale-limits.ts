import { execFileSync } from "child_process";
import { PROJECT } from "../../scripts/embedded-aws/folders";
import type { Workloads } from "./scale";

/** Checks pools of every size with the same limits, which are linear in the agents and the steps. */
export function describeScale(agents: number, batchSize: number): void {
  const batches = agents / batchSize;
  let workloads: Workloads;

  beforeAll(() => {
    // The simulation replaces the clock and the child processes of its whole process.
    const env = { ...process.env, AGENTS: String(agents), BATCH_SIZE: String(batchSize) };
    const args = ["-r", "./scripts/test-runner/require-typescript", "test/simulation/scale.ts"];
    workloads = JSON.parse(execFileSync(process.execPath, args, { cwd: PROJECT, env, encoding: "utf8" }));
  });

  describe(`with ${agents} agents in batches of ${batchSize}`, () => {
    test.each([
      // It also reboots the three voters.
      { name: "reboot", perAgent: 9, perStep: 90, steps: batches + 3 },
      { name: "replace", perAgent: 0, perStep: 100, steps: batches + 1 },
      { name: "drift", perAgent: 1, perStep: 20, steps: 1 },
      { name: "repair", perAgent: 4, perStep: 30, steps: batches + 1 },
    ] as const)("$name makes at most $perAgent calls for each agent, and $perStep for each step", (limits) => {
      expect(workloads[limits.name].calls).toBeLessThanOrEqual(limits.perAgent * agents + limits.perStep * limits.steps);
    });

    test("only replace plans: once for each batch, and once before and after all", () => {
      const plans = Object.fromEntries(Object.entries(workloads).map(([name, work]) => [name, work.plans]));
      expect(plans).toEqual({ reboot: 0, replace: batches + 2, drift: 0, repair: 0 });
    });

    test("reboot installs the updates of a whole batch at once", () => {
      expect(workloads.reboot.mostAtOnce).toBeGreaterThanOrEqual(batchSize);
    });

    test("drift repairs more than ten machines at once", () => {
      expect(workloads.repair.mostAtOnce).toBeGreaterThan(15);
    });

    test("Terraform replaces and updates a whole batch at once", () => {
      expect(workloads.replace.parallelisms).toEqual([...Array(batches).fill(batchSize), Math.min(agents, 200)]);
    });
  });
}
