import {
  Duration,
  JavaRuntime,
  MachineImage,
  MetronomeService,
  NodePool,
  OperatingSystem,
  Size,
  ZooKeeperEnsemble,
} from "../../lib";
import { SynthesizedCluster } from "../../lib/testing";
import { LIBRARY, smallCluster } from "../marathon/marathons";
import { Synthesized } from "../support/cluster";
import { sourcedByBash } from "../support/formats/environment-file";
import { settingsOf } from "../support/formats/unit-file";
import { cluster, environment, LOGBACK, machine, secret, tls, unit } from "./metronome-service.fixtures";
import { archive, withMetronome } from "./metronomes";

/** The synthesized stack, because a synthesized machine does not include downloads. */
const everything = ({ stack }: ReturnType<typeof smallCluster>) => JSON.stringify(Synthesized.of(stack).json);
const variables = (props: object = {}) => sourcedByBash(environment(machine(props)));
const zk = "zk://master-1.mesos.example.internal:2181";
const LOG_OPTIONS = `-Dlogger.file=${LOGBACK} -Dlogback.configurationFile=${LOGBACK}`;

describe("a Metronome", () => {
  test("reads options from environment variables", () => {
    expect(variables()).toEqual({
      JAVA_HOME: "/usr/lib/jvm/java-8-openjdk-amd64",
      JAVA_OPTS: `-Xms512m -Xmx512m ${LOG_OPTIONS}`,
      LD_LIBRARY_PATH: "/opt/libmesos/lib",
      LIBPROCESS_IP: "10.20.0.5",
      LIBPROCESS_PORT: "9091",
      MESOS_NATIVE_JAVA_LIBRARY: "/opt/libmesos/lib/libmesos.so",
      METRONOME_FRAMEWORK_NAME: "metronome",
      METRONOME_LEADER_ELECTION_HOSTNAME: "master-1.mesos.example.internal",
      METRONOME_MESOS_MASTER_URL: `${zk}/mesos`,
      METRONOME_MESOS_USER: "root",
      METRONOME_PLAY_SERVER_HTTP_PORT: "9000",
      // Otherwise, it would take 9942, and a second Metronome on the machine could not start.
      METRONOME_PLAY_SERVER_HTTPS_PORT: "0",
      METRONOME_ZK_URL: `${zk}/metronome`,
    });
  });

  test("supports other values than the defaults", () => {
    const props = {
      heapSize: Size.gibibytes(1),
      javaOpts: ["-XX:+UseG1GC"],
      httpPort: 9010,
      libprocessPort: 9191,
      zkPath: "/jobs",
      options: { mesosUser: "jobs", schedulerTaskLaunchTimeout: Duration.minutes(10) },
    };
    expect(variables(props)).toMatchObject({
      JAVA_OPTS: `-Xms1g -Xmx1g -XX:+UseG1GC ${LOG_OPTIONS}`,
      LIBPROCESS_PORT: "9191",
      METRONOME_MESOS_USER: "jobs",
      METRONOME_PLAY_SERVER_HTTP_PORT: "9010",
      METRONOME_SCHEDULER_TASK_LAUNCH_TIMEOUT: "600000",
      METRONOME_ZK_URL: `${zk}/jobs`,
    });
  });

  test("runs from its archive as its own user in a unit that always restarts it", () => {
    const made = machine();
    const { content } = made.file(unit);
    expect(settingsOf(content, "Service", "User")).toEqual(["metronome"]);
    expect(settingsOf(content, "Service", "ExecStart")).toEqual(["/opt/mesosphere/metronome/bin/metronome"]);
    expect(settingsOf(content, "Service", "WorkingDirectory")).toEqual(["/opt/mesosphere/metronome"]);
    expect(settingsOf(content, "Service", "EnvironmentFile")).toEqual(["/etc/default/metronome"]);
    expect(settingsOf(content, "Service", "Restart")).toEqual(["always"]);
    expect(made.services).toMatchObject({ metronome: "started", "mesos-master": "started" });
    expect(made.users).toContainEqual(expect.stringContaining("metronome: home /nonexistent"));
    expect(made.packages).toContain("openjdk-8-jre-headless");
    const text = everything(withMetronome());
    expect(text).toContain(`download https://files.example.com/metronome-0.6.70.tgz ${"6".repeat(64)}`);
    expect(text).toContain("--strip-components=1 -C /opt/mesosphere/metronome");
  });

  test("runs on dedicated machines without Mesos' daemons", () => {
    const made = cluster(withMetronome({ size: 2 }));
    const second = made.machine("metronome-2");
    expect(second.services).toEqual({ metronome: "started" });
    expect(second.packages).not.toContainEqual(expect.stringContaining("mesos"));
    expect(environment(second)).toContain('MESOS_NATIVE_JAVA_LIBRARY="/opt/libmesos/lib/libmesos.so"');
    expect(made.machine("master-1").services.metronome).toBeUndefined();
  });

  test("uses Mesos' library from the masters' packages if they have Java bindings", () => {
    const old = { operatingSystem: OperatingSystem.UBUNTU_16_04, image: MachineImage.ami("ami-1") };
    const made = cluster(withMetronome({ size: 1, ...old }, old.operatingSystem));
    const { services, packages } = made.machine("metronome-1");
    expect(services).toEqual({
      metronome: "started",
      "mesos-master": "masked",
      "mesos-slave": "masked",
      zookeeper: "masked",
    });
    expect(packages).toContain("mesos=1.5.0-*");
    expect(made.machine("master-1").services.metronome).toBeUndefined();
  });

  test("runs on a NodePool", () => {
    const small = smallCluster();
    const { stack, network, masters } = small;
    const nodes = new NodePool(stack, "Pool", { network, size: 2, hostnamePrefix: "m" });
    const { endpoints } = new MetronomeService(stack, "Metronome", {
      masters,
      archive: archive(),
      nativeJavaLibrary: LIBRARY,
      nodes,
    });
    expect(endpoints).toEqual(["http://m-0001.mesos.example.internal:9000", "http://m-0002.mesos.example.internal:9000"]);
    const { content } = cluster(small).machine("m-0001").file("/etc/default/metronome");
    expect(content).toContain('METRONOME_LEADER_ELECTION_HOSTNAME="${each.key}.mesos.example.internal"\n');
  });

  test("can store its state in a different ensemble", () => {
    const small = smallCluster();
    const { stack, network, masters } = small;
    const zooKeeper = new ZooKeeperEnsemble(stack, "Own", { network, size: 1, hostnamePrefix: "own" });
    const metronome = new MetronomeService(stack, "Metronome", {
      masters,
      archive: archive(),
      nativeJavaLibrary: LIBRARY,
      zooKeeper,
    });
    expect(metronome.zkUrl).toBe("zk://own-1.mesos.example.internal:2181/metronome");
    const made = cluster(small);
    expect(sourcedByBash(environment(made.machine("master-1")))).toMatchObject({
      METRONOME_MESOS_MASTER_URL: `${zk}/mesos`,
      METRONOME_ZK_URL: metronome.zkUrl,
    });
    expect(made.edges).toContain("Metronome -> Own 2181/tcp: Metronome to ZooKeeper");
    expect(made.edges).toContain("Metronome -> ZooKeeper 2181/tcp: Metronome to ZooKeeper");
  });

  test("can be imported by its hosts", () => {
    const { stack, masters, network } = smallCluster();
    const attributes = { masters, hosts: ["a.example", "b.example"], securityGroupId: "sg-1" };
    const plain = MetronomeService.fromMetronomeServiceAttributes(stack, "Corp", attributes);
    expect(plain.endpoints).toEqual(["http://a.example:9000", "http://b.example:9000"]);
    expect(plain.connections.securityGroupId).toBe("sg-1");
    expect(plain.network).toBe(network);
    const secure = { ...attributes, port: 9942, https: true };
    const { endpoints, port } = MetronomeService.fromMetronomeServiceAttributes(stack, "Secure", secure);
    expect([endpoints[1], port]).toEqual(["https://b.example:9942", 9942]);
    expect(() => MetronomeService.fromMetronomeServiceAttributes(stack, "Wrong", { ...attributes, port: 0 })).toThrow(
      /\[test\/Wrong\] port must be a TCP port, got 0/,
    );
  });
});

