import { execFile } from "child_process";
import { once } from "events";
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "fs";
import { createServer } from "http";
import { AddressInfo } from "net";
import { tmpdir } from "os";
import { join } from "path";
import { text } from "stream/consumers";
import { promisify } from "util";
import { terraformProgram, UNATTENDED } from "../../../scripts/embedded-aws/terraform";

const folder = mkdtempSync(join(tmpdir(), "remote-backend-"));

let state = "";
let lock: string | undefined;
/** The number of refusals after which a foreign lock ends. */
let refusalsLeft = Infinity;

/** Terraform's http backend. */
const server = createServer(async (request, response) => {
  const body = await text(request);
  if (request.method === "LOCK" && lock !== undefined && refusalsLeft-- > 0) {
    response.writeHead(423).end(lock);
    return;
  }
  if (request.method === "POST") {
    state = body;
  } else if (request.method !== "GET") {
    lock = request.method === "LOCK" ? body : undefined;
  }
  response.end(request.method === "GET" ? state : "");
});

beforeAll(async () => {
  await once(server.listen(0, "127.0.0.1"), "listening");
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  const stack = {
    terraform: { backend: { http: { address, lock_address: address, unlock_address: address } } },
    resource: { terraform_data: { first: { input: "a" }, second: { input: "b" } } },
  };
  writeFileSync(join(folder, "cdk.tf.json"), JSON.stringify(stack));
});
afterAll(() => {
  server.close();
  rmSync(folder, { recursive: true });
});

/** Evaluates an expression with the commands' `terraform`, in a process of its own, because the class reads the environment. */
async function withTerraform(expression: string): Promise<{ result: unknown; stderr: string }> {
  const code = `const terraform = new (require("./cli/cluster/terraform").Terraform)(process.argv[1]);
    (async () => console.log(JSON.stringify((await ${expression}) ?? null)))();`;
  const { stdout, stderr } = await promisify(execFile)(process.execPath, ["-r", "tsx/cjs", "-e", code, folder], {
    cwd: join(__dirname, "../../.."),
    env: { ...UNATTENDED, PATH: process.env.PATH, HOME: folder, TERRAFORM_BINARY_NAME: terraformProgram().command },
  });
  return { result: JSON.parse(stdout), stderr };
}

const ADDRESSES = "terraform.state().then((state) => [...state.keys()])";

// Each test continues with the state of the previous one.
test("commands initialize the backend, and find it empty", async () => {
  expect((await withTerraform(ADDRESSES)).result).toEqual([]);
});

test("commands wait for a lock, name it, and apply a saved plan", async () => {
  [lock, refusalsLeft] = [JSON.stringify({ ID: "lock-of-ci" }), 2];
  const { stderr } = await withTerraform("terraform.withPlan([], (_, apply) => apply())");
  expect(stderr).toMatch(/for a different run of Terraform to unlock the state.* force-unlock lock-of-ci$/m);
  expect([lock, existsSync(join(folder, "terraform.tfstate"))]).toEqual([undefined, false]);
  expect(state).toContain("second");
});

test("commands read a locked state in a new checkout", async () => {
  rmSync(join(folder, ".terraform"), { recursive: true });
  [lock, refusalsLeft] = [JSON.stringify({ ID: "lock-of-ci" }), Infinity];
  expect(
    (await withTerraform(`Promise.all([await ${ADDRESSES}, terraform.preview().then(({ changes }) => changes)])`)).result,
  ).toEqual([["terraform_data.first", "terraform_data.second"], []]);
  lock = undefined;
});

test("commands evaluate an expression, and forget a resource", async () => {
  expect((await withTerraform('terraform.evaluate("upper(terraform_data.first.output)")')).result).toBe("A");
  expect((await withTerraform(`terraform.forget(["terraform_data.first"]).then(() => ${ADDRESSES})`)).result).toEqual([
    "terraform_data.second",
  ]);
  expect(lock).toBeUndefined();
});
