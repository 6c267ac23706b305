import { delimiter, dirname, join } from "path";
import { condaPackage } from "../../../scripts/embedded-aws/conda";

/** The oldest and the newest supported version of Node.js. */
export const OLDEST_NODE = "20.9.0";
export const NEWEST_NODE = "26.10.0";

/** The version that the README names. */
export const README_NODE = "22.19.0";

/** The Node.js that runs jest. Usually, it computes faster than the installed one, but takes longer to start. */
export const JEST_NODE_PATH = process.env.JEST_NODE_PATH ?? process.execPath;

/** The path of a version of Node.js. The first call installs it. */
export function nodeProgram(version: string): string {
  return join(condaPackage("nodejs", version), "bin/node");
}

/** Variables that select a version of Node.js, with its npm. */
export function withNode(version: string): NodeJS.ProcessEnv {
  return { PATH: `${dirname(nodeProgram(version))}${delimiter}${process.env.PATH}` };
}
