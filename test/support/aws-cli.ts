import { writeFileSync } from "fs";
import { join } from "path";
import { pythonWith } from "../../embedded-aws/python";

/** Puts the real AWS CLI into a folder. The script that pip installs does not work, because the virtual environment has moved since. */
export function installAwsCli(folder: string): void {
  const python = pythonWith(join(__dirname, "aws-cli-requirements.txt"));
  writeFileSync(join(folder, "aws"), `#!/bin/sh\nexec "${python}" -m awscli "$@"\n`, { mode: 0o755 });
}
