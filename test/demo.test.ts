import { spawn } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { findPython, PYTHON } from "../embedded-aws/python";
import { hasTerraform } from "../embedded-aws/terraform-environment";
import { describeUnless } from "./support/describe-unless";

const project = join(__dirname, "..");

async function demo(environment: NodeJS.ProcessEnv): Promise<{ status: number | null; output: string }> {
  const child = spawn(join(project, "scripts", "demo"), { env: environment, stdio: ["ignore", "pipe", "pipe"] });
  const exit = new Promise<number | null>((done) => child.on("exit", done));
  const [output, errors] = await Promise.all([text(child.stdout), text(child.stderr)]);
  return { status: await exit, output: output + errors };
}

/** Function, address, host name, cluster, myid, and quorum. */
const ROWS = [1, 2, 3].map(
  (n) => new RegExp(`ZooKeeper \\+ Mesos master \\+ Mesos agent +10\\.20\\.\\d+\\.\\d+ +mesos-${n} +small +${n} +2\\b`),
);

const missing = [...(hasTerraform() ? [] : ["Terraform"]), ...(findPython() === undefined ? [PYTHON] : [])];
describeUnless(missing, "the README's first command", () => {
  test("deploys the small cluster, prints its machines and outputs, and destroys it", async () => {
    const { status, output } = await demo(process.env);
    expect({ status, output }).toMatchObject({ status: 0 });
    expect(output).toContain("read back from the emulated AWS");
    expect(output).toMatch(/"shell" = "aws ssm start-session --region eu-west-1 --target i-[0-9a-f]+"/);
    expect(output).toContain("Machines left: 0");
    expect(readFileSync(join(project, ".work/demo/cluster.mmd"), "utf8")).toContain("mesos-1 to -3");
    ROWS.forEach((row) => expect(output).toMatch(row));
    const quorum = join(project, ".work", "demo", "mesos-2", "rootfs", "etc", "mesos-master", "quorum");
    expect(existsSync(quorum)).toBe(true);
    expect(readFileSync(quorum, "utf8")).toBe("2\n");
  }, 600_000);
});
