import { spawn } from "child_process";
import { once } from "events";
import { existsSync, mkdirSync, readFileSync } from "fs";
import { AddressInfo, connect, createServer } from "net";
import { join } from "path";
import { text } from "stream/consumers";
import { setTimeout } from "timers/promises";
import { estimate } from "../../cli/commands/cost/estimate";
import { checkChoices, Choices, MONTHLY_DOLLARS } from "../../cli/commands/init/choices";
import { nextSteps } from "../../cli/commands/init/next-steps";
import { projectFiles } from "../../cli/commands/init/project";
import { teamImportsOf } from "../../cli/stacks/manifests";
import { readStacks } from "../../cli/stacks/stacks";
import * as library from "../../lib";
import libraryPackage from "../../package.json";
import { loadModule, runIn, runProject } from "../support/projects/run-project";

const LONGEST_NAME = "a".repeat(24);
const CHOICES = { name: "prod", region: "eu-west-1" };
const FILES = projectFiles(CHOICES, libraryPackage);

const synthesize = (choices: Choices) => runProject(projectFiles(choices, libraryPackage));

test.each([
  ["trial", []],
  ["production", [expect.stringContaining("[ack: alarms-without-actions]")]],
] as const)("the %s size costs what init says, and has no avoidable warning", (size, warnings) => {
  const { stacks, output } = synthesize({ ...CHOICES, name: LONGEST_NAME, trial: size === "trial" });
  const { most } = estimate(readStacks({ output }, []), undefined);

  expect(MONTHLY_DOLLARS[size]).toBe(Math.ceil(most / 10) * 10);
  expect(library.SynthesizedCluster.fromStack(...stacks).warnings).toEqual(warnings);
});

test.each([{ name: `${LONGEST_NAME}a` }, { name: "1st" }, { name: "prod-" }, { region: "us-west-1" }])(
  "refuses %j, as MesosCluster does",
  (choice) => {
    expect(() => checkChoices({ ...CHOICES, ...choice })).toThrow(`--${Object.keys(choice)[0]} must`);
    expect(() => synthesize({ ...CHOICES, ...choice })).toThrow(/name must|too few zones/);
  },
);

test.each(["ap-southeast-2", "eu-north-1", "il-central-1", "us-gov-west-1"])("accepts the region %s", (region) => {
  expect(() => checkChoices({ name: LONGEST_NAME, region })).not.toThrow();
});

test("installs cdktn, says so, and lists the scripts that use it", () => {
  const manifest = projectFiles(CHOICES, libraryPackage)["package.json"];
  const { scripts, devDependencies } = JSON.parse(manifest);
  const printed = nextSteps(CHOICES);

  expect(devDependencies).toHaveProperty("cdktn-cli");
  expect(new Set(JSON.stringify(scripts).match(/cdkt[nf]/g))).toEqual(new Set(["cdktn"]));
  expect(printed).toContain("The scripts use cdktn,");
  expect(printed.match(/(?<=npm (run )?)(?!run)\w+/g)?.sort()).toEqual(Object.keys(scripts).sort());
});

describe("the last output", () => {
  test("names check before the deployment", () => {
    expect(nextSteps(CHOICES)).toMatch(/npm run synth [^]*\.\/mesos check [^]*npm run deploy /);
  });

  test("does not say that one edit makes production out of a deployed trial", () => {
    expect(nextSteps({ ...CHOICES, trial: true })).toMatch(
      /set trial to false in main.ts before you deploy.*\n.*production\.md#grow-a-trial/,
    );
  });
});

describe("a team's project", () => {
  const choices = { ...CHOICES, team: "search" };
  const files = projectFiles(choices, libraryPackage);

  test("imports the cluster, and has a test that shows its application", () => {
    const { folder, output, stacks } = runProject(files);
    const snapshots: unknown[] = [];
    const globals = {
      require: (name: string) => (name === "./main" ? { stack: stacks[0] } : loadModule(name)),
      test: (_: string, body: () => void) => body(),
      expect: (value: unknown) => ({ ...expect(value), toMatchSnapshot: () => snapshots.push(value) }),
    };
    runIn(folder, files["main.test.ts"], globals);

    expect(teamImportsOf(readStacks({ output }, []))).toMatchObject([{ names: { clusterName: "prod", teamName: "search" } }]);
    expect(snapshots).toEqual([{ "Cluster/Web": expect.stringMatching(/image: nginx[^]*id: \/search\/web/) }]);
  });

  test("has nothing of a cluster's project, and lists its scripts", () => {
    const printed = nextSteps(choices);

    expect(JSON.stringify(files) + printed).not.toMatch(/machines|hello|cost|trial/i);
    expect(printed.match(/(?<=npm (run )?)(?!run)\w+/g)?.sort()).toEqual(
      Object.keys(JSON.parse(files["package.json"]).scripts).sort(),
    );
  });

  test("can be for a cluster that MesosCluster would refuse", () => {
    const composed = { team: "search", name: `1${LONGEST_NAME}`, region: "us-west-1" };

    expect(() => checkChoices(composed)).not.toThrow();
    expect(synthesize(composed).stacks).toHaveLength(1);
  });
});

