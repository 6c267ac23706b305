/** @needs cgroup-v1 */
import { Bench, describeMachines, vendorRepository } from "../../../support/machine";
import { plannedVpc } from "../../../support/plan/planned-vpc";
import { cluster, Layout, LAYOUTS } from "./package-layouts";

describeMachines("an agent on a kernel that cannot limit its tasks", () => {
  test("does not start", async () => {
    const layout: Layout = { ...LAYOUTS["clusterd's packages on Debian 12"], agentHost: "agent-1" };
    const vendor = await vendorRepository(layout.vendor);
    const vpc = plannedVpc(cluster(layout, vendor));
    const machines = vpc.machines.filter(({ hostname }) => hostname === "agent-1");
    // The bench's cgroup v2 has no controllers, because the host binds them to version 1.
    const bench = await Bench.start({ ...vpc, machines }, { vendor, cgroupVersion: 2 });
    try {
      await bench.powerOn();
      const [agent] = bench.machines;
      agent.expectBrokenBoot();
      expect((await agent.cloudInit()).errors).toEqual([]);
      await agent.settled();
      const services = await agent.services();
      expect(services).toMatchObject({ "mesos-cgroups": { active: "failed" }, "mesos-agent": { active: "inactive" } });
    } finally {
      await bench.stop();
    }
  });
});
