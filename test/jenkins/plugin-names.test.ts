import { JenkinsMesosProps, JenkinsPackages, JenkinsPlugins } from "../../lib";
import { requestPlugins } from "../../lib/jenkins/plugins/plugin-request";
import { pluginLockFor, release, RELEASES } from "../fakes/vendors/update-center";
import { Synthesized } from "../support/cluster";
import { savedFile } from "../support/inputs/user-files";
import { plugin, withJenkins } from "./jenkinses";

const GIT = { pluginNames: ["git", "workflow-job"] };
const LOCK = pluginLockFor(withJenkins(GIT).stack);

function downloads(props: Partial<JenkinsMesosProps>, lock = LOCK): string[] {
  const { stack, jenkins } = withJenkins({ lockFile: savedFile("lock.json", lock), ...props });
  Synthesized.of(stack);
  return jenkins.nodes._machines.software.downloads.map(({ url }) => url);
}

test("the lock stays valid for a new order of the names, and for a renamed construct", () => {
  expect(downloads({ pluginNames: ["workflow-job", "git"] }, LOCK.replace("/Jenkins", "/Old"))).toContain(
    release("git:5.7.0").url,
  );
});

test("the version latest is the same as no version", () => {
  expect(downloads({ pluginNames: ["git:latest", "workflow-job", "mesos:latest"] })).toEqual(downloads(GIT));
});

test("own files join the locked plugins, and the defaults beside them can rise", () => {
  const props = {
    ...GIT,
    plugins: [...JenkinsPlugins.MESOS_2_0, { ...plugin("credentials", "1350"), url: "https://example.com/c.hpi" }],
  };
  const urls = downloads(props, pluginLockFor(withJenkins(props).stack));
  expect(urls.filter((url) => /example|credentials|scm-api/.test(url))).toEqual([
    "https://example.com/c.hpi",
    release("scm-api:900.v1").url,
  ]);
});

test("a machine can have more plugins than fit into its user data", () => {
  const pluginNames = Array.from({ length: 150 }, (_, index) => `plugin-${index}:1`);
  const lock = pluginLockFor(withJenkins({ pluginNames }).stack, [...RELEASES, ...pluginNames.map((each) => release(each))]);
  expect(downloads({ pluginNames }, lock)).toHaveLength(JenkinsPlugins.MESOS_2_0.length + 150);
});

test.each([
  ["2.580.2", "mesos:1.0.0", "bouncycastle-api credentials instance-identity mesos:1.0.0 metrics"],
  ["2.504.3", "mesos", "configuration-as-code mesos:2.0 metrics"],
])("Jenkins %s with %s asks for what the library needs instead of the defaults", (jenkins, name, wanted) => {
  expect(requestPlugins("Jenkins", jenkins, [name]).request.wanted.join(" ")).toBe(wanted);
});

test.each<[string, Partial<JenkinsMesosProps>]>([
  ["pluginNames must be locked for Jenkins 2.580.3", { ...GIT, packages: JenkinsPackages.stable({ version: "2.580.3" }) }],
  ["lockFile requires pluginNames", {}],
  ["pluginNames[0] must be the short name", { pluginNames: ["Git plugin"] }],
  ['version number, got "git:experimental"', { pluginNames: ["git:experimental"] }],
  ['names in pluginNames must be unique, got "git"', { pluginNames: ["git", "git:5"] }],
  ["pluginNames must contain a supported version of the mesos plugin", { pluginNames: ["mesos:3"] }],
  ['whose file is in `plugins`, got "git"', { ...GIT, plugins: [plugin("git", "5")] }],
])("rejects: %s", (message, props) => {
  expect(() => downloads(props)).toThrow(message);
});

test("rejects a damaged lock, and a different kind of file", () => {
  expect(() => downloads(GIT, LOCK.replace('"name":"git"', '"name":"../git"'))).toThrow("a SHA-256 for each plugin; restore");
  expect(() => downloads(GIT, '{"name": "shop"}')).toThrow("must have version 1");
  expect(() => downloads(GIT, `<<<<<<< HEAD\n${LOCK}`)).toThrow("invalid JSON (invalid symbol); restore the file");
});

test("rejects a lock whose plugins contradict its request", () => {
  const pinned = { pluginNames: ["git:5.7.0"] };
  const lock = pluginLockFor(withJenkins(pinned).stack);
  expect(() => downloads(pinned, lock.replace('"version":"5.7.0"', '"version":"5.8.0"'))).toThrow("must be locked");
  expect(() => downloads(GIT, LOCK.replace('"name":"git"', '"name":"svn"'))).toThrow("must be locked");
});