describe("several Metronomes of one cluster", () => {
  const ports = { httpPort: 9100, libprocessPort: 9191 };

  test("have different names, paths, ports, and services", () => {
    const { stack, masters, metronome } = withMetronome();
    const props = { masters, archive: archive("0.4.5"), nativeJavaLibrary: LIBRARY, frameworkName: "batch", ...ports };
    const batch = new MetronomeService(stack, "Batch", props);
    expect([metronome.zkUrl, batch.zkUrl]).toEqual([`${zk}/metronome`, `${zk}/metronome-batch`]);
    const made = SynthesizedCluster.fromStack(stack).machine("master-1");
    expect(made.services).toMatchObject({ metronome: "started", "metronome-batch": "started" });
    expect(sourcedByBash(environment(made, "metronome-batch"))).toMatchObject({
      JAVA_OPTS: expect.stringContaining("-Dlogger.file=/etc/metronome-batch/logback.xml"),
      METRONOME_FRAMEWORK_NAME: "batch",
      METRONOME_PLAY_SERVER_HTTP_PORT: "9100",
      METRONOME_ZK_URL: `${zk}/metronome-batch`,
    });
    expect(settingsOf(made.file(unit.replace("metronome.", "metronome-batch.")).content, "Service", "ExecStart")).toEqual([
      "/opt/mesosphere/metronome-batch/bin/metronome",
    ]);
  });

  test.each([
    [ports, /\[test\/Second\] frameworkName must be unique, and .*Metronome has the same name, got "metronome"/],
    [{ ...ports, frameworkName: "batch", zkPath: "/metronome" }, /\[test\/Second\] zkPath is already used by test\/Metronome/],
    [{ ...ports, frameworkName: "batch", zkPath: "/mesos" }, /\[test\/Second\] zkPath is already used by test\/Masters/],
    [{ frameworkName: "batch", libprocessPort: 9191 }, /Metronome HTTP and Metronome batch HTTP, got 9000/],
    [{ frameworkName: "batch", httpPort: 9100 }, /Metronome libprocess and Metronome batch libprocess, got 9091/],
  ])("cannot share %j", (props, error) => {
    const { stack, masters } = withMetronome();
    expect(
      () => new MetronomeService(stack, "Second", { masters, archive: archive(), nativeJavaLibrary: LIBRARY, ...props }),
    ).toThrow(error);
  });
});

