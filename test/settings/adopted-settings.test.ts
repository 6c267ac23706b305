import {
  AdoptedSettings,
  ClusterSecurity,
  Duration,
  JavaRuntime,
  MarathonPackages,
  MarathonService,
  MesosAgentPool,
  MesosAgentPoolProps,
  MesosMasters,
  MesosMastersProps,
  MetronomeService,
  NativeJavaLibrary,
  OperatingSystem,
  Secret,
  Size,
  SynthesizedCluster,
  ZooKeeperEnsemble,
  ZooKeeperEnsembleProps,
  ZooKeeperPackages,
} from "../../lib";
import { warnings } from "../support/cluster";
import { emptyStack, newHosts } from "../support/stacks/hosts";

const SECRET = Secret.fromFile("/etc/site/password");

interface Parts {
  readonly adopted?: boolean;
  readonly zooKeeper?: Partial<ZooKeeperEnsembleProps>;
  readonly masters?: AdoptedSettings[];
  readonly libprocess?: MesosMastersProps["libprocess"];
  readonly authentication?: MesosMastersProps["authentication"];
  readonly agents?: Partial<MesosAgentPoolProps>;
  readonly marathon?: AdoptedSettings[];
  readonly metronome?: AdoptedSettings[];
}

/** Three hosts that run everything. */
function stackWith({ adopted = true, ...parts }: Parts) {
  const stack = emptyStack();
  const hosts = [1, 2, 3].map((n) => ({ hostname: `host-${n}`, address: `10.10.0.${n}` }));
  const nodes = newHosts(stack, [], { operatingSystem: OperatingSystem.DEBIAN_12, hosts, adopted });
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes, ...parts.zooKeeper });
  const masters = new MesosMasters(stack, "Masters", {
    nodes,
    zooKeeper,
    adoptedSettings: parts.masters,
    authentication: parts.authentication,
    libprocess: parts.libprocess,
    security: ClusterSecurity.open(),
  });
  new MesosAgentPool(stack, "Agents", { nodes, masters, ...parts.agents });
  const software = {
    masters,
    java: JavaRuntime.archive({ version: 8, url: "file:///opt/jdk" }),
    nativeJavaLibrary: NativeJavaLibrary.file("/opt/libmesos.so"),
  };
  const packages = MarathonPackages.archive({ version: "1.11.24", url: "file:///opt/marathon-1" });
  new MarathonService(stack, "Marathon", { ...software, packages, adoptedSettings: parts.marathon });
  new MetronomeService(stack, "Metronome", {
    ...software,
    archive: { version: "0.6.70", url: "file:///opt/metronome" },
    adoptedSettings: parts.metronome,
  });
  return stack;
}

const agentsWith = (adoptedSettings: AdoptedSettings[], others: Partial<MesosAgentPoolProps> = {}) => ({
  agents: { adoptedSettings, ...others },
});

test("later entries win on their hosts, and secrets stay out of the files that all users can read", () => {
  const stack = stackWith({
    ...agentsWith([
      { flags: { gc_delay: "1days" }, unset: ["ip"], secretFlags: { master: SECRET } },
      { hostnames: ["host-2"], flags: { gc_delay: "2days" }, dropIn: ["[Service]", "Nice=5"] },
    ]),
    marathon: [{ user: "root", javaOpts: ["-Xms64m"], secretJavaOpts: [SECRET] }],
  });
  const [first, second] = SynthesizedCluster.fromStack(stack).machines;
  expect([first, second].map((each) => each.file("/etc/mesos-agent/gc_delay").content)).toEqual(["1days\n", "2days\n"]);
  expect(second.file("/etc/systemd/system/mesos-agent.service.d/zz-adopted.conf").content).toBe("[Service]\nNice=5\n");
  expect(first.files.map(({ path }) => path)).not.toContain("/etc/mesos-agent/ip");
  expect(first.file("/etc/mesos-agent/master").content).toBe("file:///etc/mesos/mesos-agent-master\n");
  expect(first.file("/etc/default/mesos-agent").content).not.toContain("MASTER");
  expect(first.file("/usr/local/lib/systemd/system/marathon.service").content).toMatch(/^(?![^]*ProtectHome)[^]*User=root/);
  expect(first.file("/etc/default/marathon").content).not.toContain("JAVA_OPTS");
  expect(first.file("/etc/mesos-constructs/secrets.json").content).toMatch(
    /marathon.adopted-secrets","mode":"0400".* -Xmx512m -Xms64m"/,
  );
  expect(stack.node.findChild("Agents").node.metadata.map(({ data }) => data)).toContainEqual(
    expect.stringContaining("[ack: adopted-zookeeper-url]"),
  );
});

test("software below its usual directory runs where it is, because a link cannot lead into itself", () => {
  const packages = ZooKeeperPackages.archive({ version: "3.4.14", url: "file:///opt/zookeeper/zookeeper-3.4.14" });
  const [machine] = SynthesizedCluster.fromStack(stackWith({ zooKeeper: { packages } })).machines;
  expect(machine.file("/usr/local/lib/systemd/system/zookeeper.service").content).toContain(
    ":/opt/zookeeper/zookeeper-3.4.14/lib/*",
  );
});

