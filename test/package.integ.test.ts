import { mkdirSync, readdirSync, readFileSync, symlinkSync } from "fs";
import { join } from "path";
import { ModuleKind } from "typescript";
import { SynthesizedCluster } from "../lib";
import { expectEarlyCheck, missingRegistry, pack, README_APP } from "./package.fixtures";
import { Synthesized } from "./support/cluster";
import { describeUnless } from "./support/describe-unless";
import { ConsumerApp, run, TIMEOUT } from "./support/package/installed-package";
import { NewProject } from "./support/projects/new-project";
import { platformWithTerrain } from "./support/projects/terrain-app";
import { EXAMPLES } from "./support/scenarios/examples";
import { temporaryFolder } from "./support/tools";

const ROOT = join(__dirname, "..");

const LIBRARY = "node_modules/mesos-constructs";
const STACK = "cdktf.out/stacks/my-cluster/cdk.tf.json";

jest.setTimeout(TIMEOUT);

describeUnless(missingRegistry, "the npm package", () => {
  const folder = temporaryFolder();
  let tarball: string;
  let project: NewProject;
  /** The folder in which npx has installed the package with its peer dependencies, as `npm install` would. */
  let installation: string;
  let app: ConsumerApp;

  beforeAll(async () => {
    tarball = await pack(folder);

    // npx never deletes what it has installed, so it gets a temporary cache that shares only the downloads.
    const [cache, usual] = [join(folder, "cache"), await run(ROOT, "npm", "config", "get", "cache")];
    mkdirSync(cache);
    symlinkSync(join(usual.trim(), "_cacache"), join(cache, "_cacache"));

    project = new NewProject(join(folder, "project"));
    await project.shell(`npx --cache="${cache}" --yes --package="${tarball}" mesos-constructs init`);

    installation = join(cache, "_npx", readdirSync(join(cache, "_npx"))[0]);
    app = new ConsumerApp(join(installation, "app"), README_APP);
  });

  test("runs the README's first app, its early check, and the command", async () => {
    expect(await app.synthesize(ModuleKind.CommonJS)).toContain("aws_instance");
    await expectEarlyCheck(app.folder, "prod");

    const command = join(installation, "node_modules/.bin/mesos-constructs");
    expect(await run(app.folder, command, "cost")).toMatch(/prod: about \d+ US dollars/);
  });

  test("runs the README's first app without a deprecation warning", async () => {
    await app.synthesize(ModuleKind.CommonJS);
    await expect(run(app.folder, process.execPath, "--throw-deprecation", "main.cjs")).resolves.toBe("");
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
    test("installs the whole library from the project's own copy", () => {
      const { packages } = JSON.parse(project.read("package-lock.json"));
      const filesIn = (root: string) => readdirSync(join(root, LIBRARY), { recursive: true, encoding: "utf8" });
      const folders = readdirSync(join(project.folder, LIBRARY)).filter((name) => !/[A-Z.]/.test(name));

      expect(packages[""].dependencies["mesos-constructs"]).toMatch(/^file:mesos-constructs-[^/]+\.tgz$/);
      expect(folders.sort()).toEqual(["build", "docs", "emulator", "examples", "programs", "test"]);
      expect(filesIn(project.folder)).toEqual(expect.arrayContaining(filesIn(installation)));
    });

    test("leads to a test that passes in CI, and to a stack", async () => {
      expect(await project.shell("npm test")).toMatch(/Snapshots: +2 passed, 2 total/);
      expect(readdirSync(project.folder)).not.toContain("cdktf.out");

      expect(await project.shell("npm run machines")).toContain("cdktn synth");
      expect(project.read("machines.out/my-cluster/my-cluster-master-1/cloud-config.yaml")).toContain("#cloud-config");
      expect(SynthesizedCluster.fromJson(project.read(STACK)).settings["Cluster/Hello"]).toContain("instances: 2");
      await expectEarlyCheck(project.folder, "my-cluster");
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

  test(
    "synthesizes the same cluster with the packages of docs/upgrading.md",
    async () => {
      // It uses the null provider and every file format, so this also compares the bundle with the sources.
      const terrain = await platformWithTerrain(join(folder, "terrain"), tarball);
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
