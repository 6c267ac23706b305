import { Duration, MarathonServiceProps, MetricsDatadogProtocol, OperatingSystem, Secret, Size } from "../../lib";
import { FrameworkCluster } from "../../lib/frameworks/framework-model";
import { checkMarathonSettings, resolveMarathon } from "../../lib/marathon/marathon-model";
import { marathonRole } from "../../lib/marathon/marathon-role";
import { CLUSTER, SOFTWARE, TLS, ZK_CREDENTIALS } from "../frameworks/frameworks";
import { casesOf, contentOf, kept, NO_SECRET, SECRET, testValues } from "../support/inputs/edge-cases";
import { MACHINE } from "../support/stacks/one-machine";
import { archive, machine as synthesizedMachine, mesosphere } from "./marathons";

const PATH = "Stack/Marathon";
const OLD = { packages: archive("1.4.13") };
const host = "metrics";

const marathon = (props: Partial<MarathonServiceProps>, cluster: Partial<FrameworkCluster> = {}) =>
  resolveMarathon(PATH, { packages: archive(), ...props }, { ...CLUSTER, ...cluster });
const options = (...args: Parameters<typeof marathon>) =>
  Object.fromEntries(marathon(...args).options.map(({ name, value }) => [name, value]));
const { accepts, rejects } = casesOf(marathon);

function machine(...args: Parameters<typeof marathon>) {
  const installed = {
    directory: "/opt/marathon",
    program: "/opt/marathon/bin/marathon",
    repositories: [],
    packages: [],
    downloads: [],
  };
  return marathonRole(PATH, { ...SOFTWARE, marathon: installed }, marathon(...args)).configure(MACHINE);
}

describe.each([
  ["1.7.50", "1.5.0", "1.4.3"],
  ["1.4.0", "1.1.0", "1.0.4"],
  ["1.3.0", "1.0.0", "0.28.2"],
])("Marathon %s", (version, oldest, tooOld) => {
  testValues("the version of Mesos", (mesosVersion) => marathon({ packages: archive(version) }, { mesosVersion }), {
    valid: [oldest],
    invalid: [tooOld],
  });
});

testValues("frameworkName", (frameworkName) => marathon({ frameworkName }), {
  valid: ["a", "A.b_c-1"],
  invalid: ["1a", "a b", "a".repeat(64)],
});
testValues("statsd.host", (name) => marathon({ statsd: { host: name } }), {
  valid: ["a", "10.0.0.1", "a-b.example"],
  invalid: ["a:8125", "-a", "a."],
});
testValues("the user", (user) => marathon({ httpCredentials: { user, password: SECRET } }), {
  valid: ["ops@example.com"],
  invalid: ["a:b", "a b", ""],
});
testValues("the password", (text) => marathon({ httpCredentials: { user: "ops", password: Secret.unsafePlainText(text) } }), {
  valid: ["ab:"],
  invalid: ["a:b"],
});
testValues("graphite.interval", (seconds) => marathon({ ...OLD, graphite: { host, interval: Duration.seconds(seconds) } }), {
  valid: [1],
  invalid: [0, 1.5],
});

describe.each(["JAVA_HOME", "LIBPROCESS_PORT", "SASL_PATH"])("the variable %s", (name) => {
  testValues("the whole name", (each) => marathon({ environment: { [each]: "a" } }), {
    valid: [`MY_${name}`, `${name}_2`],
    invalid: [name],
  });
});

rejects("disableHttp without TLS", { options: { disableHttp: true } });
rejects("a nested role on an old Mesos", { ...OLD, options: { mesosRole: "a/b" } }, { mesosVersion: "1.1.0" });
rejects("a tiny heap", { heapSize: Size.mebibytes(1) });
rejects("a privileged httpPort", { httpPort: 80 });
rejects("a privileged httpsPort", { tls: TLS, httpsPort: 443 });
rejects("a privileged libprocessPort", { libprocessPort: 80 });
rejects("a certificate that is no Secret", { tls: { ...TLS, certificate: NO_SECRET } });
rejects("a key that is no Secret", { tls: { ...TLS, privateKey: NO_SECRET } });
rejects("a credential without a Secret", { authentication: { principal: "marathon", secret: NO_SECRET } });
rejects("a password that is no Secret", { httpCredentials: { user: "ops", password: NO_SECRET } });
rejects("a password of ZooKeeper that Marathon would show", { ...OLD, ...ZK_CREDENTIALS });
rejects("a key of Datadog on an old Marathon", { ...OLD, metricsDatadogApiKey: SECRET });
rejects("Sentry on an old Marathon", { packages: archive("1.3.0"), sentry: SECRET });
rejects("Datadog's API without a key", { options: { metricsDatadogProtocol: MetricsDatadogProtocol.API } });
rejects("tags without Sentry", { options: { sentryTags: "team:shop" } });
rejects("Graphite on a new Marathon", { graphite: { host } });
rejects("a wrong host of Graphite", { ...OLD, graphite: { host: "a b" } });
rejects("a wrong port of Graphite", { ...OLD, graphite: { host, port: 0 } });
rejects("a wrong host of Logstash", { logstash: { host: "a b", port: 5000 } });
rejects("a wrong port of Logstash", { logstash: { host, port: 0 } });
rejects("StatsD on an old Marathon", { ...OLD, statsd: { host } });
rejects("a wrong port of StatsD", { statsd: { host, port: 0 } });
rejects("an empty interval of StatsD", { statsd: { host, transmissionInterval: Duration.seconds(0) } });
rejects("an interval of StatsD on an old Marathon", {
  packages: archive("1.6.322"),
  statsd: { host, transmissionInterval: Duration.seconds(1) },
});
casesOf(checkMarathonSettings).rejects("several mistakes at once", PATH, {
  options: { zkTimeout: 1 as never },
  extraFlags: { http_port: "1" },
  limits: { nofile: -1 },
});