test("TLS in adoptedSettings on one side causes no warning about one-sided TLS", () => {
  const libprocess = { sslEnabled: true, sslKeyFile: "/etc/ssl/mesos.key", sslCertFile: "/etc/ssl/mesos.crt" };
  const kept = [{ environment: { LIBPROCESS_SSL_ENABLED: "true" } }];
  const oneSided = (parts: Parts) => warnings(stackWith(parts)).filter((text) => text.includes("cannot register"));
  expect(oneSided({ masters: kept, agents: { libprocess } })).toEqual([]);
  expect(oneSided({ libprocess, ...agentsWith(kept), marathon: kept, metronome: kept })).toEqual([]);
  expect(oneSided({ libprocess, marathon: kept })).toHaveLength(2);
});

test("agents with TLS 1.3 repeat their requests to reconnect, unless the stack has an interval", () => {
  const tls = { sslEnabled: true, sslKeyFile: "/etc/ssl/mesos.key", sslCertFile: "/etc/ssl/mesos.crt" };
  const libprocess = { ...tls, sslEnableTlsV13: true };
  const environment = { LIBPROCESS_SSL_ENABLE_TLS_V1_3: "true" };
  const intervalOf = (agents: Parts["agents"]) =>
    SynthesizedCluster.fromStack(stackWith({ agents })).machines[0].files.find(({ path }) => path.endsWith("_retry_interval"))
      ?.content;
  expect(intervalOf({ libprocess: tls })).toBeUndefined();
  expect(intervalOf({ libprocess })).toBe("100ms\n");
  expect(intervalOf({ adoptedSettings: [{ environment }] })).toBe("100ms\n");
  expect(intervalOf({ libprocess, flags: { executorReregistrationRetryInterval: Duration.seconds(1) } })).toBe("1secs\n");
});

test("a change on one agent counts as a restart for the drain of its pool", () => {
  const digestsWith = (value: string) => {
    const json = JSON.stringify(stackWith(agentsWith([{ hostnames: ["host-3"], flags: { gc_delay: value } }])).toTerraform());
    return json.match(/"agent":"\w+"/g);
  };
  expect(digestsWith("1days")).not.toEqual(digestsWith("2days"));
});

test.each<[Parts, string]>([
  [{ adopted: false, masters: [{ unset: ["ip"] }] }, "adoptedSettings require ExistingHosts with `adopted: true`"],
  [
    { adopted: false, zooKeeper: { memberAddresses: { "host-1": "10.10.0.1" } } },
    "memberAddresses must name members on ExistingHosts",
  ],
  [{ masters: [{ hostnames: ["host-4"] }] }, 'adoptedSettings[0].hostnames must name machines of this component, got "host-4"'],
  [{ masters: [{ flags: { "../passwd": "" } }] }, "each name in adoptedSettings[0].flags must be"],
  [{ masters: [{ javaOpts: ["-Xmx1g"] }] }, "adoptedSettings[0].javaOpts has no effect on this daemon"],
  [{ masters: [{ dropIn: ["Nice=5"] }] }, "dropIn must start with a section"],
  [{ metronome: [{ flags: { a: "b" } }] }, "adoptedSettings[0].flags has no effect on this daemon"],
  [{ marathon: [{ javaOpts: ["-Da=b c"] }] }, "an option without spaces"],
  [
    agentsWith([{ flags: { gc_delay: "1days" } }], { flags: { gcDelay: Duration.days(2) } }),
    "flags.gcDelay has no effect, because adoptedSettings replace it",
  ],
  [
    {
      zooKeeper: {
        quorumAuthentication: { password: SECRET },
        adoptedSettings: [{ hostnames: ["host-1"], flags: { "quorum.auth.enableSasl": "false" } }],
      },
    },
    'turn off a protection that other properties turn on, got "quorum.auth.enableSasl"',
  ],
  [
    {
      masters: [{ flags: { authenticate_http_readwrite: "false" } }],
      authentication: { frameworks: false, operator: { principal: "admin", secret: SECRET } },
    },
    'turn off a protection that other properties turn on, got "authenticate_http_readwrite"',
  ],
  [agentsWith([{ hostnames: ["host-1"], flags: { resources: "cpus:1" } }]), "put these agents into a separate pool"],
  [
    agentsWith(
      [
        { hostnames: ["host-1"], flags: { gc_delay: "1days" } },
        { hostnames: ["host-2", "host-3"], flags: { gc_delay: "3days" } },
      ],
      { flags: { gcDelay: Duration.days(2) } },
    ),
    "flags.gcDelay has no effect",
  ],
  [agentsWith([{ dropIn: ["[Service]", "LimitNPROC=100"] }], { limits: { nproc: 4096 } }), "limits.nproc has no effect"],
  [{ masters: [{ dropIn: ["[Service]", `ExecStartPre=${SECRET}`] }] }, "dropIn[1] contains [object Object]"],
  [{ zooKeeper: { heapSize: Size.gibibytes(1), adoptedSettings: [{ unset: ["-Xmx"] }] } }, "heapSize has no effect"],
  [{ zooKeeper: { adoptedSettings: [{ flags: { "server.4": "a:1:2" } }] } }, 'only for the members 1, 2, 3, got "server.4"'],
])("rejects a setting that would fail or do nothing: %#", (parts, message) => {
  expect(() => stackWith(parts)).toThrow(message);
});
