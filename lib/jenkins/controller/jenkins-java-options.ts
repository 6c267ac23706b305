import { ConfigurationError } from "../../core/errors";
import type { OutboundSettings } from "../../machine/outbound";
import { FORK_PROCESSES } from "../../packages/java-launch";
import { ManagedOptions, outboundOptions, ownOptions } from "../../settings/overridden-options";
import { reserve } from "../../settings/pass-through";
import type { JenkinsModel } from "../jenkins-model";
import { USE_OWN_YAML } from "./pass-through";

/** The plugin configuration-as-code prefers this property to the library's variable. */
const YAML_SOURCES = "-Dcasc.jenkins.config";

const OPTIONS = reserve(
  [/^-D(jenkins\.model\.Jenkins\.slaveAgentPort(Enforce)?|hudson\.TcpSlaveAgentListener\.port)$/, "use slaveAgentPort"],
  [/^-D(JENKINS|HUDSON)_HOME$/, "remove it, because dataVolume and the start scripts are in the default home"],
  [/^-Djenkins\.install\.runSetupWizard$/, "remove it, and use administrator"],
  [/^-Dusi\.jenkins\.connection-retries$/, "remove it, so that Jenkins reconnects after a long election"],
);

/**
 * Rejects an option with which Jenkins would not load the files in `configurationAsCode`. Without such files, the option only gets a warning,
 * because the user's YAML can have a connection to Mesos of its own.
 */
export function checkYamlSources(path: string, { javaOpts, configurationAsCode }: JenkinsModel): void {
  const option = javaOpts.filter((each) => each.split("=")[0] === YAML_SOURCES).at(-1);
  if (option !== undefined && configurationAsCode !== undefined) {
    throw new ConfigurationError(path, {
      what: `javaOpts must not contain ${YAML_SOURCES}, because Jenkins would not load the library's configuration`,
      got: option,
      fix: USE_OWN_YAML,
    });
  }
}

/** The options of Java that the library decides for Jenkins. */
export function managedOptions({ ownJavaOpts, cloud }: JenkinsModel, outbound: OutboundSettings | undefined): ManagedOptions {
  const own = [FORK_PROCESSES, ...ownJavaOpts];
  const yaml = cloud.plugin.isHttp ? [ownOptions([YAML_SOURCES], USE_OWN_YAML)] : [];
  return {
    reserved: [
      OPTIONS,
      ...yaml,
      ownOptions(own, "remove it, or acknowledge this warning to keep your value"),
      ...outboundOptions(outbound),
    ],
    own,
  };
}
