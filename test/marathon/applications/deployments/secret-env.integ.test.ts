import { mkdtempSync, rmSync, writeFileSync } from "fs";
import { createServer } from "http";
import { AddressInfo } from "net";
import { tmpdir } from "os";
import { join } from "path";
import { TerraformStack } from "cdktf";
import { Duration, MarathonGroup, MarathonPod, Secret } from "../../../../lib";
import { shellVariables } from "../../../../lib/machine/files/formats";
import { PROXY_FILE } from "../../../../lib/machine/outbound";
import { FakeMarathon } from "../../../fakes/marathon/fake-marathon";
import { FakeMetronome } from "../../../fakes/metronome/fake-metronome";
import { FakeAws, Role } from "../../../fakes/secrets/fake-aws";
import { ENDPOINT as METRONOME, job } from "../../../metronome/jobs/jobs";
import { Synthesized } from "../../../support/cluster";
import { pythonPath, PYTHONS } from "../../../support/programs/pythons";
import { runScript, scriptOf } from "../../../support/steps/run-step";
import { application, ENDPOINT, marathonWithAccess, Options, WEB } from "../applications";

const VALUE = "Xq7\"'$(id)`\\n%{a}${b}\n\tKz9-\u00fc\u20ac\u{1f511}-Jw3\n";
const KEY = "arn:aws:kms:eu-west-1:123456789012:key/1234";
const WITH_SECRET: Options = { ...WEB, env: { USER: "web" }, secretEnv: { PASSWORD: Secret.fromParameter("/apps/password") } };
const folder = mkdtempSync(join(tmpdir(), "secret-env-"));

let aws: FakeAws;
let marathon: FakeMarathon;
let address: string;

beforeAll(async () => {
  aws = await FakeAws.start();
}, 600_000);

afterAll(async () => {
  await aws.stop();
  rmSync(folder, { recursive: true });
});

beforeEach(async () => {
  await aws.setUp({ parameters: { "/apps/password": VALUE } });
  marathon = new FakeMarathon("1.11.24");
  address = `http://127.0.0.1:${await marathon.listen()}`;
});

afterEach(() => marathon.close());

interface Run {
  readonly path?: string;
  readonly python?: string;
  readonly texts?: Record<string, string>;
  readonly environment?: Record<string, string>;
}

