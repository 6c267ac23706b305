import { readdirSync, statSync, writeFileSync } from "fs";
import { join } from "path";
import { ModuleKind, ScriptTarget, transpileModule } from "typescript";
import { version } from "../../package.json";
import { PROJECT } from "../../scripts/embedded-aws/folders";
import { brokenLinks, filesIn, read } from "../support/manual";
import { TIMEOUT } from "../support/package/installed-package";
import { PythonProject } from "../support/package/release";
import { temporaryFolder } from "../support/tools";

jest.setTimeout(TIMEOUT);

const project = new PythonProject(temporaryFolder());
const [ARCHIVE, WHEEL] = [`mesos-constructs-${version}.tgz`, `mesos_constructs-${version}-py3-none-any.whl`];
/** The folder with the README in each installed package. */
const roots = { npm: join(project.folder, "package"), Python: "" };

beforeAll(async () => {
  await project.install();
  await project.shell(`tar -xzf ${ARCHIVE}`);
  roots.Python = (await project.shell('echo "$PWD"/.venv/lib/python*/site-packages/mesos_constructs/package')).trim();
});

test("a release has both packages with their checksums", async () => {
  expect(await project.shell("sha256sum --check SHA256SUMS")).toBe(`${ARCHIVE}: OK\n${WHEEL}: OK\n`);
  expect(readdirSync(project.folder).filter((name) => /\.(tgz|whl)$/.test(name))).toEqual([ARCHIVE, WHEEL]);
});

test.each(["npm", "Python"] as const)("the package for %s has the manual, and all its links work there", (language) => {
  expect(filesIn("", roots[language])).toEqual(expect.arrayContaining(["README.md", "SECURITY.md", ...filesIn("docs")]));
  expect(brokenLinks(roots[language])).toEqual([]);
});

test("the wheel has the programs of machines and of the emulator, and they stay executable", () => {
  const programs = (root: string) =>
    ["programs", "emulator"]
      .flatMap((name) => filesIn(name, root))
      .map((path) => [path, statSync(join(root, path)).mode & 0o100]);
  expect(programs(roots.Python)).toEqual(programs(PROJECT));
});

describe("the example in Python", () => {
  const stackIn = (folder: string) => JSON.parse(project.read(`${folder}/stacks/production/cdk.tf.json`));

  beforeAll(() => project.shell(".venv/bin/python main.py"));

  test("synthesizes the same stack as the example production in TypeScript", async () => {
    const main = read("examples/production/main.ts").replace(/^import .*"\.\/stack";$/m, "");
    const code = read("examples/production/stack.ts") + main;
    const { outputText } = transpileModule(code, {
      compilerOptions: { module: ModuleKind.CommonJS, target: ScriptTarget.ES2022 },
    });
    writeFileSync(join(project.folder, "production.js"), outputText.replace('"../../lib"', '"./package/"'));
    await project.shell(`CDKTF_OUTDIR=typescript NODE_PATH="${PROJECT}/node_modules" node production.js`);
    expect(Object.keys(stackIn("cdktf.out").resource.aws_instance).length).toBeGreaterThan(3);
    expect(stackIn("cdktf.out")).toEqual(stackIn("typescript"));
  });

  test("can run the commands, also as the manual and the messages write them", async () => {
    expect(await project.shell(".venv/bin/mesos-constructs --version")).toBe(`${version}\n`);
    const npx = 'npm_config_cache="$PWD/.npm" npx --offline --no-install';
    expect(await project.shell(`${npx} mesos-constructs cost`)).toMatch(/US dollars a month/);
    await expect(project.shell(".venv/bin/mesos-constructs cost other")).rejects.toMatchObject({
      code: 1,
      stderr: "mesos-constructs: cdktf.out has no stack other; use one of production\n",
    });
  });

  test("gets a message with the fix if Node.js is missing", async () => {
    await expect(project.shell("PATH=$PWD/.venv/bin mesos-constructs --version")).rejects.toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/^mesos-constructs: cannot start node \(.*\); install Node\.js/),
    });
  });
});
