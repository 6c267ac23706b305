import { spawn } from "child_process";
import { once } from "events";
import { mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "fs";
import { join } from "path";
import { App, LocalBackend, TerraformResource, TerraformStack } from "cdktf";
import { Construct } from "constructs";
import { projectFiles } from "../../../cli/commands/init/project";
import { cdkScripts } from "../../../lib/core/project-scripts";
import { addStepMarkers } from "../../../lib/terraform/step-markers";
import libraryPackage from "../../../package.json";
import { PROJECT } from "../../../scripts/embedded-aws/folders";
import { terraformEnvironment } from "../../../scripts/embedded-aws/terraform-environment";
import { output, temporaryFolder } from "../../support/tools";

const BUNDLE = "build/cli/deploy.js";
const FILES = projectFiles({ name: "prod", region: "eu-west-1" }, libraryPackage);
const SCRIPT: string = JSON.parse(FILES["package.json"]).scripts.deploy;

/** A stack whose only step fails as a release does. */
const APP = `const { App, TerraformResource, TerraformStack } = require("${PROJECT}/node_modules/cdktf");
const app = new App();
const command = 'from programs.api.frameworks.step import Step; Step({"seconds": 5, "path": "prod/Shop"}).time_out("unhealthy\\\\n  rolled back")';
const provisioners = [{ type: "local-exec", command, interpreter: ["python3", "-Bc"], environment: { PYTHONPATH: "${PROJECT}" } }];
new TerraformResource(new TerraformStack(app, "prod"), "Shop", { terraformResourceType: "terraform_data", provisioners });
app.synth();
`;

const folder = temporaryFolder();

beforeAll(() => {
  const options = ["--bundle", "--platform=node", `--outfile=${join(folder, "node_modules/mesos-constructs", BUNDLE)}`];
  output(join(PROJECT, "node_modules/.bin/esbuild"), [
    join(PROJECT, "cli/deploy-script/main.ts"),
    "--log-level=error",
    ...options,
  ]);
  symlinkSync(join(PROJECT, "programs"), join(folder, "node_modules/mesos-constructs/programs"));
});

/** Writes the result of a synthesis. */
function writeStacks(...names: string[]): void {
  const stacks = Object.fromEntries(
    names.map((name) => [name, { name, workingDirectory: name, synthesizedStackPath: `${name}/cdk.tf.json`, dependencies: [] }]),
  );
  for (const name of names) {
    mkdirSync(join(folder, "cdktf.out", name), { recursive: true });
    writeFileSync(join(folder, "cdktf.out", name, "cdk.tf.json"), "{}");
  }
  writeFileSync(join(folder, "cdktf.out/manifest.json"), JSON.stringify({ stacks }));
}

beforeEach(() => writeStacks("staging"));

/** Starts a command with shell code in place of cdktn and the library's command. */
function start(command: string, code: string, env = process.env) {
  ["cdktn", "cdktf", "mesos-constructs"].forEach((name) =>
    writeFileSync(join(folder, name), `#!/bin/sh\n${code}\n`, { mode: 0o755 }),
  );
  const child = spawn("sh", ["-c", `${command} 2>&1`], {
    cwd: folder,
    env: { ...env, PATH: `${folder}:${env.PATH}` },
    detached: true,
    timeout: 200_000,
  });
  let text = "";
  child.stdout.on("data", (data) => (text += data));
  return { child, ended: once(child, "close").then(([status]) => ({ status, text })) };
}

function withRealCdktn(args: string) {
  writeFileSync(join(folder, "cdktf.json"), FILES["cdktf.json"]);
  const env = { ...terraformEnvironment(), DISABLE_VERSION_CHECK: "1" };
  return start(`${SCRIPT} ${args}`, `exec "${PROJECT}/node_modules/.bin/cdktn" "$@"`, env).ended;
}

test("the package has the program", () => {
  expect(libraryPackage.files).toContain(BUNDLE);
});

test.each([
  ["Terraform", "staging  ", "deploy staging --auto-approve\n\nThe deployment of staging did not"],
  ["the app", "", "deploy staging --auto-approve\n\nNothing was deployed, because the synthesis failed"],
])("stops if %s fails, and keeps its exit status", async (_, prefix, text) => {
  const { ended } = start(`${SCRIPT} staging --auto-approve`, `echo "${prefix}$*"; exit 3`);

  expect(await ended).toEqual({ status: 3, text: expect.stringContaining(text) });
});

describe("with several stacks", () => {
  beforeEach(() => writeStacks("staging", "prod", "apps"));

  test.each([
    ["--auto-approve", "has several stacks: staging, prod, apps; name one, as in: npm run deploy -- staging"],
    ["prod stagign", "has no stack stagign; use one of staging, prod, apps"],
  ])("with real cdktn, `deploy %s` changes nothing", async (args, error) => {
    const { status, text } = await withRealCdktn(`${args} --skip-synth`);

    expect(status).toBe(1);
    expect(text.split("\n").at(-2)).toBe(`mesos-constructs: nothing was deployed, because the app ${error}`);
    expect(text).not.toMatch(/Usage Error|Initializing/);
  });

  test("a project with cdktf does the same", async () => {
    const script = cdkScripts("cdktf").deploy;
    const ended = await start(`${script} staging`, 'echo "${0##*/} $*"; [ "$1" != deploy ] || exit 3').ended;

    expect(ended).toEqual({
      status: 3,
      text: "cdktf synth\ncdktf deploy --skip-synth staging\n",
    });
  });
});

test("ends with the message of the app's exception", async () => {
  const { text } = await start(SCRIPT, `node -e 'throw new Error("[prod] name is wrong")'`).ended;

  expect(text).toContain("the synthesis failed:\n  [prod] name is wrong\nCorrect");
});

test("after Ctrl-C, waits until the state is saved", async () => {
  const code = `trap 'sleep 1; echo saved; exit 0' INT; echo 'staging  applying'; while :; do sleep 1; done`;
  const { child, ended } = start(SCRIPT, code);
  await once(child.stdout, "data");
  process.kill(-Number(child.pid), "SIGINT");

  expect(await ended).toEqual({ status: 130, text: expect.stringMatching(/saved\n\n.* interrupted.\nTo finish the deployment/) });
});

test.each([
  ["SIGINT", "the script alone", 1, 130],
  ["SIGTERM", "the script alone", 1, 143],
  ["SIGINT", "all processes", -1, 130],
])("after %s to %s, Terraform gets exactly one signal", async (signal, _, sign, status) => {
  const terraform = `process.on("SIGINT", () => { console.log("signal"); setTimeout(process.exit, 900); });
    console.log("staging  applying"); setTimeout(() => {}, 10000);`;
  const { child, ended } = start(SCRIPT, `trap : INT TERM; node -e '${terraform}'; exit 0`);
  await once(child.stdout, "data");
  process.kill(sign * Number(child.pid), signal);

  expect(await ended).toEqual({
    status,
    text: expect.stringMatching(/^applying\nsignal\n\nThe deployment of staging was inter/),
  });
});

test("in a terminal, shows a question before its line ends, and passes on the answer", async () => {
  const inTerminal = `python3 -c 'import pty; pty.spawn(["sh", "-c", "${SCRIPT}"])'`;
  const { child, ended } = start(inTerminal, `printf '? Approve'; read -r answer; echo "got $answer"`);
  await once(child.stdout, "data");
  child.stdin.write("yes\n");

  expect((await ended).text).toMatch(/\? Approve[^]*got yes/);
});

test("with real cdktn and Terraform, a failed release ends with its cause, and without a stack trace", async () => {
  writeFileSync(join(folder, "main.js"), APP);
  const { status, text } = await withRealCdktn("--auto-approve --app 'node --no-deprecation main.js'");

  expect(text).toContain("Plan: 1 to add");
  expect(text).toContain("\nShop: Creating...");
  expect(text).toMatch(/prod failed:\n {2}\[prod\/Shop\] timed out after 5 s: unhealthy\n {4}rolled back\nCorrect.*\n$/);
  expect(text).not.toMatch(/undefined|Debug Information|^ +at /m);
  expect(status).toBe(1);
});

test("with real cdktn and Terraform, initializes only after a failure or a change of its inputs", async () => {
  rmSync(join(folder, "cdktf.out"), { recursive: true });
  const deployWith = async (command: string, state: string, args = "") => {
    const app = new App({ outdir: join(folder, "cdktf.out") });
    const stack = new TerraformStack(app, "shop");
    new LocalBackend(stack, { path: join(folder, state) });
    const provisioners = [{ type: "local-exec" as const, command }];
    const step = new TerraformResource(stack, "Step", { terraformResourceType: "terraform_data", provisioners });
    step.addOverride("triggers_replace", command);
    app.synth();

    const { status, text } = await withRealCdktn(`--auto-approve --skip-synth --skip-provider-lock ${args}`);
    return { status, hasInitialized: text.includes("Initializing") };
  };

  expect(await deployWith("echo 1", "first.tfstate")).toEqual({ status: 0, hasInitialized: true });
  expect(await deployWith("exit 1", "first.tfstate")).toEqual({ status: 1, hasInitialized: false });
  expect(await deployWith("echo 2", "first.tfstate")).toEqual({ status: 0, hasInitialized: true });
  expect(await deployWith("echo 2", "first.tfstate", "--migrate-state")).toEqual({ status: 0, hasInitialized: true });
  expect(await deployWith("exit 2", "first.tfstate", "--migrate-state")).toEqual({ status: 1, hasInitialized: true });
  expect(await deployWith("echo 2", "first.tfstate")).toEqual({ status: 0, hasInitialized: true });
  expect(await deployWith("echo 2", "second.tfstate")).toMatchObject({ hasInitialized: true });
}, 240_000);

test("with real cdktn and Terraform, runs the steps of a killed deployment again, and only in their stack", async () => {
  rmSync(join(folder, "cdktf.out"), { recursive: true });
  const app = new App({ outdir: join(folder, "cdktf.out") });
  const runs = join(folder, "runs");
  const [staging, prod, apps] = ["staging", "prod", "apps"].map((name) => {
    const stack = new TerraformStack(app, name);
    new LocalBackend(stack, { path: join(folder, `${name}.tfstate`) });
    // Terraform saves its state when the quick step ends.
    const kill = `[ "$KEY" = quick ] || [ ! -e ../../../${name}.kills ] || { sleep 4; rm ../../../${name}.kills; kill -9 $PPID; }`;
    const environment = { PROGRAM: `echo "${name} $KEY" >> '${runs}'; ${kill}`, KEY: "${each.key}" };
    const provisioners = [{ type: "local-exec" as const, command: 'eval "$PROGRAM"', environment }];
    const step = new TerraformResource(new Construct(stack, "Update"), "Resource", {
      terraformResourceType: "terraform_data",
      provisioners,
    });
    step.addOverride("for_each", { quick: "", "slow one": "" });
    addStepMarkers(stack);
    return stack;
  });
  prod.addDependency(staging);
  apps.addDependency(prod);
  app.synth();

  writeFileSync(join(folder, "prod.kills"), "");
  const deployAll = () => withRealCdktn("'*' --auto-approve --skip-synth");
  expect((await deployAll()).status).toBe(1);

  writeFileSync(runs, "");
  const { status, text } = await deployAll();

  expect(text).toMatch(/An earlier deployment of prod has not finished these steps.*\n( {2}.*\n)* {2}Update\["slow one"\]\n/);
  expect(text).not.toMatch(/Error|failed|_finished/);
  expect(readFileSync(runs, "utf8")).toMatch(/^(prod .*\n)*prod slow one\n(prod .*\n)*apps .*\napps .*\n$/);
  expect(status).toBe(0);
}, 240_000);