describe("connections of a Metronome", () => {
  const ofMetronome = (edges: string[]) => edges.filter((edge) => edge.includes("Metronome") && !edge.includes("0.0.0.0/0"));
  const operatorCidrs = ["10.9.0.0/16"];

  test("include masters, agents, ZooKeeper, and operators", () => {
    const made = withMetronome({ operatorCidrs });
    made.pool();
    expect(ofMetronome(cluster(made).edges)).toEqual([
      "10.9.0.0/16 -> Metronome 9000/tcp: operators to Metronome",
      "Agents -> Metronome 9091/tcp: Mesos agents to Metronome",
      "Masters -> Metronome 9091/tcp: Mesos masters to Metronome",
      "Metronome -> Masters 5050/tcp: Metronome to Mesos masters",
      "Metronome -> Metronome 9000/tcp: Metronome instances to their leader",
      "Metronome -> ZooKeeper 2181/tcp: Metronome to ZooKeeper",
    ]);
  });

  test("use only HTTPS with a certificate", () => {
    const made = withMetronome({ tls, operatorCidrs });
    expect(made.metronome.endpoints).toEqual(["https://master-1.mesos.example.internal:9942"]);
    const edges = ofMetronome(cluster(made).edges);
    expect(edges).toContain("10.9.0.0/16 -> Metronome 9942/tcp: operators to Metronome");
    expect(edges).toContain("Metronome -> Metronome 9942/tcp: Metronome instances to their leader");
    expect(edges.filter((edge) => edge.includes("9000"))).toEqual([]);
  });

  test.each([
    [{ host: "192.0.2.7" }, "192.0.2.7/32 8125/udp"],
    [{ host: "statsd.example.com", port: 8126 }, "10.20.0.0/16 8126/udp"],
    [{ host: "statsd.example.com", cidrBlocks: ["192.0.2.64/26"] }, "192.0.2.64/26 8125/udp"],
  ])("include StatsD: %j", (statsd, way) => {
    expect(cluster(withMetronome({ statsd })).edges).toContain(`Metronome -> ${way}: Metronome to StatsD`);
  });
});

