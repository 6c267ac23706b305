import { agent, CENTOS, contentOf, flagFiles, XENIAL } from "../containers/agents";

const UNIT = "/usr/local/lib/systemd/system/mesos-cgroups.service";

/** Controllers whose absence keeps the agent from starting, and those that are only tried. */
function controllers(props: object): { readonly needed: string[]; readonly tried: string[] } {
  const unit = contentOf(agent(props), UNIT) ?? "";
  const named = (start: string) =>
    [...unit.matchAll(new RegExp(`^ExecStart=${start}.*? echo \\+(\\w+) `, "gm"))].map(([, c]) => c);
  return { needed: named("/bin/sh -c '"), tried: named("-/bin/sh -c '") };
}

test("requires the controllers of enabled isolators", () => {
  expect(controllers({})).toEqual({ needed: ["cpu", "memory"], tried: ["cpuset", "hugetlb", "io", "pids"] });
  expect(controllers({ isolators: ["cgroups/pids", "cgroups/cpuset", "cgroups/devices"] })).toEqual({
    needed: ["cpu", "memory", "pids", "cpuset"],
    tried: ["hugetlb", "io"],
  });
  expect(controllers({ isolators: ["cgroups/all"] })).toEqual({
    needed: ["cpu", "memory", "cpuset", "hugetlb", "io", "pids"],
    tried: [],
  });
});

test.each(["cgroups/blkio", "cgroups/net_cls", "cgroups/net_prio", "cgroups/io"])(
  "rejects %s on cgroup version 2",
  (isolator) => {
    expect(() => agent({ isolators: [isolator] })).toThrow(
      `] flags.isolation must name isolators for Ubuntu 24.04, which has cgroup version 2, got "${isolator}"; use some of cgroups/all, `,
    );
  },
);

test("accepts all isolators on cgroup version 1", () => {
  expect(flagFiles(agent({ ...CENTOS, isolators: ["cgroups/blkio", "cgroups/net_cls"] })).isolation).toBe(
    "cgroups/cpu,cgroups/mem,cgroups/blkio,cgroups/net_cls",
  );
});

test("accepts only subsystems of the cgroup version", () => {
  expect(flagFiles(agent({ flags: { agentSubsystems: ["cpu", "memory"] } })).agent_subsystems).toBe("cpu,memory");
  expect(flagFiles(agent({ ...XENIAL, flags: { agentSubsystems: ["cpuacct", "memory"] } })).agent_subsystems).toBe(
    "cpuacct,memory",
  );
  expect(() => agent({ flags: { agentSubsystems: ["memory", "cpuacct"] } })).toThrow(
    /flags.agentSubsystems must name subsystems of Ubuntu 24.04, which has cgroup version 2, got "cpuacct"; use some of cpu, cpuset, hugetlb, io,/,
  );
  expect(() => agent({ ...XENIAL, flags: { agentSubsystems: ["io"] } })).toThrow(/Ubuntu 16.04, which has cgroup version 1/);
});

test("rejects net_cls handles on cgroup version 2", () => {
  const flags = { cgroupsNetClsPrimaryHandle: "0x0010" };
  expect(() => agent({ isolators: ["cgroups/all"], flags })).toThrow(
    /flags.cgroupsNetClsPrimaryHandle is not available on Ubuntu 24.04, which has cgroup version 2; remove it/,
  );
  expect(flagFiles(agent({ ...CENTOS, isolators: ["cgroups/net_cls"], flags }))).toHaveProperty("cgroups_net_cls_primary_handle");
});

test("rejects swap limits on cgroup version 2", () => {
  expect(() => agent({ flags: { cgroupsLimitSwap: true } })).toThrow(/flags.cgroupsLimitSwap is not available on Ubuntu 24.04/);
});

test("rejects Mesos' support for systemd on cgroup version 2", () => {
  const flags = { systemdEnableSupport: true };
  expect(() => agent({ flags })).toThrow(/flags.systemdEnableSupport is not available on Ubuntu 24.04/);
  expect(flagFiles(agent({ ...CENTOS, flags })).systemd_enable_support).toBe("true");
});

test("rejects a subsystem that only later releases know", () => {
  expect(() => agent({ flags: { agentSubsystems: ["cpu", "container_exec"] } })).toThrow(
    /container_exec in flags.agentSubsystems requires clusterd after its release 0.9.0/,
  );
});