test("the script machines writes the machines of all stacks, and removes former ones", () => {
  const moreStacks = `const staging = new TerraformStack(app, "staging");
new AwsProvider(staging, "aws", { region: "eu-west-1" });
new MesosCluster(staging, "Cluster", { name: "staging", trial: true });
new TerraformStack(app, "empty");
app.synth();`;
  const { folder } = runProject({ ...FILES, "main.ts": FILES["main.ts"].replace("app.synth();", moreStacks) });
  const former = join(folder, "machines.out/prod/prod-master-4");
  mkdirSync(former, { recursive: true });
  const log = jest.fn();

  runIn(folder, FILES["write-machines.ts"], { console: { log } });

  for (const machine of ["machines.out/prod/prod-master-3", "machines.out/staging/staging-master-1"]) {
    expect(readFileSync(join(folder, machine, "cloud-config.yaml"), "utf8")).toMatch(/^#cloud-config$/m);
    expect(log).toHaveBeenCalledWith(`Wrote ${machine}`);
  }
  expect(existsSync(former)).toBe(false);
  expect(log).toHaveBeenCalledWith("The stack empty has no machines.");
  expect(FILES[".gitignore"]).toContain("machines.out/\n");
});

test("the project's test notices a changed resource in a stack without machines", () => {
  const snapshotsWith = (name: string) => {
    const shared = `const shared = new TerraformStack(app, "shared");
new AwsProvider(shared, "aws", { region: "eu-west-1" });
new (require("@cdktf/provider-aws/lib/ecr-repository").EcrRepository)(shared, "Images", { name: "${name}" });
app.synth();`;
    const { folder, stacks } = runProject({ ...FILES, "main.ts": FILES["main.ts"].replace("app.synth();", shared) });
    const snapshots: unknown[] = [];
    runIn(folder, FILES["main.test.ts"].replace('import { stack } from "./main";', ""), {
      stack: stacks[0],
      describe: (id: string, body: () => void) => id === "shared" && body(),
      test: (_: string, body: () => void) => body(),
      expect: (value: unknown) => ({ toMatchSnapshot: () => snapshots.push(value) }),
    });
    return snapshots;
  };

  for (const name of ["shop", "store"]) {
    expect(snapshotsWith(name)).toEqual([expect.stringMatching(`Images \\(aws_ecr_repository\\)[^]*name: ${name}\n`), []]);
  }
  expect(FILES["main.test.ts"] + FILES["write-machines.ts"]).not.toContain("catch");
});

async function freePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  return port;
}

test("after SIGTERM, the application accepts a request, finishes it, and exits", async () => {
  const port = await freePort();
  const env = { ...process.env, PORT0: String(port) };
  const server = spawn("python3", ["-c", FILES["hello.py"]], { env, stdio: "ignore", timeout: 30_000, killSignal: "SIGKILL" });
  const exit = once(server, "exit");
  const answers = () =>
    fetch(`http://127.0.0.1:${port}`).then(
      ({ ok }) => ok,
      () => false,
    );
  while (server.exitCode === null && !server.killed && !(await answers())) {
    await setTimeout(100);
  }

  server.kill("SIGTERM");
  await setTimeout(700);
  const slowClient = connect(port, "127.0.0.1");
  const [answer] = await Promise.all([text(slowClient), setTimeout(2500).then(() => slowClient.write("GET / HTTP/1.0\r\n\r\n"))]);

  expect(answer).toMatch(/^HTTP\/1.0 200 [^]*\nHello from \S+\n$/);
  expect(await exit).toEqual([0, null]);
});