describe("metrics", () => {
  test("can be sent to StatsD", () => {
    const statsd = { host: "statsd.local", port: 8126, prefix: "jobs", transmissionInterval: Duration.seconds(5) };
    expect(variables({ statsd, archive: archive("0.6.21") })).toMatchObject({
      METRONOME_STATSD_ENABLED: "true",
      METRONOME_STATSD_HOST: "statsd.local",
      METRONOME_STATSD_PORT: "8126",
      METRONOME_METRIC_PREFIX: "jobs",
      METRONOME_STATSD_TRANSMISSION_INTERVAL_MS: "5000",
    });
  });
});

describe("secrets of a Metronome", () => {
  const authentication = { principal: "metronome", secret };
  const ofAuthentication = (version: string) =>
    Object.fromEntries(
      Object.entries(variables({ authentication, archive: archive(version) })).filter(([name]) => /AUTHENTICATION/.test(name)),
    );

  test("authenticate the framework with a file that only Metronome can read", () => {
    const file = { METRONOME_MESOS_AUTHENTICATION_SECRET_FILE: "/etc/metronome/mesos-secret" };
    const principal = { METRONOME_MESOS_AUTHENTICATION_PRINCIPAL: "metronome", ...file };
    expect(ofAuthentication("0.2.4")).toEqual(principal);
    expect(ofAuthentication("0.3.1")).toEqual({ METRONOME_MESOS_AUTHENTICATION_ENABLED: "true", ...principal });
    const made = machine({ authentication });
    expect(JSON.parse(made.file("/etc/mesos-constructs/secrets.json").content)).toContainEqual({
      path: "/etc/metronome/mesos-secret",
      mode: "0400",
      owner: "metronome",
      content: [{ secret: "/metronome/secret" }],
    });
    expect(made.file("/etc/systemd/system/metronome.service.d/secrets.conf").content).toContain("Requires=secrets.service");
  });

  test("create a keystore, which instances also trust for forwarded requests", () => {
    const made = machine({ tls, httpsPort: 9443 });
    expect(sourcedByBash(environment(made))).toMatchObject({
      METRONOME_PLAY_SERVER_HTTP_PORT: "disabled",
      METRONOME_PLAY_SERVER_HTTPS_PORT: "9443",
      METRONOME_PLAY_SERVER_HTTPS_KEYSTORE_PATH: "/etc/metronome/tls/keystore.jks",
      METRONOME_PLAY_SERVER_HTTPS_KEYSTORE_TYPE: "JKS",
      TLS_TRUSTSTORE: "/etc/metronome/tls/keystore.jks",
    });
    expect(settingsOf(made.file(unit).content, "Service", "EnvironmentFile")).toContain("/etc/metronome/tls/environment");
    const keystore = made.file(unit.replace("metronome.", "metronome-keystore.")).content;
    expect(keystore).toContain("METRONOME_PLAY_SERVER_HTTPS_KEYSTORE_PASSWORD=");
    expect(keystore).toContain("chown metronome ");
  });
});

