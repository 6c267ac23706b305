import { siteOf } from "../../cli/commands/ui/sites";
import { secretsOf } from "../../cli/secrets/generated";
import { JenkinsPackages, JenkinsPlugins, JenkinsTls, NativeJavaLibrary, OperatingSystem } from "../../lib";
import { Synthesized, warnings } from "../support/cluster";
import { machineOf, OWN_TLS, plugin, SHA256, withClosedJenkins, withJenkins, withOldJenkins } from "./jenkinses";
import { fragment, model } from "./models";

const tls = JenkinsTls.fromCluster();

test("warns about plain HTTP only in a hardened cluster", () => {
  const warned = [withClosedJenkins(), withClosedJenkins({ tls }), withJenkins()].map(({ stack }) =>
    warnings(stack).some((text) => text.includes("set tls to JenkinsTls.fromCluster()")),
  );
  expect(warned).toEqual([true, false, false]);
});

test.each([
  ["2.426.3", "2.0", "upgrade to Jenkins 2.440.1 or later, and then set tls"],
  ["2.440.1", "1.0.0", "upgrade to the mesos plugin 2.0, and then set tls"],
  ["2.190.3", "1.0.0", "upgrade to Jenkins 2.440.1 or later with the mesos plugin 2.0, and then set tls"],
  ["2.440.1", "2.0", "is closed; set tls"],
])("for Jenkins %s with the plugin %s, the warning names the upgrade that tls needs", (version, mesos, advice) => {
  const { stack } = withClosedJenkins({
    packages: JenkinsPackages.stable({ version }),
    plugins: ["mesos", "configuration-as-code", "credentials", "metrics"].map((name) => plugin(name, mesos)),
    ...(mesos !== "2.0" && {
      nativeJavaLibrary: NativeJavaLibrary.archive({ url: "https://example.com/a.tgz", sha256: SHA256 }),
    }),
  });
  expect(warnings(stack)).toContainEqual(expect.stringContaining(advice));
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
  const [before, after] = [withClosedJenkins(), cluster].map(({ stack }) => [...secretsOf(Synthesized.of(stack).json).keys()]);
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
  [{ tls }, "requires masters with `security` or `tls`"],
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
