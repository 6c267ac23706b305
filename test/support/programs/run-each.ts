import { execFile } from "child_process";
import { mkdtempSync, rmSync, writeFileSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { promisify } from "util";
import { ASCII_LOCALE, pythonPath } from "./pythons";

/** The arguments and standard input of one run. */
export interface PythonRun {
  readonly words?: readonly string[];
  readonly input?: string;
}

/** The exit status and output of one run. */
export interface PythonResult {
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs a Python program several times in sequence. Python starts only once, because a start takes longer than a run. */
export async function runEach(python: string, program: string, runs: readonly PythonRun[]): Promise<PythonResult[]> {
  const folder = mkdtempSync(join(tmpdir(), "mesos-constructs-"));
  try {
    const [programFile, runsFile] = [join(folder, "program"), join(folder, "runs")];
    writeFileSync(programFile, program);
    writeFileSync(runsFile, JSON.stringify(runs.map(({ words = [], input = "" }) => ({ words, input }))));
    const { stdout } = await promisify(execFile)(pythonPath(python), [join(__dirname, "run-each.py"), programFile, runsFile], {
      env: { PATH: process.env.PATH, ...ASCII_LOCALE },
      maxBuffer: 2 ** 28,
    });
    return JSON.parse(stdout) as PythonResult[];
  } finally {
    rmSync(folder, { recursive: true });
  }
}
