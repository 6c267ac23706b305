import { execFile } from "node:child_process";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { promisify } from "node:util";
import { PROJECT, WORK } from "../../../scripts/embedded-aws/folders";
import { savedDirectory } from "../../support/inputs/user-files";
import { demo } from "../../support/projects/demo";

jest.setTimeout(1_200_000);

const ROWS = [
  /ZooKeeperEnsemble .* mesos-1, mesos-2, mesos-3\n/,
  /mesos-2\.mesos\.example\.internal +A 10\.20\.(\d+)\.(\d+) +PTR \2\.\1\.20\.10\.in-addr\.arpa\n/,
  /Masters +5050\/tcp +Agents, Masters\n/,
  /mesos-1 +\/etc\/mesos-master\/cluster +small\n/,
];

const app = (change = "") => `const { App, LocalBackend, TerraformOutput } = require("${PROJECT}/node_modules/cdktf");
  const { Route53Zone } = require("${PROJECT}/node_modules/@cdktf/provider-aws/lib/route53-zone");
  const { SmallCluster } = require("${PROJECT}/examples/small-cluster/stack.ts");
  const app = new App();
  const stack = new SmallCluster(app, "own");
  ${change}
  app.synth();`;

test("the demo deploys a user's app, prints it, and keeps it for a change", async () => {
  const project = savedDirectory({
    "cdktf.json": JSON.stringify({ language: "typescript", app: "npx tsx main.js", projectId: "own", sendCrashReports: "false" }),
    "main.js": app(),
  });
  let launcher = "";
  const { output, ...result } = await demo(["--keep", project], {}, async (printed) => {
    [, launcher] = /^ {2}emulated=(.*)/m.exec(printed) ?? [];
    const env = { ...process.env, AWS_PROFILE: "production", CI: "true", NO_COLOR: "1" };
    const run = async (command: string) =>
      (await promisify(execFile)("sh", ["-c", `emulated=${launcher}; ${command}`], { env })).stdout;
    const [deploy] = /"\$emulated" cdktn deploy.*/.exec(printed) ?? [];
    expect(await run('"$emulated" env')).not.toContain("AWS_PROFILE");
    await run('"$emulated" cdktn synth');
    expect(await run('"$emulated" mesos-constructs cost')).toMatch(/about \d+ US dollars a month/);

    const zone = `new TerraformOutput(stack, "zone", { value: new Route53Zone(stack, "Public", { name: "example.com" }).zoneId });`;
    writeFileSync(join(project, "main.js"), app(zone));
    // The first deployment has used cdktn. Its predecessor works too.
    const withCdktf = deploy?.replace("cdktn", `"${PROJECT}/node_modules/.bin/cdktf"`);
    expect(await run(`${withCdktf} --auto-approve --no-color`)).toMatch(
      /Plan: 1 to add, 0 to change, 0 to destroy[^]*zone = "?Z\w{21}\b/,
    );

    const refused = (reason: string) => ({ code: 1, message: expect.stringContaining(reason) });
    writeFileSync(join(project, "main.js"), app(`new LocalBackend(stack, { path: __dirname + "/real.tfstate" });`));
    await expect(run('"$emulated" cdktn synth >&2')).rejects.toMatchObject(refused("the app has its own backend"));
    await expect(run('"$emulated" env -u AWS_ENDPOINT_URL cdktn synth >&2')).rejects.toMatchObject(refused("with ./emulated"));
  });
  expect(result).toEqual({ status: 0, errors: [] });
  expect(launcher).toMatch(/\/emulated$/);
  expect(existsSync(launcher)).toBe(false);
  expect(output).toContain("read back from the emulated AWS");
  ROWS.forEach((row) => expect(output).toMatch(row));
  const written = (path: string) => readFileSync(join(WORK, "demo", basename(project), path), "utf8");
  expect(written("outputs.txt")).toMatch(/"shell" = "aws ssm start-session --region eu-west-1 --target i-[0-9a-f]+"/);
  expect(written("cluster.mmd")).toContain("mesos-1 to -3");
  expect(written("mesos-2/rootfs/etc/mesos-master/quorum")).toBe("2\n");
});
