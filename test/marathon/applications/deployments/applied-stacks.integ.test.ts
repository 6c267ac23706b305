import { execFile } from "child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "fs";
import { tmpdir } from "os";
import { dirname, join } from "path";
import { promisify } from "util";
import { App, LocalBackend, TerraformStack, Testing } from "cdktf";
import { reviewOf } from "../../../../cli/commands/review/review";
import {
  Size,
  MarathonGroup,
  IMarathonService,
  MachineAccess,
  MarathonApplication,
  MarathonApplicationProps,
  RemovalPolicy,
} from "../../../../lib";
import { DELETION_PROTECTION_NAME } from "../../../../lib/contracts/stack/record-name";
import { isTextLocal } from "../../../../lib/contracts/stack/text-locals";
import { terraformProgram } from "../../../../scripts/embedded-aws/terraform";
import { terraformEnvironment } from "../../../../scripts/embedded-aws/terraform-environment";
import { FAKE_SYSTEMS_MANAGER } from "../../../fakes/fake-systems-manager";
import { FakeMarathon } from "../../../fakes/marathon/fake-marathon";
import { pythonPath } from "../../../support/programs/pythons";
import { overrideInNativeSyntax } from "../../../support/terraform/native-syntax";
import { FASTER_TERRAFORM } from "../../../support/terraform/terraform";
import { withMarathon } from "../../marathons";
import { ENDPOINT, WITH_VOLUMES } from "../applications";
import { importMarathon, StackJson, synthesize } from "../stacks";

type Applications = ReadonlyArray<Omit<MarathonApplicationProps, "marathon">>;

const WEB = { id: "/web", cmd: "run-web" };
const DB = { id: "/db", cmd: "run-db" };

/** The file `attached` beside it has the instance of the network interface eni-1. */
const AWS = FAKE_SYSTEMS_MANAGER.replace(
  "verb=$2\n",
  () => `verb=$2
case "$*" in "ec2 describe-network-interfaces --region eu-west-1 --network-interface-ids eni-1 "*) exec cat "$dir/attached" ;; esac
`,
);

let folder: string;
let server: FakeMarathon;
let address: string;
let accepted: string;

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), "stacks-"));
  writeFileSync(join(folder, "aws"), AWS, { mode: 0o755 });
  writeFileSync(join(folder, "attached"), "i-1");
  accepted = "";
  server = new FakeMarathon("1.11.24", undefined, { features: [], role: "marathon" });
  address = `http://127.0.0.1:${await server.listen()}`;
});
afterEach(async () => {
  rmSync(folder, { recursive: true });
  await server.close();
  expect(server.violations).toEqual([]);
});

/** The deployment steps of a stack, with its outputs. They run on this machine in place of a cluster. */
function withoutMachines({ resource = {}, data = {}, locals = {}, output = {}, terraform }: StackJson): string {
  const named = <T>(all: Record<string, T> = {}, isKept: (name: string) => boolean) => {
    const entries = Object.entries(all).filter(([name]) => isKept(name));
    return entries.length === 0 ? undefined : Object.fromEntries(entries);
  };
  const kept = {
    null_resource: named(resource.null_resource, (name) => name.includes("_Deployment_")),
    terraform_data: named(resource.terraform_data, (name) => /_(Told|cluster)_/.test(name) && name !== DELETION_PROTECTION_NAME),
  };
  const blocks = Object.entries(kept).flatMap(([type, all = {}]) =>
    Object.entries(all).map(([name, block]) => [`${type}.${name}`, block] as const),
  );
  blocks.forEach(
    ([, block]) => (block.depends_on = block.depends_on?.filter((on) => blocks.some(([name]) => name === on.split("[")[0]))),
  );
  const { Marathon } = output as Record<string, { value: Record<string, string> } | undefined>;
  const outputs = {
    ...named(output, (name) => name.startsWith("cross-stack")),
    ...(Marathon && { target: { value: Marathon.value.deployment_target } }),
  };
  return JSON.stringify({
    terraform: { backend: terraform.backend, required_providers: { null: { source: "hashicorp/null" } } },
    resource: kept,
    data: data.terraform_remote_state && { terraform_remote_state: data.terraform_remote_state },
    locals: named(locals, (name) => isTextLocal(name) || /_(machine|inputs)_/.test(name)),
    output: named(outputs, () => true),
  })
    .replace(/(?:data\.)?aws_(\w+)\.[\w-]+\.(?:id|private_ip)\b/g, (match, type: string) => {
      const value = match.endsWith("_ip")
        ? "10.0.0.1"
        : { region: "eu-west-1", instance: "i-1", network_interface: "eni-1" }[type];
      return `\\"${value}\\"`;
    })
    .replaceAll(ENDPOINT, address)
    .replaceAll("PAUSE = 2", "PAUSE = 0.1");
}

