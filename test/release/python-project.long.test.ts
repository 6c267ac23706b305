import { writeFileSync } from "fs";
import { basename, join } from "path";
import { version } from "../../package.json";
import { PROJECT, WORK } from "../../scripts/embedded-aws/folders";
import { terraformEnvironment } from "../../scripts/embedded-aws/terraform-environment";
import { read } from "../support/manual";
import { TIMEOUT } from "../support/package/installed-package";
import { PythonProject } from "../support/package/release";
import { demo } from "../support/projects/demo";
import { temporaryFolder } from "../support/tools";

jest.setTimeout(TIMEOUT);

const project = new PythonProject(temporaryFolder());
const write = (path: string, text: string) => writeFileSync(join(project.folder, path), text);
const [, GUIDES_APP] = /^```python\n([^]*?)^```$/m.exec(read("docs/python.md")) ?? [];

beforeAll(() => project.install());

test("the example's snapshot test shows a changed property", async () => {
  expect(await project.shell(".venv/bin/pytest --snapshot-update")).toContain("1 snapshot generated");
  expect(await project.shell(".venv/bin/pytest")).toContain("1 snapshot passed");
  write("main.py", project.read("main.py").replace("minutes(5)", "minutes(7)"));
  await expect(project.shell(".venv/bin/pytest")).rejects.toMatchObject({
    stdout: expect.stringMatching(/- .*offer_timeout: 5mins.*\n.*\+ .*offer_timeout: 7mins/),
  });
});

test("objects keep their classes, and a wrong value raises the library's message", async () => {
  write(
    "mistake.py",
    `from main import *
print(type(cluster.masters.nodes).__name__)
mesos.MesosAgentPool(stack, "Large", masters=cluster.masters, size=12000)`,
  );
  await expect(project.shell(".venv/bin/python mistake.py")).rejects.toMatchObject({
    stdout: "NodeGroup\n",
    stderr: expect.stringMatching(/\nRuntimeError: .*\[production\/Large.*size must be .* got 12000/),
  });
});

describe("with the guide's app", () => {
  beforeAll(() => write("main.py", GUIDES_APP));

  test("cdktn deploys to the emulated AWS", async () => {
    const { status, output, errors } = await demo([project.folder]);
    expect({ status, errors }).toEqual({ status: 0, errors: [] });
    expect(output).toMatch(/read back from the emulated AWS[^]*mesos-master\/cluster +my-cluster\n/);
    expect(read("outputs.txt", join(WORK, "demo", basename(project.folder)))).toContain(`"version" = "${version}"`);
  });

  test("reconfigure runs the app", async () => {
    expect(await project.shell(".venv/bin/mesos-constructs reconfigure", terraformEnvironment())).toMatch(/^Changed nothing/);
    expect(project.read("cdktf.out/stacks/my-cluster/cdk.tf.json")).toContain("my-cluster-master-3");
  });

  test("local up runs the app, and counts its machines", async () => {
    // This engine has no cache, so the command stops at its confirmation.
    write("engine", `[ "$1" = info ] && echo '{"MemTotal": 1e12}' || [ "$1" != volume ]`);
    const settings = `PATH="$PATH:${PROJECT}/node_modules/.bin" XDG_CACHE_HOME="$PWD/.cache" MESOS_CONSTRUCTS_ENGINE="sh $PWD/engine"`;
    const up = project.shell(`${settings} .venv/bin/mesos-constructs local up --ignore-memory`, terraformEnvironment());
    await expect(up).rejects.toMatchObject({
      stdout: expect.stringMatching(/^Machines: 5, /m),
      stderr: expect.stringContaining("--yes"),
    });
  });
});
