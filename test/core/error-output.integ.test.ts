import { spawnSync } from "child_process";
import { mkdtempSync, rmSync, writeFileSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";

const ROOT = join(__dirname, "../..");

/** Runs an app whose second line is the code. It runs in a callback, whose stack lacks the frame of the tests' loader. */
function run(code: string): { status: number | null; stderr: string } {
  const folder = mkdtempSync(join(tmpdir(), "app-"));
  const modules = [join(ROOT, "lib"), join(ROOT, "test/support/cluster")].map((path) => `require(${JSON.stringify(path)})`);
  const setup = `Object.assign(globalThis, ${modules.join(", ")}); const stack = newStack();`;
  writeFileSync(join(folder, "main.js"), `${setup} setImmediate(() => {\n${code}\n});`);
  const { status, stderr } = spawnSync(
    process.execPath,
    ["--require=./scripts/test-runner/require-typescript", join(folder, "main.js")],
    {
      cwd: ROOT,
      encoding: "utf8",
    },
  );
  rmSync(folder, { recursive: true });
  return { status, stderr };
}

test("an app prints a mistake once, with its own line and no other frames", () => {
  const { status, stderr } = run('new ZooKeeperEnsemble(stack, "Zk", { network: newNetwork(stack), instanceType: "t3.nano" });');
  expect(stderr).toMatch(/^ConfigurationError: \[\w+\/Zk\/Nodes\/zk-1\] the heaps .*\n {4}at .*main\.js:2:1\)?\n$/);
  expect(status).toBe(1);
});

test("an app prints only the messages of validations", () => {
  const { status, stderr } = run(`const zooKeeper = new ZooKeeperEnsemble(stack, "Zk", { network: newNetwork(stack) });
    new MesosMasters(stack, "Masters", { zooKeeper, security: ClusterSecurity.open(), ...NO_ACCESS, authentication: { http: false } });
    stack.node.root.synth();`);
  expect(stderr).toMatch(/^ConfigurationError: \[\w+\/Masters\] authentication.credentials must not be empty.*\n$/);
  expect(status).toBe(1);
});

test("other errors keep Node's complete report", () => {
  expect(run('try { Size.bytes(-1); } catch { throw new RangeError("other"); }').stderr).toMatch(
    /RangeError: other[^]*node:internal/,
  );
});

test("an app's own handler gets the error", () => {
  expect(run('process.on("uncaughtException", () => (process.exitCode = 7)); Size.bytes(-1);')).toEqual({
    status: 7,
    stderr: "",
  });
});