async function terraform(stack: string, ...args: string[]): Promise<string> {
  overrideInNativeSyntax(join(folder, stack));
  const env = {
    ...terraformEnvironment(),
    ...FASTER_TERRAFORM,
    MESOS_CONSTRUCTS_ACCEPT_LOSS: accepted,
    PATH: [folder, dirname(pythonPath()), process.env.PATH].join(":"),
  };
  const { stdout } = await promisify(execFile)(terraformProgram().command, args, {
    cwd: join(folder, stack),
    env,
    maxBuffer: 2 ** 26,
  });
  return stdout;
}

function fill(stack: TerraformStack, marathon: IMarathonService, applications: Applications): void {
  new LocalBackend(stack, { path: join(folder, `${stack.node.id}.tfstate`) });
  applications.forEach((props) => new MarathonApplication(stack, props.id.slice(1), { marathon, ...props }));
}

/** An app with the stack `test` of the service, and the stack `apps`, which has no AWS provider. */
function twoStacks(inService: Applications, inOwn: Applications): App {
  const { stack, marathon } = withMarathon({}, undefined, { access: MachineAccess.systemsManager() });
  fill(stack, marathon, inService);
  fill(new TerraformStack(App.of(stack), "apps"), marathon, inOwn);
  return App.of(stack);
}

/** Applies stacks in this order. Returns the requests that changed something in Marathon. */
async function apply(app: App, ...stacks: string[]): Promise<string[]> {
  server.requests.length = 0;
  const synthesized = synthesize(app);
  for (const stack of stacks) {
    const isNew = mkdirSync(join(folder, stack), { recursive: true }) !== undefined;
    writeFileSync(join(folder, stack, "cdk.tf.json"), withoutMachines(synthesized[stack]));
    if (isNew) {
      await terraform(stack, "init", "-no-color");
    }
    await terraform(stack, "apply", "-auto-approve", "-no-color");
  }
  return server.writes;
}

const destroy = (stack: string) => terraform(stack, "destroy", "-auto-approve", "-no-color");
const lastInstance = () => /at (\S+) for \d+\n$/.exec(readFileSync(join(folder, "log"), "utf8"))?.[1];

test("a second stack deploys, takes over, updates, and removes applications", async () => {
  const retained = { ...DB, removalPolicy: RemovalPolicy.RETAIN };
  expect(await apply(twoStacks([retained], [WEB]), "test", "apps")).toEqual(["PUT /v2/apps/db", "PUT /v2/apps/web"]);
  // The move restarts nothing.
  expect(await apply(twoStacks([], [DB, { ...WEB, instances: 2 }]), "test", "apps")).toEqual(["PUT /v2/apps/web"]);
  // The state of this stack is older than the instance.
  writeFileSync(join(folder, "attached"), "i-2");
  expect(await apply(twoStacks([], [DB]), "apps")).toEqual(["DELETE /v2/apps/web"]);
  expect(lastInstance()).toBe("i-2");
  // The last application of a stack is removed too.
  expect(await apply(twoStacks([], []), "apps")).toEqual(["DELETE /v2/apps/db"]);
}, 300_000);

test("a different app deploys with the service's output, and a destroy follows the removal policies", async () => {
  await apply(twoStacks([], []), "test");
  const deploymentTarget = await terraform("test", "output", "-raw", "target");
  rmSync(join(folder, "test.tfstate"));
  const imported = (applications: Applications) => {
    const stack = new TerraformStack(Testing.app(), "team");
    fill(stack, importMarathon(stack, { access: MachineAccess.systemsManager(), deploymentTarget }), applications);
    return App.of(stack);
  };
  expect((await apply(imported([WEB, DB]), "team")).sort()).toEqual(["PUT /v2/apps/db", "PUT /v2/apps/web"]);
  writeFileSync(join(folder, "attached"), "None");
  const changed = imported([
    { ...WEB, instances: 2 },
    { ...DB, removalPolicy: RemovalPolicy.RETAIN },
  ]);
  const failure = await apply(changed, "team").catch((error: Error) => error.message.replace(/\s+/g, " "));
  expect(failure).toContain("mesos-constructs: the service's machine eni-1 has no instance; deploy the service's stack");
  writeFileSync(join(folder, "attached"), "i-2");
  await destroy("team");
  expect([...server.apps.keys()]).toEqual(["/db"]);
}, 300_000);

