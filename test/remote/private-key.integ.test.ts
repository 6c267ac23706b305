import { spawnSync } from "child_process";
import { writeFileSync } from "fs";
import { join } from "path";
import { MachineAccess } from "../../lib";
import { terraformProgram } from "../../scripts/embedded-aws/terraform";
import { terraformEnvironment } from "../../scripts/embedded-aws/terraform-environment";
import { Synthesized } from "../support/cluster";
import { emptyStack, newHosts } from "../support/stacks/hosts";
import { inFolder } from "../support/tools";

describe("Terraform", () => {
  test("reads private keys only during an apply", () => {
    inFolder((folder) => {
      const privateKeyPath = join(folder, "of-machines");
      const bastion = { host: "192.0.2.1", privateKeyPath: join(folder, "of-bastion") };
      const stack = emptyStack();
      newHosts(stack, [1], {
        access: MachineAccess.ssh({ privateKeyPath, bastion, hostCertificateAuthority: "ssh-ed25519 AAAA" }),
      });
      writeFileSync(join(folder, "cdk.tf.json"), JSON.stringify(Synthesized.of(stack).json));
      const terraform = (...args: string[]) => {
        const env = terraformEnvironment();
        const { status, stderr } = spawnSync(terraformProgram().command, [...args, "-no-color"], {
          cwd: folder,
          env,
          encoding: "utf8",
        });
        return { status, stderr };
      };
      expect(["init", "validate", "plan"].map((command) => terraform(command))).toEqual(Array(3).fill({ status: 0, stderr: "" }));
      const { status, stderr } = terraform("apply", "-auto-approve");
      expect(status).toBe(1);
      expect(stderr.replace(/\s+/g, " ")).toMatch(new RegExp(`no file exists at "${folder}/of-(machines|bastion)"`));
    });
  });
});
