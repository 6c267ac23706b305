import {
  CniNetwork,
  DefaultSetting,
  Duration,
  MachineCertificates,
  MarathonService,
  MesosAgentPool,
  MesosMasters,
  MesosPackages,
  MesosTls,
  MetronomeService,
  OperatingSystem,
  Secret,
  ZooKeeperEnsemble,
} from "../../../lib";
import { SynthesizedCluster, SynthesizedMachine } from "../../../lib/testing";
import { archive, LIBRARY } from "../../marathon/marathons";
import { archive as metronome } from "../../metronome/metronomes";
import { newNetwork, newStack, Synthesized, warnings } from "../../support/cluster";
import { sourcedByBash } from "../../support/formats/environment-file";
import { withMasters } from "../clusters";
import { authority, cluster, machines } from "./tls.fixtures";

/** The variables that bash reads from a file after Terraform has replaced its references. */
function variables(machine: SynthesizedMachine, path: string): Record<string, string> {
  const text = machine.file(path).content.replace(/\$\{[^}]*\}/g, "10.20.0.5");
  // This machine has no file with the URL.
  const sourced = sourcedByBash(text.replace("$(cat /etc/mesos/zk)", "zk"));
  return Object.fromEntries(Object.entries(sourced).filter(([name]) => name.startsWith("LIBPROCESS_SSL")));
}

const settings = (holder: string, mutual = "true") => ({
  LIBPROCESS_SSL_ENABLED: "true",
  LIBPROCESS_SSL_KEY_FILE: `/etc/mesos/tls/${holder}/key.pem`,
  LIBPROCESS_SSL_CERT_FILE: `/etc/mesos/tls/${holder}/certificate.pem`,
  LIBPROCESS_SSL_CA_FILE: `/etc/mesos/tls/${holder}/authority.pem`,
  LIBPROCESS_SSL_VERIFY_SERVER_CERT: "true",
  LIBPROCESS_SSL_REQUIRE_CLIENT_CERT: mutual,
  LIBPROCESS_SSL_SUPPORT_DOWNGRADE: "false",
  LIBPROCESS_SSL_VERIFY_IPADD: "true",
  LIBPROCESS_SSL_HOSTNAME_VALIDATION_SCHEME: "openssl",
  LIBPROCESS_SSL_CIPHERS:
    "ECDHE-ECDSA-AES128-GCM-SHA256:ECDHE-RSA-AES128-GCM-SHA256:ECDHE-ECDSA-AES256-GCM-SHA384:ECDHE-RSA-AES256-GCM-SHA384:AES128-SHA:AES256-SHA",
});

test("applies to masters, agents, executors, and frameworks", () => {
  const made = cluster();
  const { stack, masters } = made;
  const framework = { masters, nativeJavaLibrary: LIBRARY, size: 1 };
  new MarathonService(stack, "Marathon", { ...framework, packages: archive(), frameworkName: "marathon-batch" });
  new MetronomeService(stack, "Metronome", { ...framework, archive: metronome() });
  const machine = machines(made);
  expect(variables(machine("masters-1"), "/etc/default/mesos-master")).toEqual(settings("mesos-master"));
  expect(variables(machine("agents"), "/etc/default/mesos-agent")).toEqual(settings("mesos-agent"));
  const executors = machine("agents").file("/etc/mesos-agent/executor_environment_variables").content;
  expect(JSON.parse(executors)).toEqual(settings("mesos-executor"));
  expect(variables(machine("marathon"), "/etc/default/marathon-batch")).toEqual(settings("marathon-batch"));
  expect(variables(machine("metronome"), "/etc/default/metronome")).toEqual(settings("metronome"));
  expect(masters.endpoints[0]).toBe("https://masters-1.mesos.example.internal:5050");
});

test("can require certificates from servers only", () => {
  const machine = machines(cluster({ tls: MesosTls.server(MachineCertificates.fromAuthority(authority)) }));
  expect(variables(machine("masters-1"), "/etc/default/mesos-master")).toEqual(settings("mesos-master", "false"));
});