describe("an application with a persistent volume", () => {
  const volumes = [{ containerPath: "data", persistent: { size: Size.gibibytes(1) } }];
  const [db, web] = [
    { id: "/shop/db", cmd: "run-db", container: { volumes } },
    { id: "/shop/web", cmd: "run-web" },
  ];

  function shop({
    alone = [],
    grouped,
    elsewhere = [],
  }: Partial<Record<"alone" | "grouped" | "elsewhere", Array<Omit<Applications[number], "dependencies">>>>): App {
    const { stack, marathon } = withMarathon(WITH_VOLUMES, undefined, { access: MachineAccess.systemsManager() });
    fill(stack, marathon, alone);
    fill(new TerraformStack(App.of(stack), "apps"), marathon, elsewhere);
    if (grouped !== undefined) {
      new MarathonGroup(stack, "Shop", { marathon, id: "/shop", applications: grouped });
    }
    return App.of(stack);
  }

  /** Saves a plan of the service's stack, and returns the first step of its review. */
  async function review(app: App, ...flags: string[]): Promise<string> {
    const json = withoutMachines(synthesize(app).test);
    writeFileSync(join(folder, "test/cdk.tf.json"), json);
    await terraform("test", "plan", "-out=plan", ...flags);

    const plan = JSON.parse(await terraform("test", "show", "-json", "plan"));
    const [{ text, risks = [] }] = reviewOf("test", plan, JSON.parse(json)).steps;
    return `[${risks.join(", ")}] ${text.join("")}`;
  }

  test("moves into a group, out of it, and into a different stack, as review says", async () => {
    const kept = "[] Keep /shop/db, which a different construct now deploys.";
    await apply(shop({ alone: [db] }), "test");
    const running = server.apps.get(db.id);

    expect(await review(shop({ grouped: [{ ...db, instances: 0 }] }))).toMatch(/^\[ends tasks\] Keep .* fewer instances/);
    expect(await review(shop({ grouped: [db, web] }))).toBe(kept);
    expect(await apply(shop({ grouped: [db, web] }), "test")).toEqual(["PUT /v2/groups/shop"]);

    expect(await review(shop({ alone: [db] }))).toContain("[ends tasks] Remove /shop/web, and keep the rest of group /shop.");
    expect(await apply(shop({ alone: [db] }), "test")).toEqual(["DELETE /v2/apps/shop/web"]);

    expect(await review(shop({ elsewhere: [db] }))).toBe(kept);
    expect(await apply(shop({ elsewhere: [db] }), "apps", "test")).toEqual([]);

    expect(await destroy("apps")).toContain("keeping /shop/db in Marathon");
    expect(server.apps.get(db.id)).toBe(running);
  }, 600_000);

  test.each([
    ["gets a new ID", { alone: [db] }, { alone: [{ ...db, id: "/shop/new" }] }],
    ["leaves its group", { grouped: [db, web] }, { grouped: [web] }],
  ])(
    "%s only with consent in the same apply",
    async (_, before, after) => {
      accepted = db.id;
      await apply(shop(before), "test");
      expect(await review(shop(after))).toMatch(/^\[ends tasks, loses data\] .* if you accept their loss/);

      accepted = "";
      await expect(apply(shop(after), "test")).rejects.toThrow("MESOS_CONSTRUCTS_ACCEPT_LOSS=/shop/db");
      expect(server.writes).toEqual([]);

      accepted = `agents-0001, it's,${db.id}`;
      await apply(shop(after), "test");
      expect(server.apps.has(db.id)).toBe(false);
    },
    600_000,
  );

  test("stays in a destroy, from a saved plan and after it has left the code", async () => {
    await apply(shop({ grouped: [db, web] }), "test");
    expect(await review(shop({ grouped: [db, web] }), "-destroy")).toMatch(/^\[ends tasks\] .* A destroy leaves/);
    await terraform("test", "apply", "plan");
    expect([...server.apps.keys()]).toEqual([db.id]);

    expect(await apply(shop({ alone: [db] }), "test")).toEqual([]);
    await expect(apply(shop({}), "test")).rejects.toThrow("MESOS_CONSTRUCTS_ACCEPT_LOSS=/shop/db");
    await destroy("test");
    expect(server.writes).toEqual([]);
  }, 600_000);
});
