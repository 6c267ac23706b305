import { pythonProgram } from "../../lib/bundler/program";
import { ENTRY_POINTS } from "../support/programs/entry-points";
import { OLD_PYTHONS, pythonPath } from "../support/programs/pythons";
import { output } from "../support/tools";

/** Runs the imports and definitions of each program, without starting it. */
const LOAD = `
import json, sys
for name, text in json.load(sys.stdin):
    exec(compile(text.encode("utf-8"), name, "exec"), {"__name__": "loaded"})
    print(name)`;

/** Two programs import packages that only machines have: kazoo, and the YAML parser of cloud-init. Suites with machines run them. */
const LOADED = ENTRY_POINTS.filter(
  (entry) => !["installed.security.protect_znodes", "update.first_boot_contents"].includes(entry),
);

test.each(["python3", ...OLD_PYTHONS])("%s loads every program", (python) => {
  const input = JSON.stringify(LOADED.map((entry) => [entry, pythonProgram(entry)]));
  expect(output(pythonPath(python), ["-c", LOAD], { input }).match(/.+/g) ?? []).toEqual(LOADED);
});