test("warns if connections without TLS are possible", () => {
  const certificates = MachineCertificates.fromAuthority(authority);
  const made = cluster({ tls: MesosTls.server(certificates, { supportDowngrade: true }) });
  const machine = machines(made);
  const downgraded = { LIBPROCESS_SSL_SUPPORT_DOWNGRADE: "true" };
  expect(variables(machine("masters-1"), "/etc/default/mesos-master")).toEqual({
    ...settings("mesos-master", "false"),
    ...downgraded,
  });
  expect(variables(machine("agents"), "/etc/default/mesos-agent")).toMatchObject(downgraded);
  const warning = expect.stringMatching(
    /^test\/Masters: tls.supportDowngrade accepts connections without TLS; remove it .* Restart all tasks first/,
  );
  expect(warnings(made.stack)).toContainEqual(warning);
  expect(warnings(cluster({ tls: MesosTls.mutual(certificates, {}) }).stack)).toEqual([]);
});

test("warns about command tasks in CNI networks", () => {
  const cniNetworks = [CniNetwork.bridge("containers", { bridge: "mesos-cni0", ipam: { subnet: "172.16.28.0/24" } })];
  const warning = expect.stringMatching(
    /^test\/Agents: with tls, agents lose command tasks in cniNetworks, .* set flags\.httpCommandExecutor/,
  );
  expect(warnings(cluster({ agents: { cniNetworks, ignoreDefaults: [DefaultSetting.ACCESS] } }).stack)).toEqual([warning]);
  // Agents that their masters drain have the new API.
  expect(warnings(cluster({ agents: { cniNetworks } }).stack)).toEqual([]);
  expect(
    warnings(
      cluster({ agents: { cniNetworks, ignoreDefaults: [DefaultSetting.ACCESS], flags: { httpCommandExecutor: true } } }).stack,
    ),
  ).toEqual([]);
  const { stack, masters } = withMasters();
  new MesosAgentPool(stack, "Agents", { masters, cniNetworks });
  expect(warnings(stack)).toEqual([]);
});

test("uses the old names of variables for old versions", () => {
  const old = { operatingSystem: OperatingSystem.UBUNTU_16_04, packages: MesosPackages.mesosphere({ version: "1.4.1" }) };
  const machine = machines(cluster({ masters: old, agents: { operatingSystem: OperatingSystem.UBUNTU_16_04 } }));
  const sslVariables = variables(machine("masters-1"), "/etc/default/mesos-master");
  expect(sslVariables).toMatchObject({ LIBPROCESS_SSL_VERIFY_CERT: "true", LIBPROCESS_SSL_REQUIRE_CERT: "true" });
  expect(Object.keys(sslVariables).filter((name) => /SERVER|CLIENT|SCHEME/.test(name))).toEqual([]);
});

test("sets old and new variables for a framework of imported masters", () => {
  const stack = newStack();
  const network = newNetwork(stack);
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { network });
  const tls = MesosTls.mutual(MachineCertificates.fromAuthority(authority));
  const masters = MesosMasters.fromMesosMastersAttributes(stack, "Masters", { zooKeeper, securityGroupId: "sg-1", tls });
  new MetronomeService(stack, "Metronome", { masters, archive: metronome(), nativeJavaLibrary: LIBRARY });
  const machine = SynthesizedCluster.fromStack(stack).machines.find(({ name }) =>
    name.startsWith("metronome"),
  ) as SynthesizedMachine;
  expect(variables(machine, "/etc/default/metronome")).toMatchObject({
    LIBPROCESS_SSL_VERIFY_CERT: "true",
    LIBPROCESS_SSL_VERIFY_SERVER_CERT: "true",
    LIBPROCESS_SSL_REQUIRE_CERT: "true",
    LIBPROCESS_SSL_REQUIRE_CLIENT_CERT: "true",
  });
});

test("replaces the default ciphers with custom ones", () => {
  const libprocess = { sslCiphers: "ECDHE-RSA-AES256-GCM-SHA384" };
  const machine = machines(cluster({ masters: { libprocess }, agents: { libprocess } }));
  for (const [name, service] of [
    ["masters-1", "mesos-master"],
    ["agents", "mesos-agent"],
  ] as const) {
    expect(variables(machine(name), `/etc/default/${service}`)).toEqual({
      ...settings(service),
      LIBPROCESS_SSL_CIPHERS: libprocess.sslCiphers,
    });
  }
});

