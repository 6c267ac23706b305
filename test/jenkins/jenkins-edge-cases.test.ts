import { JenkinsMesosProps, OperatingSystem, Size } from "../../lib";
import { resolveJenkins } from "../../lib/jenkins/jenkins-model";
import { casesOf, NO_SECRET, testValues } from "../support/inputs/edge-cases";
import { LEAST } from "./jenkinses";
import { fragment, model, PATH, pluginsFor } from "./models";

const CONTEXT = {
  jenkinsVersion: "2.580.2",
  fqdn: "jenkins-1",
  masters: { zkUrl: "zk://zk-1:2181/mesos" },
  agentJavaVersion: 21,
};

const jenkins = (props: Partial<JenkinsMesosProps>, mesosVersion?: string) =>
  resolveJenkins(PATH, { ...LEAST, ...props }, { ...CONTEXT, mesosVersion });
const { rejects } = casesOf(jenkins);

testValues("agentUser", (agentUser) => jenkins({ agentUser }), { valid: ["_", "a-b_1"], invalid: ["1a", "aB", "a".repeat(33)] });
testValues("role", (role) => jenkins({ role }), { valid: ["*", "a", ".ci", "a.b-c"], invalid: ["a/b", ".", "..", "-a"] });
testValues("the version of Mesos", (version) => jenkins({}, version), { valid: ["1.9.0"], invalid: ["1.8.1"] });

rejects("libprocessPort with plugin 2.0", { libprocessPort: 9000 });
rejects("a privileged httpPort", { httpPort: 80 });
rejects("a privileged slaveAgentPort", { slaveAgentPort: 80 });
rejects("a privileged libprocessPort", { libprocessPort: 80 });
rejects("a password that is no Secret", { administrator: { password: NO_SECRET } });
rejects("a variable that the library sets", { environment: { JENKINS_HOME: "/srv" } });

test("claims its heap, its ports, and the port with which its plugin reaches Mesos", () => {
  const { ports, heaps } = fragment(OperatingSystem.UBUNTU_24_04, model());
  const old = fragment(OperatingSystem.UBUNTU_16_04, model({ plugins: pluginsFor("0.14.0") }, "2.60.3", 8));

  expect(heaps).toEqual([{ what: "Jenkins", size: Size.gibibytes(1) }]);
  expect(ports).toEqual([
    { port: 8080, what: "Jenkins" },
    { port: 50_000, what: "Jenkins' inbound agents" },
    { port: expect.any(Number), what: "Jenkins' relay to the leading master", fixed: true },
  ]);
  expect(old.ports).toContainEqual({ port: 9092, what: "Jenkins' libprocess" });
});
