import { basename } from "path";
import { JenkinsPlugins } from "../../../lib";
import { publishPlugins, release, RELEASES } from "../../fakes/vendors/update-center";
import { PluginProject, UNLOCKED } from "../software/plugin-project";
import { sha256 } from "../software/vendor-stack";

const project = new PluginProject();
afterAll(() => project.remove());

test("lock-plugins adds Git and Pipeline to the defaults, and raises only what they need", async () => {
  await project.serve();
  publishPlugins(project.servers, "2.580.2", RELEASES);
  const props = { pluginNames: ["git", "workflow-aggregator"] };
  expect(() => project.plugins(props)).toThrow(UNLOCKED);

  const { stdout, ...ended } = await project.run("lock-plugins");
  expect(ended).toEqual({ status: 0, stderr: "" });
  expect(stdout.match(/changed .*/g)).toEqual([expect.stringMatching(/scm-api from .* to 900.v1/)]);
  expect(project.lockText).toContain(sha256("git:5.7.0"));
  const urls = project.plugins(props);
  expect(urls).toContain(release("workflow-job:1500.v1").url);
  const defaults = JenkinsPlugins.MESOS_2_0.map(({ name }) => name);
  const added = urls.map((url) => basename(url, ".hpi")).filter((name) => !defaults.includes(name));
  expect(added.sort()).toEqual([
    "credentials",
    "git",
    "workflow-aggregator",
    "workflow-cps",
    "workflow-durable-task-step",
    "workflow-job",
    "workflow-multibranch",
  ]);
  expect(urls).toHaveLength(defaults.length + added.length);
});
