import { execFile, spawnSync } from "child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { promisify } from "util";
import { ModuleKind } from "typescript";
import { SynthesizedCluster } from "../lib";
import { Synthesized } from "./support/cluster";
import { describeUnless } from "./support/describe-unless";
import { IS_LONG_RUN } from "./support/long-run";
import { commitProject, ConsumerApp, run, TIMEOUT } from "./support/package/installed-package";
import { NEWEST_NODE, OLDEST_NODE } from "./support/package/node-versions";
import { NewProject } from "./support/projects/new-project";
import { platformWithTerrain } from "./support/projects/terrain-app";
import { EXAMPLES } from "./support/scenarios/examples";
import { snippets } from "./support/snippets/snippets";

const ROOT = join(__dirname, "..");

const LIBRARY = "node_modules/mesos-constructs";
const STACK = "cdktf.out/stacks/my-cluster/cdk.tf.json";

jest.setTimeout(TIMEOUT);

/** Runs the program beside the stack. Without other programs in its PATH, it can ask nobody. */
async function expectEarlyCheck({ folder }: NewProject): Promise<void> {
  const input = JSON.stringify({ stack: "my-cluster", laterStacks: [], values: [] });
  const options = { cwd: join(folder, STACK, ".."), env: { PATH: folder, EARLY_CHECK_INPUT: input } };

  const { stdout } = await promisify(execFile)(process.execPath, ["early-check.cjs"], options);
  expect(stdout).toMatch(/^Not checked:[^]*curl is not in the PATH[^]*could not run (\d+) of its \1 checks/);
}

/** Unlike `npm ping`, this also works with mirrors. */
const registry = spawnSync("npm", ["view", "cdktf", "version", "--fetch-retries=0"]).status === 0;

describeUnless(registry ? [] : ["an npm registry"], "the npm package", () => {
  let folder: string;
  let app: ConsumerApp;

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), "package-"));
    const example = snippets().find(({ code }) => code.includes("new App()"));
    app = new ConsumerApp(join(folder, "app"), example?.code ?? "");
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

  describe("init from the packed file", () => {
    let project: NewProject;

    beforeAll(async () => {
      // npx never deletes what it has installed, so it gets a temporary cache that shares only the downloads.
      const [cache, usual] = [join(folder, "cache"), await run(ROOT, "npm", "config", "get", "cache")];
      mkdirSync(cache);
      symlinkSync(join(usual.trim(), "_cacache"), join(cache, "_cacache"));

      project = new NewProject(join(folder, "newest"), NEWEST_NODE);
      await project.shell(`npx --cache="${cache}" --yes --package="${await tarball()}" mesos-constructs init`);
    });

    test("installs the whole library from the project's own copy", () => {
      const { packages } = JSON.parse(project.read("package-lock.json"));
      const filesIn = (root: string) => readdirSync(join(root, LIBRARY), { recursive: true, encoding: "utf8" });
      const folders = readdirSync(join(project.folder, LIBRARY)).filter((name) => !/[A-Z.]/.test(name));

      expect(packages[""].dependencies["mesos-constructs"]).toMatch(/^file:mesos-constructs-[^/]+\.tgz$/);
      expect(folders.sort()).toEqual(["build", "docs", "emulator", "examples", "programs", "test"]);
      expect(filesIn(project.folder)).toEqual(expect.arrayContaining(filesIn(join(folder, "app"))));
    });

    test("leads to a test that passes in CI, and to a stack", async () => {
      expect(await project.shell("npm test")).toMatch(/Snapshots: +2 passed, 2 total/);
      expect(readdirSync(project.folder)).not.toContain("cdktf.out");

      expect(await project.shell("npm run machines")).toContain("cdktn synth");
      expect(project.read("machines.out/my-cluster/my-cluster-master-1/cloud-config.yaml")).toContain("#cloud-config");
      expect(SynthesizedCluster.fromJson(project.read(STACK)).settings["Cluster/Hello"]).toContain("instances: 2");
      await expectEarlyCheck(project);
    });

    test("has a test that shows a changed flag and a new warning, and leaves the stack alone", async () => {
      const before = project.read(STACK);
      project.edit("trial: false", "masters: { flags: { maxAgentPingTimeouts: 7 } }");
      project.edit("app.synth", 'require("cdktf").Annotations.of(stack).addWarning("no owner");\napp.synth');

      await expect(project.shell("npx jest")).rejects.toThrow(/\+ .*max_agent_ping_timeouts: 7[^]*\+ .*no owner/);
      expect(project.read(STACK)).toBe(before);
    });

    test("has a test that uses the context of cdktf.json", async () => {
      project.edit('"Cluster", {', '"Cluster", { colour: "red",');

      await expect(project.shell("npx jest")).rejects.toThrow(/failed to run[^]*the property colour does not exist/);
    });
  });

  test(`init writes a project that works with Node.js ${OLDEST_NODE}`, async () => {
    const project = new NewProject(join(folder, "oldest"), OLDEST_NODE);
    await project.shell("../app/node_modules/.bin/mesos-constructs init --trial");

    expect(await project.shell("npm run cost")).toMatch(/cdktf synth[^]*my-cluster: about \d+ US dollars/);
    await expectEarlyCheck(project);
  });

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
