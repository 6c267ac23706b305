import { Duration, JenkinsAgentNetworking, JenkinsAgentTemplate, Size } from "../../lib";
import { agentTimeout, resolveTemplates } from "../../lib/jenkins/agents/agent-template-model";
import { casesOf, testValues } from "../support/inputs/edge-cases";

const OLD = "1.0.0";
const DOCKER = { dockerImage: "maven" };
const OLD_COLLECTOR = { jvmArgs: ["-XX:+UseConcMarkSweepGC"] };

const templates = (all: JenkinsAgentTemplate[], version = "2.0", java = 21) =>
  resolveTemplates("Stack/Jenkins", { version, isHttp: version === "2.0" }, java, all);
const template = (props: Partial<JenkinsAgentTemplate>, version?: string, java?: number) =>
  templates([{ label: "mesos", ...props }], version, java)[0];
const { accepts, rejects } = casesOf(template);

testValues("label", (label) => template({ label }), {
  valid: ["a", "Maven-21", "a".repeat(63)],
  invalid: ["-a", "a-", "a".repeat(64), undefined],
});
testValues("the label of a container", (length) => template({ ...DOCKER, label: "a".repeat(length) }), {
  valid: [12],
  invalid: [13],
});
testValues("the names of attributes", (name) => template({ attributes: { [name]: "ssd" } }), {
  valid: ["a.b/c-d"],
  invalid: ["a:b"],
});
testValues("numbers in attributes", (rack) => template({ attributes: { rack } }), {
  valid: ["r1", "1a", "1.2.3", "0xg", "1e", "info"],
  invalid: ["1", "-12.50", "1.", ".25", "1e10", "1E-3", "0x1f", "inf", "Infinity", "NaN"],
});
testValues("hostPath", (hostPath) => template({ ...DOCKER, volumes: [{ containerPath: "/cache", hostPath }] }), {
  valid: ["/", "/var/cache"],
  invalid: ["var/cache", "/a b", "/$HOME"],
});
testValues("additionalUris", (value) => template({ additionalUris: [{ value }] }), {
  valid: ["/opt/a", "file:/opt/a", "s3a://bucket/a"],
  invalid: ["opt/a", "https://example.com/a b"],
});
testValues("dockerImage", (dockerImage) => template({ dockerImage }), {
  valid: ["a", "hub:5000/a@sha256:1"],
  invalid: ["-a", "a b"],
});
testValues("cpus", (cpus) => template({ cpus }), { valid: [0.01, 1024], invalid: [0.001, 1025] });
testValues("mem", (amount) => template({ mem: Size.mebibytes(amount) }), { valid: [1], invalid: [0, 1.5] });
testValues("minExecutors", (minExecutors) => template({ minExecutors }), { valid: [1], invalid: [0, 1.5] });
testValues("maxExecutors", (maxExecutors) => template({ minExecutors: 2, maxExecutors }), { valid: [2], invalid: [1] });
testValues("jvmArgs", (option) => template({ jvmArgs: [option] }, OLD), { valid: ["-Da=b"], invalid: ["-Xmx1g"] });
testValues("privileged", (privileged) => template({ ...DOCKER, privileged }), {
  valid: [true, false],
  invalid: ["yes" as never],
});
testValues("idleTermination", (idleTermination) => template({ idleTermination }), {
  valid: [Duration.seconds(120)],
  invalid: [Duration.seconds(90), 3 as never],
});
testValues("the Java of a removed collector", (java) => template(OLD_COLLECTOR, OLD, java), { valid: [13], invalid: [14] });

describe.each<[string[], number]>([
  [[], 16],
  [["-Xms33554432"], 32],
  [["-Xms32769k"], 33],
  [["-Xms1g", "-Xms64m"], 64],
  [["-Xms2G"], 2048],
  [["-Xms1t"], 1024 ** 2],
])("with the options %j", (jvmArgs, least) => {
  testValues("mem", (amount) => template({ jvmArgs, mem: Size.mebibytes(amount) }, OLD), {
    valid: [least],
    invalid: [least - 1],
  });
});

rejects("attributes with an old plugin", { attributes: { disk: "ssd" } }, "0.15.0");
rejects("an option that plugin 2.0 lacks", { executorCpus: 1 });
rejects("an attribute with a separator", { attributes: { disk: "a,b" } });
rejects("a relative containerPath", { ...DOCKER, volumes: [{ containerPath: "cache", hostPath: "/cache" }] });
rejects("networking without an image", { networking: JenkinsAgentNetworking.HOST });
rejects("volumes without an image", { volumes: [] });
rejects("forcePullImage without an image", { forcePullImage: true });
rejects("privileged without an image", { privileged: true });

accepts("a long label in the host's network", { ...DOCKER, label: "a".repeat(63), networking: JenkinsAgentNetworking.HOST });
accepts(
  "a long label and any collector in a container of an old plugin",
  { ...DOCKER, ...OLD_COLLECTOR, label: "a".repeat(63) },
  OLD,
);

casesOf(templates).rejects("an empty list", []);
casesOf(templates).rejects("a repeated label", [{ label: "a" }, { label: "a" }]);

test("the template with the longest idle time sets the timeout, if that exceeds the plugin's default", () => {
  const timeout = (...minutes: number[]) =>
    agentTimeout(minutes.map((each) => template({ idleTermination: Duration.minutes(each) })));

  expect(timeout(1, 5)).toEqual([]);
  expect(timeout(1, 6)).toEqual(["-Dusi.jenkins.agent-timeout=6m"]);
});
