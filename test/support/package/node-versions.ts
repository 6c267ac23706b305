import { delimiter, join } from "path";
import { condaPackage } from "../../../scripts/embedded-aws/conda";

/** The oldest and the newest supported version of Node.js. */
export const OLDEST_NODE = "20.9.0";
export const NEWEST_NODE = "26.10.0";

/** The version that the README names. */
export const README_NODE = "22.19.0";

/** The path of the Node.js that runs jest. In CI, it is faster than `process.execPath` for programs that compute for a long time. */
export const NODE_OF_JEST = process.env.NODE_OF_JEST ?? process.execPath;

/** Variables that select a version of Node.js, with its npm. */
export function withNode(version: string): NodeJS.ProcessEnv {
  return { PATH: `${join(condaPackage("nodejs", version), "bin")}${delimiter}${process.env.PATH}` };
}
