import { mkdirSync, writeFileSync } from "fs";
import { join } from "path";
import { State } from "../../../lib/cli/cluster/state";
import { Terraform } from "../../../lib/cli/cluster/terraform";
import { App } from "../../../lib/cli/commands/reconfigure/app";
import { Procedure } from "../../../lib/cli/commands/reconfigure/procedure";
import { readStacks } from "../../../lib/cli/stacks/stacks";
import { temporaryFolder } from "../../support/tools";

const output = temporaryFolder();
const RECORD = "aws_ssm_parameter.record";
const [now, goal] = [3, 5].map((size) => ({ machines: Array.from({ length: size }, (_, n) => `m${n}`), quorum: (size + 1) / 2 }));

function write(resource: object): void {
  mkdirSync(join(output, "mesos"), { recursive: true });
  writeFileSync(join(output, "manifest.json"), JSON.stringify({ stacks: { mesos: { workingDirectory: "mesos" } } }));
  writeFileSync(join(output, "mesos/cdk.tf.json"), JSON.stringify({ resource }));
}

/** Starts a change, whose first plan finds this state. */
function run(state: State, duringPlan = () => {}): Promise<void> {
  jest.spyOn(Terraform.prototype, "withPlan").mockImplementation((_, action) => {
    duringPlan();
    return action({ changes: [], state }, () => Promise.reject(new Error("applied")));
  });
  write({});
  const app = { options: { output }, synthesize: async () => readStacks({ output }, []) } as unknown as App;
  const change = { path: "mesos/Nodes", stack: "mesos", now, goal, records: new Map([[RECORD, "three"]]) };
  return new Procedure(app, change, {}, ["mesos"]).run(true);
}

afterEach(() => jest.restoreAllMocks());

test("applies only to the voters that it has read, and only its own synthesis", async () => {
  const unchanged = new Map([[RECORD, { value: "three" }]]);
  const begun = { name: "/mesos-constructs/Z/m/stage", value: JSON.stringify({ nodes: "mesos/Nodes", stage: now }) };
  await expect(run(unchanged)).rejects.toThrow("applied");
  await expect(run(new Map([[RECORD, { value: "five" }]]))).rejects.toThrow("a different run has changed the voters");
  await expect(run(new Map([...unchanged, ["aws_ssm_parameter.stage", begun]]))).rejects.toThrow("a different run");
  await expect(run(unchanged, () => write({ aws_instance: {} }))).rejects.toThrow("a different program has synthesized mesos");
});
