import { JenkinsPipeline, JenkinsPlugins, MesosAgentPool, OperatingSystem, Port } from "../../lib";
import { pipelinesScript } from "../../lib/jenkins/jobs/pipeline-files";
import { missingGroovy } from "../fakes/jenkins/run-scripts";
import { Synthesized, warnings } from "../support/cluster";
import { describeUnless } from "../support/describe-unless";
import { readXml, XmlNode } from "../support/formats/py-xml";
import { savedDirectory } from "../support/inputs/user-files";
import { output } from "../support/tools";
import { plugin, withJenkins } from "./jenkinses";
import { fileOf, fragment, model } from "./models";

const SHOP = { name: "shop", repositoryUrl: "https://git.example.com/shop.git" };
const plugins = [
  ...JenkinsPlugins.MESOS_2_0,
  ...["git", "workflow-cps", "workflow-durable-task-step", "workflow-job", "workflow-multibranch"].map((name) =>
    plugin(name, "1"),
  ),
];
const propsOf = (pipeline: Partial<JenkinsPipeline> = {}) => ({ plugins, pipelines: [{ ...SHOP, ...pipeline }] });
const file = (name: string, pipeline?: Partial<JenkinsPipeline>) =>
  fileOf(fragment(OperatingSystem.UBUNTU_24_04, model(propsOf(pipeline))), `/etc/jenkins/${name}`);

function withPool(props: object) {
  const { stack, masters, jenkins } = withJenkins(props);
  return { stack, jenkins, pool: new MesosAgentPool(stack, "Agents", { masters }) };
}

const leaves = ({ name, text, children }: XmlNode): string[] =>
  children.length === 0 ? [`${name}=${text}`] : children.flatMap(leaves);

test("the job has the repository, the branch, and the Jenkinsfile as text", () => {
  const custom = { branch: "fix/<a>&ü", scriptPath: ".ci/a 'b'", credentialsId: "key" };
  expect(readXml([file("jobs/shop.xml"), file("jobs/shop.xml", custom)]).map((job) => leaves(job).join(" "))).toEqual([
    `configVersion=2 url=${SHOP.repositoryUrl} name=refs/heads/main scriptPath=Jenkinsfile lightweight=true`,
    `configVersion=2 url=${SHOP.repositoryUrl} credentialsId=key name=refs/heads/fix/<a>&ü scriptPath=.ci/a 'b' lightweight=true`,
  ]);
  expect(file("jobs.groovy")).toContain(pipelinesScript("/etc/jenkins/jobs", [SHOP]));
});

test.each([true, false])("the controller and the agents get git if there are pipelines: %s", (hasPipelines) => {
  const { jenkins, pool } = withPool(hasPipelines ? propsOf() : {});
  for (const nodes of [jenkins.nodes, pool._nodes]) {
    expect(nodes?._machines.software.distributionPackages.includes("git")).toBe(hasPipelines);
  }
});

test.each([
  [SHOP.repositoryUrl, undefined],
  ["git@git.example.com:shop.git", "port 22, but no outbound rule of test/Agents allows"],
  ["ssh://git@git.example.com:7999/shop.git", "port 7999, but no outbound rule of test/Jenkins or test/Agents allows"],
])("warns about the components that cannot reach %s", (repositoryUrl, expected) => {
  const { stack, jenkins } = withPool(propsOf({ repositoryUrl }));
  jenkins.connections.allowToCidr("10.30.0.7/32", Port.tcp(22), "Git");
  Synthesized.of(stack);
  expect(warnings(stack)).toEqual(expected === undefined ? [] : [expect.stringContaining(expected)]);
});

test.each([
  "https://hidden@example.com/a",
  "https://me:a/hidden@example.com/a",
  "ssh://me:hidden@example.com/a",
  "https://example.com/a?token=hidden",
])("rejects %s, and does not repeat it", (repositoryUrl) => {
  expect(() => model(propsOf({ repositoryUrl }))).toThrow(/^(?!.*hidden).*must not contain credentials/);
});

test.each([
  ["name", "it's"],
  ["repositoryUrl", "/srv/shop.git"],
  ["repositoryUrl", "https://example.com/$JOB_NAME"],
  ["branch", "*/main"],
  ["branch", "refs/tags/1"],
  ["branch", "origin/main"],
  ["scriptPath", "../Jenkinsfile"],
  ["scriptPath", "/Jenkinsfile"],
  ["credentialsId", ""],
])("rejects the %s %j", (property, value) => {
  expect(() => model(propsOf({ [property]: value }))).toThrow(`pipelines[0].${property} must be`);
});

test.each([
  [
    'not installed: git, workflow-cps, workflow-durable-task-step, workflow-job, workflow-multibranch; add them, or "git" and "workflow-aggregator"',
    { pipelines: [SHOP] },
  ],
  ["jobs and pipelines must be unique", { ...propsOf(), jobs: [{ name: "Shop", label: "mesos", command: "make" }] }],
  ["whose protocol supports authentication", propsOf({ repositoryUrl: "git://example.com/a", credentialsId: "key" })],
])("rejects: %s", (message, props) => {
  expect(() => model(props)).toThrow(message);
});

describeUnless(missingGroovy, "a start of Jenkins", () => {
  test("saves the new definition of a pipeline, and refuses a different kind of job", () => {
    const folder = savedDirectory({
      "shop.xml": "new branch",
      "hudson/model/Items.groovy": "package hudson.model; class Items { static XSTREAM2 = [fromXML: { [definition: it] }] }",
      "jenkins/model/Jenkins.groovy": `package jenkins.model
class Jenkins { static instance = [getItem: { it == 'shop' ? new Pipeline() : new Object() }] }
class Pipeline { def definition = 'old branch'; def save() { println definition } }`,
    });
    const script = `try { ${pipelinesScript(folder, [SHOP, { ...SHOP, name: "freestyle" }])} } catch (e) { println e.message }`;
    expect(output("groovy", ["-cp", folder, "-e", script])).toMatch(/^new branch\nthe job freestyle is not a pipeline/);
  });
});
