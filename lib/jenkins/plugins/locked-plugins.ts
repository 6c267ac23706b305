import { existsSync } from "node:fs";
import { Construct } from "constructs";
import { DEFAULT_LOCK_FILE } from "../../contracts/software/lock-file";
import { currentPlugins, LOCK_PLUGINS, PluginsLocal, readPluginLock } from "../../contracts/software/plugin-lock";
import { checkLater } from "../../core/check-later";
import { lastingPath } from "../../core/lasting-path";
import { App, TerraformLocal } from "../../core/terraform";
import { LOCK_FILE_PATH, saveRejectedStacks } from "../../nodes/defaults/locking";
import { checkValue, requires } from "../../settings/check-value";
import { renderTemplate } from "../../terraform/template";
import { JenkinsMesosProps } from "../jenkins-mesos-props";
import { PluginSet } from "./jenkins-plugins";
import { requestPlugins } from "./plugin-request";

/** Reads the plugins from the lock file, and describes them for the commands. Returns undefined without `pluginNames`. */
export function lockedPlugins(scope: Construct, props: JenkinsMesosProps, jenkins: string): PluginSet | undefined {
  const { path } = scope.node;
  const { pluginNames = [], lockFile = DEFAULT_LOCK_FILE } = props;
  if (pluginNames.length === 0) {
    if (props.lockFile !== undefined) {
      throw requires(path, "lockFile", "pluginNames");
    }
    return undefined;
  }
  checkValue(path, { lockFile }, LOCK_FILE_PATH);
  const { mesos, request, defaults, own } = requestPlugins(path, jenkins, pluginNames, props.plugins);
  const locked = currentPlugins(readPluginLock(path, lockFile), lastingPath(scope), request);
  const local: PluginsLocal = {
    mesosConstructsPlugins: {
      path: renderTemplate(lastingPath(scope)),
      lockFile: renderTemplate(lockFile),
      request,
      defaults,
      synthesized: locked?.map(({ sha256 }) => sha256),
    },
  };
  new TerraformLocal(scope, "plugins", local);
  if (locked === undefined) {
    // The command reads the complete stacks, so the constructor must not throw.
    checkLater(scope, () => {
      saveRejectedStacks(App.of(scope));
      const what = `pluginNames must be locked for Jenkins ${jenkins} in ${lockFile}${existsSync(lockFile) ? "" : ", which does not exist"}`;
      return { errors: [{ what, got: pluginNames, fix: `run ${LOCK_PLUGINS} now, and synthesize again` }] };
    });
  }
  return { mesos, installed: locked && [...own, ...locked] };
}
