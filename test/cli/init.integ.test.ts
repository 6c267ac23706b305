import { spawn } from "child_process";
import { once } from "events";
import { mkdtempSync } from "fs";
import { AddressInfo, connect, createServer } from "net";
import { join } from "path";
import { text } from "stream/consumers";
import { setTimeout } from "timers/promises";
import * as cdktf from "cdktf";
import { transformSync } from "esbuild";
import { estimate } from "../../cli/commands/cost/estimate";
import { checkChoices, Choices, MONTHLY_DOLLARS } from "../../cli/commands/init/choices";
import { projectFiles } from "../../cli/commands/init/project";
import { writeFiles } from "../../cli/scaffold/write-files";
import { readStacks } from "../../cli/stacks/stacks";
import * as library from "../../lib";
import libraryPackage from "../../package.json";
import { temporaryFolder } from "../support/tools";

const LONGEST_NAME = "a".repeat(24);
const CHOICES = { name: "prod", region: "eu-west-1" };
const FILES = projectFiles(CHOICES, libraryPackage, "v22.19.0");

const scratch = temporaryFolder();

/** Runs the `main.ts` of a new project. */
function synthesize(choices: Choices): { stack: cdktf.TerraformStack; output: string } {
  const folder = mkdtempSync(join(scratch, "project-"));
  const output = join(folder, "cdktf.out");
  const files = projectFiles(choices, libraryPackage, process.version);
  writeFiles(folder, Object.entries(files));

  const App = cdktf.App.bind(undefined, { outdir: output, context: JSON.parse(files["cdktf.json"]).context });
  const load = (name: string) => ({ cdktf: { ...cdktf, App }, "mesos-constructs": library })[name] ?? jest.requireActual(name);
  const { code } = transformSync(files["main.ts"], { loader: "ts", format: "cjs" });
  const stack = new Function("require", "module", "__dirname", `${code}return stack;`)(load, {}, folder);
  return { stack, output };
}

test.each([
  ["trial", []],
  ["production", [expect.stringContaining("[ack: alarms-without-actions]")]],
] as const)("the %s size costs what init says, and has no avoidable warning", (size, warnings) => {
  const { stack, output } = synthesize({ ...CHOICES, name: LONGEST_NAME, trial: size === "trial" });
  const { most } = estimate(readStacks({ output }, []), undefined);

  expect(MONTHLY_DOLLARS[size]).toBe(Math.ceil(most / 10) * 10);
  expect(library.SynthesizedCluster.fromStack(stack).warnings).toEqual(warnings);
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
