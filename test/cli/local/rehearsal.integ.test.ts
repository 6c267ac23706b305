import { execFile } from "child_process";
import { once } from "events";
import * as fs from "fs";
import { createServer } from "http";
import { AddressInfo } from "net";
import { join } from "path";
import { digestOf } from "../../../cli/commands/local/images";
import { LAUNCHER_TEXT } from "../../../cli/launcher";
import { Ended, Project } from "../../support/projects/project";
import { output } from "../../support/tools";

const ROOT = join(__dirname, "../../..");
const RUN = "npx --no-install mesos-constructs local run --";

const project = new Project();
const folder = fs.realpathSync(project.folder);
const workspace = join(folder, ".cache/mesos-constructs", `mesos-constructs-${digestOf(folder)}`);
const write = (name: string, text: string) => fs.writeFileSync(join(folder, name), text, { mode: 0o755 });

/** The emulated AWS of a local cluster that has nothing to report. */
const emulator = createServer((_, response) => response.end("{}"));

const APP = `
const { AwsProvider } = require("@cdktf/provider-aws/lib/provider");
const { App, TerraformStack } = require("cdktf");
const mesos = require(${JSON.stringify(join(ROOT, "lib"))});
const app = new App({ outdir: process.env.OUTDIR });
if (process.env.TEAM) {
  const own = new TerraformStack(app, "search");
  new AwsProvider(own, "aws", { region: "eu-west-1", profile: "real" });
  const cluster = mesos.MesosCluster.fromClusterAttributes(own, "Cluster", { clusterName: "prod", teamName: "search" });
  cluster.addApplication("Web", { image: "nginx:1.27", port: 80 });
  app.synth();
  process.exit();
}
new TerraformStack(app, "first");
const stack = new TerraformStack(app, "trial");
new AwsProvider(stack, "aws", { region: "eu-west-1" });
new mesos.MachineDefaults(stack, "Defaults", { access: mesos.MachineAccess.systemsManager() });
const network = new mesos.ClusterNetwork(stack, "Network", { cidrBlock: "10.20.0.0/16", availabilityZones: ["eu-west-1a"], domainName: "a.internal" });
const zooKeeper = new mesos.ZooKeeperEnsemble(stack, "ZooKeeper", { network, size: 1 });
const masters = new mesos.MesosMasters(stack, "Masters", { zooKeeper, size: 1, security: mesos.ClusterSecurity.open() });
new mesos.MesosAgentPool(stack, "Agents", { masters, size: 1 });
new mesos.MesosRoleWeight(stack, "Weight", { masters, role: "dev", weight: 2 });
app.synth();
`;

/** Runs a line as if the user had pasted it in the project's folder. */
function paste(line: string): Promise<Ended> {
  return new Promise((resolve) =>
    execFile("sh", ["-c", line], { cwd: folder, env: project.environment }, (error, stdout, stderr) =>
      resolve({ status: Number(error?.code ?? 0), stdout, stderr }),
    ),
  );
}

function useApp(app: string): void {
  write("cdktf.json", JSON.stringify({ app, output: "real" }));
}

beforeAll(async () => {
  await once(emulator.listen(0, "127.0.0.1"), "listening");
  const { port } = emulator.address() as AddressInfo;
  [join(workspace, "project"), join(workspace, "bin"), join(folder, "real/stacks")].forEach((each) =>
    fs.mkdirSync(each, { recursive: true }),
  );
  const settings = { engine: "docker", port, token: "token", region: "eu-west-1", ignoreMemory: true };
  fs.writeFileSync(join(workspace, "settings.json"), JSON.stringify(settings));
  write("npx", `#!/bin/sh\nshift 2\nexec '${process.execPath}' '${project.program}' "$@"`);
  write("docker", `#!/bin/sh\n[ $1 != info ] || echo '{"MemTotal": 1, "Architecture": "x86_64"}'`);
  write("terraform", '#!/bin/sh\necho "$AWS_ACCESS_KEY_ID $*"');
  write("cdktn", "#!/bin/sh\nCDKTF_OUTDIR=${3:-cdktf.out} exec mesos-constructs local synthesize");
  write("source.js", APP);
  fs.symlinkSync(join(ROOT, "node_modules"), join(folder, "build/node_modules"));
  const options = [
    "--bundle",
    "--platform=node",
    "--external:cdktf",
    "--external:@cdktf/*",
    "--external:constructs",
    "--log-level=error",
  ];
  output(join(ROOT, "node_modules/.bin/esbuild"), [join(folder, "source.js"), ...options, `--outfile=${folder}/build/app.js`]);
});
beforeEach(() => useApp(`'${process.execPath}' build/app.js`));
// An App creates the empty folder `stacks` before any construct exists.
afterEach(() => expect(fs.readdirSync(join(folder, "real"), { recursive: true })).toEqual(["stacks"]));
afterAll(() => {
  emulator.close();
  project.remove();
});

