import { currentPlugins, readPluginLock } from "../../lib/contracts/software/plugin-lock";
import { cdkCommand, COMMAND } from "../launcher";
import { pluginNeedsOf } from "../stacks/manifests";
import { Stack } from "../stacks/stacks";

/** Finds each Jenkins whose synthesized machine lacks the locked plugins. A command would report success for the wrong files. */
export function unlockedPlugins(command: string, stacks: readonly Stack[]): Array<{ path: string; what: string; fix: string }> {
  return pluginNeedsOf(stacks).flatMap(({ path, lockFile, request, synthesized }) => {
    const locked = currentPlugins(readPluginLock(command, lockFile), path, request);
    if (locked === undefined) {
      return { path, what: `${lockFile} lacks them`, fix: `run \`${COMMAND} lock-plugins\`, and then ${cdkCommand("synth")}` };
    }
    return locked.map(({ sha256 }) => sha256).join() === synthesized?.join()
      ? []
      : { path, what: `${lockFile} has changed since the synthesis`, fix: `run ${cdkCommand("synth")} again` };
  });
}
