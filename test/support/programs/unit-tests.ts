import { spawnSync } from "child_process";
import { readdirSync } from "fs";
import { delimiter, join } from "path";
import { pythonPath } from "./pythons";

const PROJECT = join(__dirname, "../../..");

/** The files with Python's unit tests in a folder. */
export function unitTestsIn(folder: string): string[] {
  return readdirSync(folder).filter((name) => /^test_\w+\.py$/.test(name));
}

/** Runs one file of unit tests. It can import `programs`, `program_case`, and the modules beside it. */
export function runUnitTests(folder: string, file: string): string {
  const { stderr } = spawnSync(pythonPath(), ["-B", "-m", "unittest", file], {
    cwd: folder,
    env: { PYTHONPATH: [PROJECT, __dirname].join(delimiter) },
    encoding: "utf8",
  });
  return stderr;
}

/** The end of the report of a file that has tests, all of which pass. */
export const ALL_PASSED = /Ran [1-9]\d* tests? in .*\s+OK\n$/;