test("a local stack advises only local commands, which work when pasted", async () => {
  expect(await paste(`${RUN} cdktn synth`)).toMatchObject({ status: 0, stderr: expect.stringMatching(/^\(This was the local/) });
  const stack = fs.readFileSync(join(workspace, "project/cdktf.out/stacks/trial/cdk.tf.json"), "utf8");
  expect(
    stack.match(/no-install mesos-constructs (?!local run --).{20}|(?<!run -- )(terraform state rm|aws ec2 start)/g),
  ).toBeNull();
  expect(stack).toContain(`${RUN} aws ssm start-session`);
  const [advice] = /npx [^`]*? state rm [\w.-]+(?=`)/.exec(stack.slice(stack.indexOf("If you need none of that data"))) ?? [];
  expect((await paste(String(advice))).stdout).toMatch(
    /^AKIA0000123456789012 -chdir=cdktf.out\/stacks\/trial state rm terraform_data/,
  );
});

test("an app with its own outdir stops before it writes a stack", async () => {
  const { status, stderr } = await paste(`OUTDIR=real ${RUN} cdktn synth`);
  expect(status).toBe(1);
  expect(stderr).toMatch(/\[trial\] outdir of the App must be unset for a local cluster.*got "real"; remove it/);
});

test("an app that writes its stacks elsewhere is reported", async () => {
  useApp("true");
  expect((await paste(`${RUN} cdktn synth`)).stderr).toContain("may have replaced your real synthesis");
});

test.each(["cdktn synth --output real", "mesos-constructs status --output real"])("local run refuses %s", async (words) => {
  expect(await paste(`${RUN} ${words}`)).toMatchObject({
    status: 1,
    stderr: expect.stringContaining("--output must be unset under local run"),
  });
});

test("advice to change the lock file leads on, also without a local cluster", async () => {
  expect((await paste(`cd real && ${RUN} mesos-constructs lock-plugins`)).stderr).toContain(
    "synthesize and run lock-plugins, both without local run",
  );
});

describe("with ./mesos", () => {
  const SHORT = "./mesos local run --";
  const synthesized = () => fs.readFileSync(join(workspace, "project/cdktf.out/stacks/trial/cdk.tf.json"), "utf8");
  let before: string;

  beforeAll(async () => {
    useApp(`'${process.execPath}' build/app.js`);
    fs.rmSync(join(workspace, "synthesis.json"), { force: true });
    await paste(`${RUN} cdktn synth`);
    before = synthesized();
    // After an earlier synthesis, the command would ask the emulator to adapt its machines.
    fs.rmSync(join(workspace, "synthesis.json"));
    fs.mkdirSync(join(folder, "node_modules/.bin"), { recursive: true });
    write("node_modules/.bin/mesos-constructs", `#!/bin/sh\nexec '${process.execPath}' '${project.program}' "$@"`);
    write("mesos", LAUNCHER_TEXT);
  });
  afterAll(() => ["mesos", "node_modules"].forEach((name) => fs.rmSync(join(folder, name), { recursive: true })));

  test("the stack stays the same", async () => {
    expect(await paste(`${SHORT} cdktn synth`)).toMatchObject({
      status: 0,
      stderr: expect.stringMatching(/^\(This was the local/),
    });
    expect(synthesized()).toBe(before);
  });

  test("a command reaches the local cluster, and advises the same form", async () => {
    expect((await paste(`${SHORT} ./mesos status --output real`)).stderr).toContain("--output must be unset under local run");
    expect((await paste(`${SHORT} ./mesos status --help`)).stdout).toContain(`\n  ${SHORT} ./mesos status\n`);
    expect((await paste(`cd real && ../${SHORT} ./mesos mirror`)).stderr).toContain("both without local run");
  });
});

describe("a team's project", () => {
  const LOCAL = "npx --no-install mesos-constructs local";
  const team = join(folder, "team");
  const files = join(workspace, `mesos-constructs-${digestOf(team)}`, "project");
  const inTeam = (line: string) => paste(`cd team && ${line}`);

  beforeAll(() => {
    fs.mkdirSync(team);
    write("team/cdktf.json", JSON.stringify({ app: `'${process.execPath}' ../build/app.js` }));
  });

  test("needs a cluster to join", async () => {
    expect((await inTeam(`${LOCAL} join ../real`)).stderr).toContain("../real has no local cluster");
    expect((await paste(`${LOCAL} join team`)).stderr).toContain("has its own local cluster");
    expect((await paste(`TEAM=yes ${RUN} cdktn synth`)).stderr).toContain("local join FOLDER");
  });

  test("deploys to the platform's cluster with its own state, and leaves the platform's files alone", async () => {
    const paths = ["project/cdktf.json", "synthesis.json"].map((name) => join(workspace, name));
    const ofPlatform = () => paths.map((path) => fs.existsSync(path) && fs.readFileSync(path, "utf8"));
    const before = ofPlatform();

    expect(await inTeam(`${LOCAL} join .. && TEAM=yes ${RUN} cdktn synth`)).toMatchObject({ status: 0 });

    const stack = JSON.parse(fs.readFileSync(join(files, "cdktf.out/stacks/search/cdk.tf.json"), "utf8"));
    expect(stack.terraform.backend).toEqual({ local: { path: join(files, "terraform.search.tfstate") } });
    expect(stack.provider.aws).toEqual([{ region: "eu-west-1" }]);
    expect((await inTeam(`${RUN} terraform -chdir=cdktf.out/stacks/search apply`)).stdout).toMatch(/^AKIA0000123456789012 /);
    expect(ofPlatform()).toEqual(before);
  });

  test("can neither add machines to that cluster, nor replace or remove it", async () => {
    expect((await inTeam(`${RUN} cdktn synth`)).stderr).toContain("a project with machines cannot use");
    expect((await inTeam(`${LOCAL} up`)).stderr).toContain("this project uses the local cluster of");
    expect((await inTeam(`${LOCAL} down`)).stdout).toContain("no longer uses");

    expect(fs.existsSync(join(workspace, "settings.json"))).toBe(true);
    expect((await inTeam(`${RUN} true`)).stderr).toContain(`${team} has no local cluster`);
  });
});
