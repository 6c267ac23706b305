import { spawnSync } from "child_process";
import { readdirSync, readFileSync, writeFileSync } from "fs";
import { join } from "path";
import { EMULATOR } from "../../../cli/commands/local/images";
import { savedDirectory } from "../../support/inputs/user-files";
import { Project } from "../../support/projects/project";
import { closedMasters } from "./closed-masters";

const project = new Project();
const write = (name: string, text: string) => writeFileSync(join(project.folder, name), text, { mode: 0o755 });
const engine = (name: string, info: object) =>
  write(name, `#!/bin/sh\necho $1 >> ~/calls\ncase $1 in info) echo '${JSON.stringify(info)}' ;; ps) ;; *) exit 1 ;; esac`);

beforeAll(() => {
  project.synthesize(closedMasters);
  write("cdktf.json", JSON.stringify({ app: 'cp -r cdktf.out "$CDKTF_OUTDIR"' }));
  ["cdktf", "cdktn"].forEach((name) => write(name, "#!/bin/sh\nexec mesos-constructs local synthesize"));
  write("terraform", "#!/bin/sh\n");
  engine("podman", { host: { security: { rootless: true } } });
});
afterAll(() => project.remove());

test.each([
  [2 ** 30, [], /the new machines need about \S+ GiB of memory, and only \S+ GiB are free; .*--ignore-memory\n$/],
  [2 ** 30, ["--ignore-memory"], /privileged container[^]*no terminal for a confirmation; add --yes\n$/],
  [0, [], /docker does not answer .* podman is rootless.*"sudo podman"\n$/],
])("local up starts nothing with %d bytes of memory and the options %j", async (MemTotal, options, message) => {
  engine("docker", { MemTotal });
  const { status, stdout, stderr } = await project.run("local", "up", ...options);
  expect([status, stdout + stderr]).toEqual([1, expect.stringMatching(message)]);
  expect(readFileSync(join(project.folder, "calls"), "utf8")).not.toMatch(/run|build|pull/);
  expect(readdirSync(join(project.folder, ".cache/mesos-constructs"))).toEqual([]);
});

test.each([
  [{ ServerVersion: "20.10.24+dfsg1" }, true],
  [{ ServerVersion: "28.0.0" }, false],
  [{ ServerVersion: "27.5.1", OperatingSystem: "Docker Desktop" }, false],
])("with the engine %j, local up warns about the network before it asks: %s", async (info, warns) => {
  engine("docker", { MemTotal: 2 ** 30, ...info });
  const { stdout } = await project.run("local", "up", "--ignore-memory");
  expect(stdout).toContain("privileged container");
  expect(stdout.includes("other computers in your network can reach")).toBe(warns);
});

test("on macOS, local up advises a rootful machine for Podman", () => {
  engine("docker", {});
  write("macos.js", 'Object.defineProperty(process, "platform", { value: "darwin" });');
  const words = ["--require=./macos.js", project.program, "local", "up"];
  const { stderr } = spawnSync(process.execPath, words, { cwd: project.folder, env: project.environment });
  expect(String(stderr)).toMatch(/podman is rootless.*podman machine set --rootful; podman machine start\n$/);
});

test("local up refuses an engine on a different computer", async () => {
  write("docker", `#!/bin/sh\ncase $1 in info) echo '{"MemTotal": 1}' ;; context) echo ssh://me@server.invalid ;; esac`);
  expect((await project.run("local", "up")).stderr).toContain("docker runs its containers on a different computer");
});

test("local down --purge removes its images even if a killed build still uses them", async () => {
  write(
    "docker",
    `#!/bin/sh
case $1 in
  info) echo '{"MemTotal": 1}' ;;
  images) echo localhost/mesos-constructs:debian-12; echo example/shop:1 ;;
  rmi) [ $2 = --force ] && echo $3 >> ~/removed ;;
esac`,
  );
  expect((await project.run("local", "down", "--purge")).status).toBe(0);
  expect(readFileSync(join(project.folder, "removed"), "utf8")).toBe("localhost/mesos-constructs:debian-12\n");
});

test("local run runs nothing without a local cluster", async () => {
  expect(await project.run("local", "run", "--", "echo", "ran")).toEqual({
    status: 1,
    stdout: "",
    stderr: expect.stringContaining("has no local cluster; run"),
  });
});

test.each([
  ["local", "apply", true],
  ["real", "apply", false],
  ["real", "-chdir=../local apply", true],
  ["local", "-chdir=../real apply", false],
  ["local", "-no-color -chdir=../real apply", false],
  ["real", "-no-color apply", false],
  ["real", "version -json", true],
])("in the %s stack, terraform %s runs: %s", (folder, words, runs) => {
  const stacks = savedDirectory({ "local/cdk.tf.json": '{"//":{"emulator": "name"}}', "real/cdk.tf.json": "{}" });
  const env = { PATH: process.env.PATH, EMULATOR_NAME: "name", EMULATOR_TERRAFORM: "echo" };
  const { status, stdout } = spawnSync("sh", [join(EMULATOR, "bin/terraform"), ...words.split(" ")], {
    cwd: join(stacks, folder),
    env,
  });
  expect([status, String(stdout)]).toEqual(runs ? [0, `${words}\n`] : [1, ""]);
});
