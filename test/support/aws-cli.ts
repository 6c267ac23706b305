import { writeFileSync } from "fs";
import { join } from "path";
import { pythonWith } from "../../embedded-aws/python";

/** Installs the real AWS CLI in a folder. Loading it takes a second, so only the first call does that; see aws-cli.py. */
export function installAwsCli(folder: string): void {
  const python = pythonWith(join(__dirname, "aws-cli-requirements.txt"));
  const command = `"${python}" -IS "${join(__dirname, "aws-cli.py")}" "${folder}" ${process.pid}`;
  writeFileSync(join(folder, "aws"), `#!/bin/sh\nexec ${command} "$@"\n`, { mode: 0o755 });
}
