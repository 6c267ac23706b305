import { spawnSync } from "child_process";
import { PROJECT } from "../../scripts/embedded-aws/folders";

/** Runs a command in the project's folder. If it fails, the test fails with its output. */
export function expectToPass(command: string, env: NodeJS.ProcessEnv = {}): void {
  const variables = { ...process.env, PATH: `${PROJECT}/node_modules/.bin:${process.env.PATH}`, ...env };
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
