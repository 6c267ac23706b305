import { writeFileSync } from "fs";
import { join } from "path";
import { EMULATED_AWS } from "../../../scripts/embedded-aws/folders";
import { pythonWith } from "../../../scripts/embedded-aws/python";

/** Installs the real AWS CLI in a folder. Loading it takes a second, so only the first call does that; see aws-cli.py. */
export function installAwsCli(folder: string): void {
  const python = pythonWith(join(EMULATED_AWS, "aws-cli-requirements.txt"));
  const command = `"${python}" -IS "${join(EMULATED_AWS, "aws-cli.py")}" "${folder}" ${process.pid}`;
  writeFileSync(join(folder, "aws"), `#!/bin/sh\nexec ${command} "$@"\n`, { mode: 0o755 });
}
