import { mkdirSync, rmSync, writeFileSync } from "fs";
import { join } from "path";
import { Change } from "../../../cli/cluster/plan";
import { Terraform } from "../../../cli/cluster/terraform";
import { readStacks, Stack } from "../../../cli/stacks/stacks";
import { App, hasMachines, stackNameOf } from "../../../cli/voters/app";
import { deploy } from "../../../cli/voters/deployment";
import { Gate } from "../../../cli/voters/voter-loop";
import { Disruption } from "../../../cli/voters/votes";
import { STAGES_CONTEXT } from "../../../lib/contracts/voters/stages";
import { computer, failWith, lockedOperation, machines, sketch, store } from "../../fakes/sketch";
import { temporaryFolder } from "../../support/tools";
import { libraryGlobals } from "../library-globals";
import { hostsOf, mastersAt } from "./stages";

const folder = temporaryFolder();
const home = process.cwd();

/** The command compares arrays strictly, and those of jest's sandbox have a different prototype. */
const STAGES = libraryGlobals.structuredClone({ groups: { node: mastersAt("12") } });

const write = (path: string, content: unknown) => writeFileSync(join(folder, path), JSON.stringify(content));
const newApp = () => new App({ output: folder });

/** Writes the stack mesos with these host names in each group. */
function writeStack(groups: Record<string, string[]>, resource = {}): Stack {
  const locals = Object.entries(groups).map(([path, hostnames]) => {
    const operations = { machines: hostnames.map((hostname) => ({ hostname, started: [] })) };
    return [path, { mesosConstructsNodes: { version: 1, path, resources: hostnames, operations } }];
  });
  write("mesos/cdk.tf.json", { locals: Object.fromEntries(locals), resource });
  return readStacks({ output: folder }, ["mesos"])[0];
}

let stack: Stack;

beforeEach(() => {
  ["first", "mesos"].forEach((name) => mkdirSync(join(folder, name), { recursive: true }));
  write("cdktf.json", { app: "node main.js", context: { own: 1 } });
  write("manifest.json", { stacks: { first: { workingDirectory: "first" }, mesos: { workingDirectory: "mesos" } } });
  write("first/cdk.tf.json", {});
  stack = writeStack({ agent: ["agent-1"], node: hostsOf("12") });
  libraryGlobals.process.chdir(folder);
});
afterEach(() => libraryGlobals.process.chdir(home));

describe("the user's app", () => {
  test.each([[undefined], [null], [{ app: 1 }]])("is not found with the cdktf.json %j", (content) => {
    rmSync(join(folder, "cdktf.json"));
    if (content !== undefined) {
      write("cdktf.json", content);
    }
    expect(newApp).toThrow("cdktf.json must exist, and be JSON with an app; run the command in the folder of your project");
  });

  test("is found behind a byte order mark", () => {
    writeFileSync(join(folder, "cdktf.json"), '\uFEFF{"app":"node main.js"}');
    expect(newApp).not.toThrow();
  });

  test("gets the stages beside its own context, and is named if it is slow", async () => {
    const onSpawn = (computer.onSpawn = jest.fn().mockImplementation(() => computer.advance(10).then(() => "")));
    expect((await newApp().synthesize(STAGES)).map(stackNameOf)).toEqual(["first", "mesos"]);

    const [{ program, args, env }] = onSpawn.mock.lastCall;
    expect([program, ...args, env.CDKTF_OUTDIR]).toEqual(["sh", "-c", "node main.js", folder]);
    expect(JSON.parse(env.CDKTF_CONTEXT_JSON)).toEqual({ own: 1, [STAGES_CONTEXT]: STAGES });
    expect(computer.stderr).toEqual(["still waiting for the synthesis of your app (10 s)"]);
  });

  test.each(["node", "removed"])("must give the group %s the machines of its stage", async (path) => {
    computer.onSpawn = () => "";
    await expect(newApp().synthesize({ groups: { [path]: mastersAt("123") } })).rejects.toThrow(
      `the app ignores the machines of a step for ${path}; pass the variable CDKTF_CONTEXT_JSON on to it`,
    );
  });

  test.each([
    ["a stack trace", "  throw Error: x\nTypeError: first\nsecond \n    at main.js:1\n    at node", "TypeError: first\nsecond"],
    ["no stack trace", "log\nError: first\nsecond", "Error: first\nsecond"],
    ["a long log", `start${"x".repeat(2000)}`, "x".repeat(2000)],
  ])("that fails with %s shows only its error", async (_, stderr, shown) => {
    computer.onSpawn = failWith(stderr);
    await expect(newApp().synthesize()).rejects.toThrow(`the app fails: ${shown}; correct it`);
  });

  test("that fails for a stage names its machines", async () => {
    computer.onSpawn = failWith("wrong");
    await expect(newApp().synthesize(STAGES)).rejects.toThrow(
      "the app fails for the step with node-1, node-2: wrong; make it work with these machines too",
    );
  });
});

test.each([
  ["node-2", true],
  ["other", false],
])("a state with only %s has machines of the stack: %s", (address, expected) => {
  expect(hasMachines(stack, new Map([[address, {}]]))).toBe(expected);
});

describe("a deployment", () => {
  let disruptions: Disruption[];

  async function run(changes: object[] = [], targets?: string[], check?: () => void): Promise<void> {
    disruptions = [];
    jest.spyOn(Terraform.prototype, "withPlan").mockImplementation(async (flags, action) => {
      sketch.note(["plan", ...flags].join(" "));
      return action({ changes: changes as Change[], state: new Map() }, async () => sketch.note("apply"));
    });
    const gate: Gate = (disruption, call) => {
      disruptions.push(disruption);
      sketch.note("gate");
      return call();
    };

    const guard = { operation: await lockedOperation(), gate, machines: machines("node-1 node-2"), check };
    await deploy(newApp(), { stack, activity: "deploys mesos", targets }, guard);
  }

  test("passes the gate and its check between the plan and the apply", async () => {
    await run([], ["a", "b"], () => sketch.note("check"));
    expect(sketch.events).toEqual(["plan -target=a -target=b", "gate", "check", "apply"]);
    expect([computer.stderr, store.record.holder?.allowsUpdates]).toEqual([["Terraform deploys mesos"], true]);
  });

  test("leaves a silent lock to the gate", async () => {
    store.isSilent = true;
    await run();
    expect(sketch.events).toEqual(["plan", "gate", "apply"]);
  });

  test("applies nothing that a different program has synthesized", async () => {
    writeStack({}, { aws_instance: {} });
    await expect(run()).rejects.toThrow(
      "a different program has synthesized mesos during this step; run this command again, and nothing else in its folder",
    );
  });

  test.each([
    ["aws_instance", "aws_instance.node-5", ["delete"], true, []],
    ["aws_instance", "aws_instance.node-1", ["delete", "create"], true, ["node-1"]],
    ["aws_instance", "aws_instance.node-1", ["update"], false, []],
    ["aws_ebs_volume", "node-2 zookeeper", ["delete", "create"], true, ["node-2"]],
    ["aws_volume_attachment", "node-2 zookeeper attachment", ["delete"], true, ["node-2"]],
    ["aws_volume_attachment", "node-2 zookeeper attachment", ["delete", "create"], false, []],
    ["null_resource", "step-node-1", ["delete"], false, []],
  ])("tells the gate what happens to voters if the %s %s gets %j", async (type, address, actions, removes, replaces) => {
    await run([{ type, address, change: { actions } }]);
    expect(disruptions).toEqual([{ removes, replaces }]);
  });
});