describe("rejects", () => {
  test.each([
    ["an incomplete version", { archive: archive("0.6") }, /archive.version must be a version from 0.1.9 to 0.6.70.*got "0.6"/],
    ["a version with a commit", { archive: archive("0.6.70-1bcc08c") }, /got "0.6.70-1bcc08c"/],
    ["an old version", { archive: archive("0.1.8") }, /got "0.1.8"/],
    ["an invalid checksum", { archive: { ...archive(), sha256: "abc" } }, /SHA-256.*archive of Metronome.*"abc"/],
    ["an invalid URL", { archive: { ...archive(), url: "metronome.tgz" } }, /the URL of the archive of Metronome/],
    ["both ports", { tls, httpPort: 9000 }, /httpPort cannot be combined with tls, got 9000/],
    ["a TLS port without a certificate", { httpsPort: 9443 }, /httpsPort requires tls, got 9443/],
    ["TLS for a version without support", { tls, archive: archive("0.5.1") }, /tls requires Metronome .*got "0.5.1"/],
    ["a plain-text key", { tls: { ...tls, privateKey: "-----BEGIN" } }, /tls.privateKey must be a reference/],
    ["an invalid port", { httpPort: 70_000 }, /httpPort must be a TCP port, got 70000/],
    ["an invalid path", { zkPath: "metronome" }, /\[test\/Metronome\].*got "metronome"/],
    [
      "authentication for a version without support",
      { authentication: { principal: "m", secret }, archive: archive("0.3.0") },
      /authentication requires Metronome .*got "0.3.0"/,
    ],
    ["a principal without a secret", { authentication: { principal: "m" } }, /authentication.secret is required/],
    [
      "StatsD for an old version",
      { statsd: { host: "s" }, archive: archive("0.6.11") },
      /statsd requires Metronome >=0.6.21, got "0.6.11"/,
    ],
    ["a URL as the host of StatsD", { statsd: { host: "udp://s" } }, /statsd.host must be a host name or an IPv4 address/],
    ["an invalid port of StatsD", { statsd: { host: "s", port: 0 } }, /statsd.port must be a TCP port, got 0/],
    ["an invalid prefix", { statsd: { host: "s", prefix: "a b" } }, /statsd.prefix must be .*got "a b"/],
    [
      "a fractional interval",
      { statsd: { host: "s", transmissionInterval: Duration.milliseconds(0.5) } },
      /statsd.transmissionInterval must be a whole number of milliseconds, at least 1, got 0.5/,
    ],
    ["a pattern without a message", { logback: { pattern: "%level %mdc%n" } }, /logback.pattern must be .*got "%level %mdc%n"/],
    ["a pattern with two lines", { logback: { pattern: "%message\n%n" } }, /logback.pattern must be one line/],
    ["an invalid level", { logback: { level: "info" } }, /logback.level must be a MetronomeLogLevel, got "info"/],
    ["an unknown option", { options: { cpus: 1 } }, /\[test\/Metronome\] there is no such option, got "cpus"/],
    ["the heap size in javaOpts", { javaOpts: ["-Xmx2g"] }, /javaOpts must not set the size of the heap, got "-Xmx2g"/],
    ["an unavailable Java", { java: JavaRuntime.distribution(7) }, /\[test\/Metronome\].*got 7/],
    [
      "options of machines",
      { instanceType: "m6i.large" },
      /this framework runs on the machines of the masters, got "instanceType"/,
    ],
  ])("%s", (_, props, error) => {
    expect(() => withMetronome(props)).toThrow(error);
  });
});
