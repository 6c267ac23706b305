import { execFileSync } from "node:child_process";
import { dirname } from "node:path";
import { JsonObject } from "../../../../cli/commands/adopt/inventory";
import { PROGRAMS } from "../../../../lib/bundler/program";
import { KEEP_VALUE } from "../../../../lib/workloads/definitions/kept-values";
import { Synthesized } from "../../../support/cluster";
import { pythonPath } from "../../../support/programs/pythons";
import { scriptIn } from "../../../support/steps/run-step";
import { Generated } from "./generated";

const COMPARE = `
import json, sys
from programs.api.definitions.job_comparison import job_requests
from programs.api.definitions.marathon_comparison import definition_changes
for config, current in json.load(sys.stdin):
    if "job" in config:
        lines = [line for request in job_requests(config, current, str) for line in request[0]]
    else:
        lines = definition_changes(config, current, str)
    print("\\n".join([config["id"]] + lines))`;

/** Compares the project's definitions with the running ones, as its steps do. Returns the ID of each one, followed by its changes. */
export function firstDeployment({ stack }: Generated, running: readonly JsonObject[]): string[] {
  const steps = Object.entries(Synthesized.of(stack).resources("null_resource"));
  const pairs = steps
    .filter(([path]) => /\/(Deployment|Job)\/values\/Resource$/.test(path))
    .map(([, step]) => JSON.parse(scriptIn(step).trimEnd().split("\n").at(-2) ?? ""))
    .map((config) => [config, running.find(({ id }) => id === config.id)]);
  const input = JSON.stringify(pairs).replace(/"[^"]*\(secret \d+\)[^"]*"/g, JSON.stringify(KEEP_VALUE));
  return execFileSync(pythonPath(), ["-B", "-c", COMPARE], { cwd: dirname(PROGRAMS), input, encoding: "utf8" })
    .trimEnd()
    .split("\n");
}
