import { siteOf } from "../../cli/commands/ui/sites";
import { secretsOf } from "../../cli/secrets/generated";
import {
  JenkinsPackages,
  JenkinsPlugins,
  JenkinsTls,
  MachineCertificates,
  MesosTls,
  NativeJavaLibrary,
  OperatingSystem,
} from "../../lib";
import { Synthesized } from "../support/cluster";
import { machineOf, OWN_TLS, plugin, SHA256, withClosedJenkins, withJenkins, withOldJenkins } from "./jenkinses";
import { fragment, model } from "./models";

const tls = JenkinsTls.fromCluster();
const PLAIN = { tls: JenkinsTls.none() };

test("has TLS whenever the masters have it, unless it opts out", () => {
  const clusters = [
    withClosedJenkins(),
    withJenkins({}, { tls: MesosTls.mutual(MachineCertificates.fromParameters("/tls")) }),
    withClosedJenkins(PLAIN),
    withJenkins(),
  ];
  expect(clusters.map(({ jenkins }) => new URL(jenkins.url).protocol)).toEqual(["https:", "https:", "http:", "http:"]);
  expect(clusters.map((cluster) => machineOf(cluster).text.includes("--httpsPort"))).toEqual([true, true, false, false]);
});

test.each([
  ["2.426.3", "2.0"],
  ["2.440.1", "1.0.0"],
])("Jenkins %s with the plugin %s is too old for the masters' TLS, and must opt out", (version, mesos) => {
  const props = {
    packages: JenkinsPackages.stable({ version }),
    plugins: ["mesos", "configuration-as-code", "credentials", "metrics"].map((name) => plugin(name, mesos)),
    ...(mesos !== "2.0" && {
      nativeJavaLibrary: NativeJavaLibrary.archive({ url: "https://example.com/a.tgz", sha256: SHA256 }),
    }),
  };
  expect(() => withClosedJenkins(props)).toThrow(/tls requires Jenkins 2\.440\.1 or later.*tls: JenkinsTls\.none\(\)/);
  expect(withClosedJenkins({ ...props, ...PLAIN }).jenkins.url).toMatch(/^http:/);
});

test("serves only HTTPS with the cluster's certificate, which needs no new secret", () => {
  const cluster = withClosedJenkins({ tls });
  const machine = machineOf(cluster);
  const url = "https://jenkins-1.mesos.example.internal:8080/";
  expect(cluster.jenkins.url).toBe(url);
  expect(machine.text).toContain('"JENKINS_PORT=-1"');
  expect(machine.text).toContain('"JENKINS_OPTS=--httpsPort=8080 --httpsKeyStore=/run/jenkins-tls/keystore.p12 ');
  expect(machine.text).toContain("-in /etc/mesos/tls/jenkins/certificate.pem -inkey /etc/mesos/tls/jenkins/key.pem");
  expect(machine.file("/etc/jenkins/jenkins.yaml").content).toContain(`jenkinsURL: ${url}\n`);
  const [before, after] = [withClosedJenkins(PLAIN), cluster].map(({ stack }) => [
    ...secretsOf(Synthesized.of(stack).json).keys(),
  ]);
  expect(after).toContain("/c/tls/jenkins-1.mesos.example.internal/jenkins/certificate");
  expect(after).toEqual(before);
});

test("the health check uses HTTPS, and the command ui trusts Jenkins' own certificate", async () => {
  const { health: checks } = fragment(OperatingSystem.UBUNTU_24_04, model({ tls: OWN_TLS }));
  const send = jest.fn().mockResolvedValue({ status: 200 });
  const site = siteOf("jenkins", { nodes: [{ machines: [{ checks }] }] } as never, { on: () => ({ send }) } as never);
  await site.send("/login", { method: "GET", headers: {} });
  expect(send.mock.calls[0][0]).toMatchObject({
    url: expect.stringMatching(/^https:.*:8080\/login$/),
    client: { tls: { trusted: "/etc/jenkins/tls/certificate.pem" } },
  });
});

test.each([
  [{ tls }, "requires masters that are hardened or have `tls`"],
  [{ tls: OWN_TLS, extraFlags: { httpsPort: "8443" } }, "because `tls` sets up HTTPS"],
  [{ tls: OWN_TLS, environment: { JENKINS_HTTPS_PORT: "8443" } }, "because `tls` sets up HTTPS"],
  [{ tls: OWN_TLS, agentTemplates: [{ label: "a", jnlpArgs: ["-noCertificateCheck"] }] }, "must not turn off the check"],
  [{ tls: OWN_TLS, packages: JenkinsPackages.stable({ version: "2.426.3" }), plugins: JenkinsPlugins.MESOS_2_0 }, "2.440.1"],
  [{ tls: true }, "JenkinsTls.from"],
])("rejects case %#", (props, message) => {
  expect(() => withJenkins(props)).toThrow(message);
});

test("rejects an old plugin", () => {
  expect(() => withOldJenkins("0.14.0", { tls: OWN_TLS })).toThrow("with the mesos plugin 2.0");
});

test("without tls, options can still set up HTTPS", () => {
  expect(machineOf(withJenkins({ extraFlags: { httpsPort: "8443" } })).text).toContain("--httpsPort=8443");
});
