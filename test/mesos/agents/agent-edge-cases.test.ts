import { AdoptedSettings, Launcher, MesosAgentPoolProps, MesosPackages, OperatingSystem } from "../../../lib";
import { instanceStoreRole } from "../../../lib/mesos/agents/disks/instance-store-role";
import { AgentContext, resolveAgents } from "../../../lib/mesos/agents/mesos-agent-model";
import { mesosAgentRole } from "../../../lib/mesos/agents/mesos-agent-role";
import { resolveSecurity } from "../../../lib/mesos/security/security-model";
import { ADOPTED, casesOf, contentOf, kept, SECRET } from "../../support/inputs/edge-cases";
import { MACHINE } from "../../support/stacks/one-machine";

const PATH = "Stack/Agents";
const CONTEXT = {
  os: OperatingSystem.DEBIAN_12,
  zkUrl: "zk://zk-1:2181/mesos",
  masterUrls: [],
  security: resolveSecurity(PATH, {}),
};
const APACHE = {
  packages: MesosPackages.archive({ version: "1.11.0", url: "https://files.example.com/mesos.tar.gz", sha256: "a".repeat(64) }),
};

const agents = (props: Partial<MesosAgentPoolProps>, context: Partial<AgentContext> = {}) =>
  resolveAgents(PATH, { ...CONTEXT, ...context }, props);
const machine = (props: Partial<MesosAgentPoolProps>, context: Partial<AgentContext> = {}) =>
  mesosAgentRole(PATH, context.os ?? CONTEXT.os, agents(props, context)).configure(MACHINE);
const adopted = (...settings: AdoptedSettings[]) => ({ os: ADOPTED, kept: kept(...settings) });
const { accepts, rejects } = casesOf(machine);

rejects("a wrong port", { port: 0 });
rejects("a relative logDir", { logDir: "logs" });
rejects("a relative workDir", { workDir: "work" });
rejects("Apache Mesos on cgroup version 2", APACHE);
rejects("resources that drains cannot read", {}, adopted({ secretFlags: { resources: SECRET } }));

accepts("Apache Mesos without cgroups", { ...APACHE, flags: { launcher: Launcher.POSIX } });
accepts("Apache Mesos on adopted hosts", APACHE, adopted());

test("an undefined flag keeps its default", () => {
  expect(contentOf(machine({ flags: { isolation: undefined } }), "/etc/mesos-agent/isolation")).toBe("cgroups/cpu,cgroups/mem\n");
});

test("enables the controllers in every parent of a nested cgroup", () => {
  const { units = [] } = machine({ flags: { cgroupsRoot: "a/b" } });
  const commands = ["", "/a", "/a/b"].map((level) => `echo +memory > /sys/fs/cgroup${level}/cgroup.subtree_control`);

  expect(units.find(({ name }) => name === "mesos-cgroups.service")?.content).toContain(`=/bin/sh -c '${commands.join(" && ")}'`);
});

test("claims its port, and the ports of tasks unless it is adopted", () => {
  expect(machine({})).toMatchObject({
    ports: [{ port: 5051, what: "Mesos agent" }],
    portRanges: [{ begin: 31_000, end: 32_000, what: "tasks of the Mesos agent" }],
  });
  expect(machine({}, adopted()).portRanges ?? []).toEqual([]);
});

describe("adopted agents", () => {
  test("keep their attributes, resources, and containerizers", () => {
    const context = adopted({ flags: { attributes: "rack:a", resources: "cpus:2", containerizers: "docker,mesos" } });

    expect(agents({}, context)).toMatchObject({ resources: "cpus:2", containerizers: ["docker", "mesos"] });
    expect(contentOf(machine({}, context), "/etc/mesos-agent/attributes/rack")).toBe("a\n");
    expect(contentOf(machine({}, context), "/etc/mesos-agent/attributes")).toBeUndefined();
  });

  test.each<[Record<string, string>, string[]]>([
    [{ gc_delay: "1days" }, []],
    [{ isolation: "gpu/nvidia" }, ["isolators"]],
    [{ resources: "gpus:1" }, ["isolators", "disks"]],
  ])("with the flags %j, placement checks ignore %j", (flags, unknown) => {
    const { offer } = agents({}, adopted({ flags }));
    expect((["isolators", "disks"] as const).filter((name) => offer[name] === undefined)).toEqual(unknown);
  });

  test("repeat their requests to reconnect if any entry enables TLS 1.3", () => {
    const context = adopted({ user: "root" }, { environment: { LIBPROCESS_SSL_ENABLE_TLS_V1_3: "1" } });
    expect(contentOf(machine({}, context), "/etc/mesos-agent/executor_reregistration_retry_interval")).toBe("100ms\n");
  });
});

describe("on the instance store", () => {
  test("the work directory has no volume", () => {
    const { volumes = [], directories } = machine(
      { workDir: "/data/mesos", instanceStore: true },
      { hardware: { hasInstanceStore: true } },
    );

    expect(volumes).toEqual([]);
    expect(directories).toContainEqual({ path: "/data/mesos", mode: "0755", owner: "root" });
  });

  test("a unit mounts the disks before the agent and Docker start", () => {
    const role = (hasDocker: boolean) => instanceStoreRole(PATH, "mesos-agent", hasDocker).configure(MACHINE);

    expect(role(true)).toMatchSnapshot({ files: [{ content: expect.stringMatching(/^#!\/bin\/sh\n/) }] });
    expect(role(false).dropIns).toMatchObject([{ unit: "mesos-agent.service" }]);
  });
});
