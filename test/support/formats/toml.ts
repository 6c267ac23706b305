import { spawnSync } from "child_process";
import { pythonPath } from "../programs/pythons";
import { output } from "../tools";

export const missingTomllib =
  spawnSync(pythonPath(), ["-c", "import tomllib"], { stdio: "ignore" }).status === 0 ? [] : ["Python 3.11 or later"];

const READ = "import json, sys, tomllib; json.dump([tomllib.loads(text) for text in json.load(sys.stdin)], sys.stdout)";

/** Parses documents with Python's strict TOML parser, all in one process. */
export function readToml(documents: readonly string[]): Array<Record<string, unknown>> {
  return JSON.parse(output(pythonPath(), ["-c", READ], { input: JSON.stringify(documents) })) as Array<Record<string, unknown>>;
}
