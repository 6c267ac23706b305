import { WarningDetails } from "../../core/warning-ids";
import type { MachineConfig } from "../../machine/merge";
import type { JenkinsModel } from "../jenkins-model";
import { isAtLeast } from "../plugins/jenkins-plugins";
import { aboutFiles, YAML_PLUGIN } from "./configuration-as-code";
import { missingValues } from "./missing-values";
import { controllerBuilds, deletions, openSignup, plainPasswords, trustedHeaders } from "./risky-settings";
import { blockedServers } from "./servers";
import { Setting } from "./setting";
import { keysOfOtherPlugins, missingPlugins, outdatedKeys, unknownSections } from "./unknown-keys";
import { machineValues, pluginOption } from "./value-sources";
import { ignoredValues, mixedSpellings, tooManyAliases, unloadableYaml } from "./yaml-checks";

/** Earlier versions of the plugin replace a missing value with empty text. */
const STRICT_SINCE = "2062";

/** Returns the warnings about `configurationAsCode`. Call it at the end of the synthesis, because other constructs add files and rules. */
export function configurationWarnings(
  model: JenkinsModel,
  machine: MachineConfig,
  isBlocked: (port: number) => boolean,
): WarningDetails[] {
  if (model.configurationAsCode === undefined) {
    return [];
  }

  const { merged, files, values } = model.configurationAsCode;
  const lookup = machineValues(values, machine);
  const root = new Setting(merged, lookup);

  // The plugins are unknown until the lock file has them.
  const plugin = model.plugins.find(({ name }) => name === YAML_PLUGIN);
  const installed = model.plugins.map(({ name }) => name);
  const asksForStrict = /^true$/i.test(pluginOption(values, "casc.strict.secret.resolution") ?? "true");

  return [
    ...deletions(root),
    ...trustedHeaders(root),
    ...openSignup(root),
    ...controllerBuilds(root),
    ...plainPasswords(root),
    ...unloadableYaml(root),
    ...tooManyAliases(files, lookup),
    ...mixedSpellings(root),
    ...missingValues(root, lookup, asksForStrict && isAtLeast(plugin?.version ?? STRICT_SINCE, STRICT_SINCE)),
    ...(plugin === undefined ? [] : [...missingPlugins(root, installed), ...keysOfOtherPlugins(root, installed)]),
    ...unknownSections(root),
    ...outdatedKeys(root, model.version),
    ...ignoredValues(root),
    ...blockedServers(root, isBlocked, machine.outbound?.proxy !== undefined),
  ].map(aboutFiles);
}
