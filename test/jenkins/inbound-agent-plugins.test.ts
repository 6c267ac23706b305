import { JenkinsPlugins } from "../../lib";
import { plugin } from "./jenkinses";
import { model, pluginsFor } from "./models";

const NAMES = ["bouncycastle-api", "instance-identity"];

test("the defaults have the plugins that let agents connect", () => {
  expect(model().plugins.map(({ name }) => name)).toEqual(expect.arrayContaining(NAMES));
});

test.each(["1.0.0", "2.0"])("a list with the mesos plugin %s needs them from Jenkins 2.577 on", (mesos) => {
  const plugins = pluginsFor(mesos).filter(({ name }) => !NAMES.includes(name));
  expect(model({ plugins }, "2.576").plugins).toHaveLength(plugins.length);
  expect(() => model({ plugins }, "2.577")).toThrow(`missing from \`plugins\`: ${NAMES.join(", ")}; add them to \`pluginNames\``);
});

test("a program cannot add them to the defaults a second time", () => {
  const plugins = [...JenkinsPlugins.MESOS_2_0, plugin("bouncycastle-api", "2.26")];
  expect(() => model({ plugins })).toThrow(/names of plugins.*bouncycastle-api/);
});
