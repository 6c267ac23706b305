import { spawnSync } from "child_process";
import { readFileSync, writeFileSync } from "fs";
import { join } from "path";
import { terraformProgram, UNATTENDED } from "../../../scripts/embedded-aws/terraform";
import { FASTER_TERRAFORM } from "../../support/terraform/terraform";
import { fakeSystemsManager } from "../fake-systems-manager";

/**
 * Real Terraform with a fake `ssh` and a fake `aws`. Each script for a master adds `drain` to the file `log`, and is stored in `script`. It fails
 * if the file `broken` exists. If the file `awaited` names a file, it waits for that one first. The host `master-a` is down.
 */
export function terraformWithFakeMasters(folder: string) {
  const write = (name: string, text: string) => writeFileSync(join(folder, name), text, { mode: 0o755 });
  const wait = `[ ! -e awaited ] || timeout 60 sh -c 'until [ -e "$(cat awaited)" ]; do sleep 0.1; done' || exit`;
  const received = `cd ${folder}; cat > script; ${wait}; echo drain >> log; [ ! -e broken ]`;
  write("decode", `#!/bin/sh\ngrep -o 'H4sI[A-Za-z0-9+/=]*' | base64 -d | gunzip | { ${received}; }`);
  write("systems-manager", fakeSystemsManager('{ ! grep -q H4sI "$ran" || "$dir/decode" < "$ran"; }'));
  write(
    "aws",
    `#!/bin/sh\n[ "$1" = ec2 ] || exec ${folder}/systems-manager "$@"\necho "$*" > ${folder}/listed; cat ${folder}/addresses`,
  );
  write(
    "ssh",
    `#!/bin/sh\ncase $* in *" -- master-a "*) exit 255 ;; -n*) exit ;; esac\necho "$*" > ${folder}/login; cat "$work/machine" >> ${folder}/login; exec ${folder}/decode`,
  );
  return (command: string, configuration: object) => {
    write("main.tf.json", JSON.stringify(configuration));
    write("log", "");
    const env = { ...UNATTENDED, ...FASTER_TERRAFORM, PATH: `${folder}:${process.env.PATH}`, HOME: folder };
    const options = { cwd: folder, env, encoding: "utf8" } as const;
    const { status, stdout, stderr } = spawnSync(terraformProgram().command, [command, "-auto-approve", "-no-color"], options);
    return { status, stdout, stderr, log: readFileSync(join(folder, "log"), "utf8").split("\n").filter(Boolean) };
  };
}
