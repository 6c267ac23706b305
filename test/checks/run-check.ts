import { spawnSync } from "child_process";
import { dirname } from "path";
import { PROJECT } from "../../scripts/embedded-aws/folders";
import { JEST_NODE_PATH } from "../support/package/node-versions";

/** Runs a command in the project's folder, with the same Node.js as jest. If it fails, the test fails with its output. */
export function expectToPass(command: string, env: NodeJS.ProcessEnv = {}): void {
  // The folder of the installed Node.js can be /usr/bin, which would hide a contributor's own tools.
  const otherNode = JEST_NODE_PATH === process.execPath ? [] : [dirname(JEST_NODE_PATH)];
  const folders = [`${PROJECT}/node_modules/.bin`, ...otherNode, process.env.PATH];
  const variables = { ...process.env, PATH: folders.join(":"), ...env };
  const { status, stdout } = spawnSync(`${command} 2>&1`, {
    cwd: PROJECT,
    env: variables,
    shell: true,
    encoding: "utf8",
    maxBuffer: 2 ** 28,
  });
  if (status !== 0) {
    throw new Error(`${command} has failed:\n${stdout}`);
  }
}

/** This compiler takes a tenth of the time of the version that jsii needs. */
export const TSC = "node node_modules/typescript-7/bin/tsc";