accepts(
  "what an adopted Marathon already does",
  { ...OLD, ...ZK_CREDENTIALS, httpPort: 80 },
  { kept: kept({ user: "root" }), mesosVersion: "1.0.0" },
);

test("the keys of Datadog and Sentry are secret variables", () => {
  expect(marathon({ metricsDatadogApiKey: SECRET, sentry: SECRET }).secretVariables).toEqual([
    { name: "MARATHON_METRICS_DATADOG_API_KEY", secret: SECRET },
    { name: "MARATHON_SENTRY", secret: SECRET },
  ]);
});

test("the URL of Graphite has only the parameters that are set", () => {
  const graphite = { host, prefix: "a b", interval: Duration.minutes(1) };

  expect(options({ ...OLD, graphite }).reporter_graphite).toBe("tcp://metrics:2003?prefix=a%20b&interval=60");
  expect(options({ ...OLD, graphite: { host } }).reporter_graphite).toBe("tcp://metrics:2003");
});

test("StatsD gets the options that the version has", () => {
  const statsd = { host, transmissionInterval: Duration.seconds(5) };

  expect(options({ packages: archive("1.6.322"), statsd: { host } }).reporter_graphite).toBe("udp://metrics:8125");
  expect(marathon({ statsd }).options.slice(-4)).toEqual([
    { name: "metrics_statsd" },
    { name: "metrics_statsd_host", value: host },
    { name: "metrics_statsd_port", value: "8125" },
    { name: "metrics_statsd_transmission_interval_ms", value: "5000" },
  ]);
});

test("a Marathon with a different name masks the service of its package, if it has one", () => {
  const { services } = synthesizedMachine(
    { frameworkName: "batch", packages: mesosphere("1.6.322") },
    OperatingSystem.UBUNTU_16_04,
  );

  expect(services).toMatchObject({ "marathon-batch": "started", marathon: "masked" });
  expect(machine({ frameworkName: "batch" }).services).toEqual([{ name: "marathon-batch", state: "started" }]);
});

test("is healthy once it knows a leader", () => {
  expect(machine({}).health).toEqual([{ kind: "http", service: "marathon", url: "http://10.20.0.5:8080", path: "/v2/leader" }]);
});

test("claims its ports and its heap under the name of the framework", () => {
  const { ports, heaps } = machine({ frameworkName: "batch", tls: TLS });

  expect(heaps).toEqual([{ what: "Marathon batch", size: Size.mebibytes(512) }]);
  expect(ports).toEqual([
    { port: 8080, what: "Marathon batch HTTP" },
    { port: 8443, what: "Marathon batch HTTPS" },
    { port: 9090, what: "Marathon batch libprocess" },
  ]);
});

describe("an adopted Marathon", () => {
  test("keeps its user, its switches, and its default times", () => {
    const fragment = machine({}, { kept: kept({ user: "mesos", flags: { disable_ha: "" } }) });

    expect(fragment.users ?? []).toEqual([]);
    expect(contentOf(fragment, "/etc/default/marathon")).toContain("MARATHON_DISABLE_HA=");
    expect(contentOf(fragment, "/etc/default/marathon")).not.toMatch(/LAUNCH_QUEUE|RECONCILIATION/);
  });

  test("gets its own URLs of ZooKeeper in place of the library's", () => {
    const cluster = {
      masters: { ...CLUSTER.masters, ...ZK_CREDENTIALS },
      kept: kept({ secretFlags: { master: SECRET, zk: SECRET } }),
    };
    const line = (name: string) => [`${name}="`, { secret: SECRET._reference, escape: "environment" }, '"\n'];

    expect(machine(ZK_CREDENTIALS, cluster).secretFiles).toMatchObject([
      { path: "/etc/default/marathon.adopted-secrets", content: [...line("MARATHON_MASTER"), ...line("MARATHON_ZK")] },
    ]);
  });
});