async function run(stack: TerraformStack, { path = "App/Deployment", python = "python3", texts, environment }: Run = {}) {
  const variables = Object.entries({ ...aws.environment, ...environment }).map(([name, value]) => `${name}=${value}`);
  const { status, stdout, stderr } = await runScript(scriptOf(stack, `${path}/values/Resource`), python, {
    "/usr/bin/python3": `env ${variables.join(" ")} ${pythonPath(python)}`,
    "RETRY_SECONDS = 60": "RETRY_SECONDS = 0.05",
    [PROXY_FILE]: join(folder, "absent"),
    [ENDPOINT]: address,
    ...texts,
  });
  expect(stdout + stderr).not.toMatch(/Xq7"|Xq7\\|Kz9-|-Jw3/);
  return { status, output: stdout + stderr };
}

/** The role of the machines, as the stack defines it. */
function roleOf(stack: TerraformStack): Role {
  const { policy } = Synthesized.of(stack).resource("aws_iam_role_policy", "Nodes/secrets");
  const filled = String(policy).replace(/arn:\$\{.*?:parameter/g, "arn:aws:ssm:eu-west-1:123456789012:parameter");
  return { name: "nodes", policies: [JSON.parse(filled)], managedPolicies: ["AmazonSSMManagedInstanceCore"] };
}

const deployed = () => marathon.apps.get(WEB.id)?.definition.env;

describe.each(PYTHONS)("with %s", (python) => {
  test("passes any text unchanged, and deploys again only if the value has changed", async () => {
    const { stack } = application(WITH_SECRET);
    await aws.setUp({ parameters: { "/apps/password": VALUE }, instances: { "127.0.0.1": roleOf(stack) } });
    expect(await run(stack, { python })).toMatchObject({ status: 0 });
    expect(deployed()).toEqual({ USER: "web", PASSWORD: VALUE });
    expect((await run(stack, { python })).output).toContain("is up to date");
    await aws.setUp({ parameters: { "/apps/password": "second" } });
    expect((await run(stack, { python })).output).toContain("/web/server.env.PASSWORD: changed\n");
    expect(deployed()).toEqual({ USER: "web", PASSWORD: "second" });
    expect(marathon.violations).toEqual([]);
  });

  test.each([
    [422, JSON.stringify({ message: `bad ${VALUE}`, details: [{ path: "/env", errors: [JSON.stringify(VALUE)] }, { VALUE }] })],
    [400, `${"x".repeat(188)}${VALUE}`],
    [503, JSON.stringify({ message: VALUE.slice(0, -3) })],
  ])("hides the value in a response with HTTP %d", async (status, body) => {
    marathon.hook = ({ method }, _, response) => method === "PUT" && Boolean(response.writeHead(status).end(body));
    const result = await run(application({ ...WITH_SECRET, timeout: Duration.seconds(1) }).stack, { python });
    expect(result).toEqual({ status: 1, output: expect.stringContaining("(secret)") });
  });

  test("fails before any request if the parameter does not exist", async () => {
    const { stack } = application({ ...WEB, secretEnv: { A: Secret.fromParameter("/apps/absent") } });
    expect(await run(stack, { python })).toEqual({
      status: 1,
      output:
        "mesos-constructs: [test/App] cannot read /apps/absent for secretEnv.A: it does not exist in this account and region; create it, and deploy again\n",
    });
    expect(marathon.requests).toEqual([]);
  });

  test("passes the numbers and booleans of a secret as text, and reads a parameter by its ARN", async () => {
    const secrets = { db: '{"port": 5432, "version": 16.10, "ssl": true}' };
    const { db } = await aws.setUp({ secrets, parameters: { "/apps/password": VALUE } });
    // Only a reference can be an ARN.
    const texts = { "/reference": "arn:aws:ssm:eu-west-1:123456789012:parameter/apps/password" };
    const [A, B, C] = ["port", "version", "ssl"].map((field) => Secret.fromSecretsManager(`${db}:${field}::`));
    const { stack } = application({ ...WEB, secretEnv: { A, B, C, D: Secret.fromParameter("/reference") } });
    expect((await run(stack, { python, texts })).output).not.toContain("cannot read");
    expect(deployed()).toEqual({ A: "5432", B: "16.10", C: "true", D: VALUE });
  });

  test("names the fix for a machine without a role", async () => {
    await aws.setUp({ withoutRole: true });
    expect((await run(application(WITH_SECRET).stack, { python })).output).toContain("the instance metadata has no role");
  });
});

test("hides old and new values in differences and in the failures of tasks", async () => {
  marathon.addDeployed({ id: WEB.id, cmd: `serve --password ${VALUE}`, env: { PASSWORD: "previous-value" } });
  marathon.progress = () => ({ running: 0, healthy: 0, done: false });
  marathon.lastTaskFailure = { state: "TASK_FAILED", message: `docker run -e A=previous-value -e B=${VALUE.slice(0, 12)}` };
  const { output } = await run(application({ ...WITH_SECRET, timeout: Duration.seconds(1) }).stack);
  expect(output).toContain('/web/server.cmd: "serve --password (secret)" -> ');
  expect(output).toContain("last failure: TASK_FAILED docker run -e A=(secret) -e B=(secret)\n");
});

test("prints no value when the program crashes", async () => {
  const texts = { "def deploy(step):\n": "def deploy(step):\n  raise KeyError(step.config)\n" };
  const result = await run(application(WITH_SECRET).stack, { texts });
  expect(result).toEqual({ status: 1, output: expect.stringContaining("[test/App] unexpected KeyError\n") });
});

test("waits for a new permission", async () => {
  const denied = [400, '{"__type":"AccessDeniedException"}'] as const;
  await aws.setUp({ parameters: { "/apps/password": VALUE }, failures: [denied, denied] });
  const result = await run(application(WITH_SECRET).stack);
  expect(result).toEqual({ status: 0, output: expect.stringContaining("waiting for access to /apps/password\n") });
});

test("allowedSecrets lets the role read its paths with its keys, and no other parameter", async () => {
  const { stack } = marathonWithAccess(undefined, { allowedSecrets: { parameterPaths: ["/apps"], kmsKeyArns: [KEY] } });
  await aws.setUp({
    parameters: { "/apps/password": VALUE, "/apps-admin/password": VALUE },
    kmsKeys: { "/apps/password": KEY },
    instances: { "127.0.0.1": roleOf(stack) },
  });
  const refused = await run(application({ ...WEB, secretEnv: { A: Secret.fromParameter("/apps-admin/password") } }).stack);
  expect(refused).toEqual({ status: 1, output: expect.stringContaining("add it and its KMS key to allowedSecrets") });
  expect(marathon.requests).toEqual([]);
  expect(await run(application(WITH_SECRET).stack)).toMatchObject({ status: 0 });
});

test("reads fields of Secrets Manager with one request, and rejects values that no variable can hold", async () => {
  const secrets = { db: JSON.stringify({ user: "shop", password: VALUE, none: null, hosts: ["a"], zero: "a\0" }) };
  const { db } = await aws.setUp({ secrets });
  const field = (jsonField: string) => Secret.fromSecretsManager(db, { jsonField });
  await run(application({ ...WEB, secretEnv: { A: field("user"), B: field("password"), C: Secret.unsafePlainText("c") } }).stack);
  expect(deployed()).toEqual({ A: "shop", B: VALUE, C: "c" });
  expect(await aws.secretRequests()).toHaveLength(1);
  for (const name of ["absent", "none", "hosts", "zero"]) {
    const { output } = await run(application({ ...WEB, secretEnv: { A: field(name) } }).stack);
    expect(output).toContain(`for secretEnv.A must be a JSON object with one value in the field ${name}`);
  }
});

test("reaches AWS through the machine's proxy, and the metadata service directly", async () => {
  const urls: unknown[] = [];
  const proxy = createServer(({ url }, response) => response.end(urls.push(url) && '{"Parameter":{"Value":"proxied"}}'));
  await new Promise<void>((resolve) => proxy.listen(0, "127.0.0.1", resolve));
  const file = join(folder, "proxy.env");
  const { port } = proxy.address() as AddressInfo;
  writeFileSync(file, shellVariables(Object.entries({ http_proxy: `http://127.0.0.1:${port}`, no_proxy: "127.0.0.1" })));
  const AWS_ENDPOINT_URL = aws.environment.AWS_ENDPOINT_URL.replace("127.0.0.1", "localhost");
  await run(application(WITH_SECRET).stack, { texts: { [PROXY_FILE]: file }, environment: { AWS_ENDPOINT_URL } });
  proxy.close();
  expect(urls).toEqual([`${AWS_ENDPOINT_URL}/`]);
  expect(deployed()).toMatchObject({ PASSWORD: "proxied" });
});

test("passes secrets to applications in groups, to pods, and to jobs", async () => {
  const { secretEnv } = WITH_SECRET;
  const { stack, marathon: service } = marathonWithAccess();
  const applications = [
    { id: "/shop/inner/a", cmd: "run", secretEnv },
    { id: "/shop/inner/b", cmd: "run" },
  ];
  new MarathonGroup(stack, "Group", { marathon: service, id: "/shop", groups: [{ id: "/shop/inner", applications }] });
  const containers = [{ name: "main", exec: { command: { shell: "a" } }, resources: { cpus: 0.1, mem: 32 } }];
  new MarathonPod(stack, "Pod", { marathon: service, definition: { id: "/pod", containers }, secretEnv });
  await run(stack, { path: "Group/Deployment" });
  await run(stack, { path: "Pod/Deployment" });
  expect(applications.map(({ id }) => marathon.apps.get(id)?.definition.env)).toEqual([{ PASSWORD: VALUE }, undefined]);
  expect(marathon.pods.get("/pod")?.definition.environment).toEqual({ PASSWORD: VALUE });

  const metronome = new FakeMetronome("0.6.70");
  const texts = { [METRONOME]: await metronome.listen() };
  const result = await run(job({ id: "report", cmd: "run", secretEnv }).stack, { path: "Job/Job", texts });
  await metronome.close();
  expect(result.status).toBe(0);
  expect(JSON.stringify(metronome.jobs.get("report"))).toContain(JSON.stringify({ PASSWORD: VALUE }));
});