test("keeps Mesos' ciphers before 1.4.0, which does not support elliptic curves", () => {
  const old = { operatingSystem: OperatingSystem.UBUNTU_16_04, packages: MesosPackages.mesosphere({ version: "1.3.2" }) };
  const machine = machines(cluster({ masters: old, agents: { operatingSystem: OperatingSystem.UBUNTU_16_04 } }));
  expect(variables(machine("masters-1"), "/etc/default/mesos-master")).not.toHaveProperty("LIBPROCESS_SSL_CIPHERS");
});

test("keeps custom variables for executors", () => {
  const flags = { executorEnvironmentVariables: { PATH: "/usr/bin", LIBPROCESS_SSL_VERIFICATION_DEPTH: "2" } };
  const text = machines(cluster({ agents: { flags } }))("agents").file("/etc/mesos-agent/executor_environment_variables").content;
  expect(JSON.parse(text)).toEqual({ ...settings("mesos-executor"), ...flags.executorEnvironmentVariables });
});

test.each<[string, () => unknown, RegExp]>([
  [
    "a libprocess setting for the same option",
    () => cluster({ masters: { libprocess: { sslSupportDowngrade: true } } }),
    /libprocess.sslSupportDowngrade.*tls/,
  ],
  [
    "a private key in plain text",
    () => MachineCertificates.fromAuthority({ ...authority, privateKey: "-----BEGIN" as unknown as Secret }),
    /^\[MachineCertificates.fromAuthority\(\)\] authority.privateKey must be a reference to a secret(?!.*BEGIN)/,
  ],
  [
    "a validity of 36 hours",
    () => MachineCertificates.fromAuthority({ ...authority, validity: Duration.hours(36) }),
    /^\[MachineCertificates\] validity must be at least one day, in whole days, got 36hrs; use a value such as Duration.days/,
  ],
  [
    "a prefix without a slash",
    () => MachineCertificates.fromParameters("mesos"),
    /^\[MachineCertificates\] prefix must be 1 to 12 levels, .* got "mesos"; use a value such as \/mesos\/tls/,
  ],
  ["a prefix that AWS reserves", () => MachineCertificates.fromParameters("/aws/x"), /\[Secret\] .*aws/],
])("rejects %s", (_, attempt, message) => {
  expect(attempt).toThrow(message);
});

test("gives each machine access to its own certificates only", () => {
  const made = cluster({ tls: MesosTls.mutual(MachineCertificates.fromParameters("/mesos/tls")) });
  const machine = machines(made);
  const files = (name: string) =>
    (JSON.parse(machine(name).file("/etc/mesos-constructs/secrets.json").content) as Array<Record<string, unknown>>).map(
      ({ path, mode, owner, content }) => [path, mode, owner, (content as Array<{ secret: string }>)[0].secret],
    );
  const [fqdn, each] = ["masters-1.mesos.example.internal", "${each.key}.mesos.example.internal"];
  expect(files("masters-1")).toEqual([
    ["/etc/mesos/tls/mesos-master/authority.pem", "0444", "root", "/mesos/tls/authority"],
    ["/etc/mesos/tls/mesos-master/certificate.pem", "0444", "root", `/mesos/tls/${fqdn}/mesos-master/certificate`],
    ["/etc/mesos/tls/mesos-master/key.pem", "0400", "root", `/mesos/tls/${fqdn}/mesos-master/private-key`],
  ]);
  expect(files("agents")).toContainEqual([
    "/etc/mesos/tls/mesos-executor/key.pem",
    "0444",
    "root",
    `/mesos/tls/${each}/mesos-executor/private-key`,
  ]);
  const policy = (path: string) => String(Synthesized.of(made.stack).resource("aws_iam_role_policy", path).policy);
  expect(policy("Masters/Nodes/secrets")).not.toContain("*.mesos");
  expect(policy("Masters/Nodes/secrets")).toContain(`parameter/mesos/tls/${fqdn}/mesos-master/private-key`);
  expect(policy("Agents/Nodes/secrets")).toContain(
    "parameter/mesos/tls/agents-????.mesos.example.internal/mesos-executor/private-key",
  );
});
