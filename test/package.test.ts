import { execFile, spawnSync } from "child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { promisify } from "util";
import { ModuleKind } from "typescript";
import { SynthesizedCluster } from "../lib";
import { UNATTENDED } from "../scripts/embedded-aws/terraform";
import { Synthesized } from "./support/cluster";
import { describeUnless } from "./support/describe-unless";
import { commitProject, ConsumerApp, run, TIMEOUT } from "./support/installed-package";
import { IS_LONG_RUN } from "./support/long-run";
import { NEWEST_NODE, OLDEST_NODE, withNode } from "./support/node-versions";
import { EXAMPLES } from "./support/scenarios/examples";
import { snippets } from "./support/snippets/snippets";
import { platformWithTerrain } from "./support/terrain-app";

const ROOT = join(__dirname, "..");

const QUICK_NPM = { npm_config_prefer_offline: "true", npm_config_audit: "false", npm_config_fund: "false" };

/** Unlike `npm ping`, this also works with mirrors. */
const registry = spawnSync("npm", ["view", "cdktf", "version", "--fetch-retries=0"]).status === 0;

describeUnless(registry ? [] : ["an npm registry"], "the npm package", () => {
  let folder: string;
  let app: ConsumerApp;

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), "package-"));
    const example = snippets().find(({ code }) => code.includes("new App()"));
    app = new ConsumerApp(join(folder, "cdktf"), example?.code ?? "");
    // An install from a git URL builds the package again, which takes minutes.
    await app.install(IS_LONG_RUN ? await commitProject(join(folder, "repository")) : await tarball());
  }, TIMEOUT);

  let packed: Promise<string> | undefined;
  const tarball = () =>
    (packed ??= run(ROOT, "npm", "pack", "--pack-destination", folder).then(() =>
      join(folder, readdirSync(folder).filter((file) => file.endsWith(".tgz"))[0]),
    ));

  afterAll(() => rmSync(folder, { recursive: true }));

  test("runs the README's first app", async () => {
    expect(await app.synthesize(ModuleKind.CommonJS)).toContain("aws_instance");
  });

  // The bundler escapes only strings. One character such as an arrow in a regular expression doubles the memory of the whole source.
  test("has a library of plain ASCII", () => {
    const lines = readFileSync(join(ROOT, "build/index.js"), "utf8").split("\n");
    expect(lines.filter((line) => /\P{ASCII}/u.test(line))).toEqual([]);
  });

  test("works in ES modules", async () => {
    expect(await app.synthesize(ModuleKind.ES2022)).toContain("aws_instance");
  });

  test.each(["CommonJS", "Node16"] as const)("has valid types for strict %s projects", (module) => {
    expect(app.typeErrors(ModuleKind[module])).toEqual([]);
  });

  test.each([
    [NEWEST_NODE, "cdktn"],
    [OLDEST_NODE, "cdktf"],
  ])(
    "synthesizes the app of docs/getting-started.md with Node.js %s and %s",
    async (version, cli) => {
      // The second page installs the predecessor of cdktn.
      const guide = ["docs/getting-started.md", "docs/upgrading.md"]
        .map((page) => readFileSync(join(ROOT, page), "utf8"))
        .join("");
      const found = (pattern: RegExp) => pattern.exec(guide)?.[1] ?? `no match for ${pattern}`;
      const cwd = join(folder, cli);
      // The folder for cdktf is that of the tests above, so that npm unpacks the AWS provider once less.
      mkdirSync(cwd, { recursive: true });
      writeFileSync(join(cwd, "cdktf.json"), found(/```json\n([^`]*)/));
      writeFileSync(join(cwd, "main.ts"), found(/```ts\n([^`]*)/));
      const install = found(new RegExp(`(npm install \\S+ ${cli}-cli@[^\n\`]*)`)).replace(/\S+\.tgz/, await tarball());
      const commands = ["npm init --yes", install, `npx ${cli} synth`, "npx --no-install mesos-constructs --help"];
      const home = { CDKTF_HOME: cwd, CDKTF_DISABLE_PLUGIN_CACHE_ENV: "1" };
      const env = { ...process.env, ...UNATTENDED, ...home, ...withNode(version), ...QUICK_NPM };
      const { stdout } = await promisify(execFile)("sh", ["-c", commands.join(" && ")], { cwd, env });
      expect(stdout).toContain("create-secrets");
      const installed = readdirSync(join(cwd, "node_modules/mesos-constructs"));
      const folders = ["build", "docs", "emulator", "examples", "programs", "test"];
      expect(installed.filter((name) => !/[A-Z.]/.test(name)).sort()).toEqual(folders);
      const stack = readFileSync(join(cwd, "cdktf.out/stacks/my-cluster/cdk.tf.json"), "utf8");
      expect(SynthesizedCluster.fromJson(stack).machines).toHaveLength(3);
      // Without other programs in its PATH, the early check can ask nobody.
      const input = JSON.stringify({ stack: "my-cluster", laterStacks: [], values: [] });
      const options = { cwd: join(cwd, "cdktf.out/stacks/my-cluster"), env: { PATH: cwd, EARLY_CHECK_INPUT: input } };
      const early = await promisify(execFile)(process.execPath, ["early-check.cjs"], options);
      expect(early.stdout).toMatch(/^Not checked:[^]*curl is not in the PATH[^]*could not run (\d+) of its \1 checks/);
    },
    TIMEOUT,
  );

  test(
    "runs the jest setup of docs/testing.md in that app",
    async () => {
      const guide = readFileSync(join(ROOT, "docs/testing.md"), "utf8");
      const cwd = join(folder, "cdktn");
      const main = readFileSync(join(cwd, "main.ts"), "utf8").replace("const stack", "export const stack");
      const shell = (command: string) =>
        promisify(execFile)("sh", ["-c", command], { cwd, env: { ...process.env, ...QUICK_NPM } });
      [...guide.matchAll(/```\w+ title="(.+)"\n([^`]*)/g)].forEach(([, name, text]) => writeFileSync(join(cwd, name), text));
      writeFileSync(join(cwd, "main.ts"), main);
      const { stderr } = await shell(`${/npm install .*/.exec(guide)?.[0]} && npx jest --ci=false`);
      expect(stderr).toContain("1 snapshot written");
      writeFileSync(join(cwd, "main.ts"), main.replace("mem:1024", "mem:1536"));
      await expect(shell("npx jest --ci")).rejects.toThrow(/\n *- .*mem:1024.*\n *\+ .*mem:1536/);
      writeFileSync(join(cwd, "main.ts"), main.replace('"Masters", {', '"Masters", { colour: "red",'));
      await expect(shell("npx jest --ci")).rejects.toThrow("the property colour does not exist");
    },
    TIMEOUT,
  );

  test(
    "synthesizes the same cluster with the packages of docs/upgrading.md",
    async () => {
      // It uses the null provider and every file format, so this also compares the bundle with the sources.
      const terrain = await platformWithTerrain(join(folder, "terrain"), await tarball());
      const [actual, expected] = [terrain, JSON.stringify(Synthesized.of(EXAMPLES.platform()).json)].map((json) => {
        const { machines, edges } = SynthesizedCluster.fromJson(json);
        const addresses = Object.values<object>(JSON.parse(json).resource).flatMap((byName) => Object.keys(byName));
        return { addresses: addresses.sort(), edges, machines: machines.map(({ text }) => text) };
      });
      expect(JSON.parse(terrain)["//"].metadata.version).toMatch(/^0\.24\./);
      expect(actual).toEqual(expected);
    },
    TIMEOUT,
  );
});
