import { MetronomeServiceProps } from "../../lib";
import { ref, Token } from "../../lib/core/terraform";
import { FrameworkCluster } from "../../lib/frameworks/framework-model";
import { resolveMetronome } from "../../lib/metronome/metronome-model";
import { metronomeRole } from "../../lib/metronome/metronome-role";
import { CLUSTER, SOFTWARE, TLS, ZK_CREDENTIALS } from "../frameworks/frameworks";
import { casesOf, contentOf, kept, SECRET, testValues } from "../support/inputs/edge-cases";
import { MACHINE } from "../support/stacks/one-machine";
import { archive } from "./metronomes";

const PATH = "Stack/Metronome";
const authentication = { principal: "metronome", secret: SECRET };
const host = "metrics";

const metronome = (props: Partial<MetronomeServiceProps>, cluster: Partial<FrameworkCluster> = {}) =>
  resolveMetronome(PATH, props, { ...CLUSTER, ...cluster });
const onVersion = (props: Partial<MetronomeServiceProps>) => (version: string) =>
  metronome({ ...props, archive: archive(version) });
const { rejects } = casesOf(metronome);

function machine(...args: Parameters<typeof metronome>) {
  const software = { ...SOFTWARE, metronome: { repositories: [], packages: [], downloads: [] } };
  return metronomeRole(PATH, software, metronome(...args)).configure(MACHINE);
}

testValues("the version", onVersion({}), {
  valid: ["0.1.9", "0.6.70"],
  invalid: ["0.1.8", "0.7.0", "v0.6.70", Token.asString(ref("var.version"))],
});
testValues("the version for TLS", onVersion({ tls: TLS }), { valid: ["0.5.0", "0.5.2"], invalid: ["0.5.1"] });
testValues("the version for a credential", onVersion({ authentication }), { valid: ["0.2.4", "0.3.1"], invalid: ["0.3.0"] });
testValues("the version for StatsD", onVersion({ statsd: { host } }), { valid: ["0.6.21"], invalid: ["0.6.20"] });
testValues("statsd.prefix", (prefix) => metronome({ statsd: { host, prefix } }), {
  valid: ["a", "a.b-c_1"],
  invalid: ["1a", "a b"],
});
testValues("logback.pattern", (pattern) => metronome({ logback: { pattern } }), {
  valid: ["%m", "%level %msg%n", "%-30.50message", "🕒 %m"],
  invalid: ["%level", "%marker", "%m\n", "\n%m"],
});

rejects("an unknown level", { logback: { level: "LOUD" as never } });
rejects("a wrong checksum", { archive: { ...archive(), sha256: "abc" } });
rejects("httpsPort without TLS", { httpsPort: 9443 });
rejects("httpPort with TLS", { tls: TLS, httpPort: 9000 });
rejects("a privileged httpPort", { httpPort: 80 });
rejects("a privileged httpsPort", { tls: TLS, httpsPort: 443 });
rejects("a wrong host of StatsD", { statsd: { host: "a b" } });
rejects("a wrong port of StatsD", { statsd: { host, port: 0 } });

test("an adopted Metronome keeps its user and its own URLs of ZooKeeper", () => {
  const secretEnvironment = { METRONOME_MESOS_MASTER_URL: SECRET, METRONOME_ZK_URL: SECRET };
  const cluster = { masters: { ...CLUSTER.masters, ...ZK_CREDENTIALS }, kept: kept({ user: "mesos", secretEnvironment }) };

  const { users = [], units, secretFiles } = machine(ZK_CREDENTIALS, cluster);

  expect(users).toEqual([]);
  expect(units).toContainEqual({ name: "metronome.service", content: expect.stringContaining("\nUser=mesos\n") });
  expect(secretFiles).toMatchObject([{ path: "/etc/default/metronome.adopted-secrets" }]);
});

test("with TLS and credentials, the file of variables has only the paths of secrets", () => {
  const fragment = machine({ ...ZK_CREDENTIALS, tls: TLS, authentication });

  expect(contentOf(fragment, "/etc/default/metronome")).toMatchSnapshot();
  expect(fragment.health).toMatchObject([{ url: `https://${MACHINE.fqdn}:9942`, path: "/v1/jobs" }]);
});
