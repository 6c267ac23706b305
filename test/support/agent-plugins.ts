import { JenkinsPlugins } from "../../lib";

/** The plugins that let agents connect. For the default version of Jenkins, a list of `plugins` must contain them. */
export const AGENT_PLUGINS = JenkinsPlugins.MESOS_2_0.filter(({ name }) =>
  ["bouncycastle-api", "instance-identity"].includes(name),
);
