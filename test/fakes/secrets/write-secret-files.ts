import { spawnSync } from "child_process";
import { existsSync, readFileSync, utimesSync, writeFileSync } from "fs";
import { join } from "path";
import { SecretFile } from "../../../lib/machine/machine-fragment";
import { OperatingSystem } from "../../../lib/machine/operating-system";
import { renderSecrets } from "../../../lib/machine/secrets/secret-files";
import { pythonPath } from "../../support/programs/pythons";
import { HANGS } from "../../support/tools";

export interface WriteResult {
  readonly status: number | null;
  readonly output: string;
  /** The duration of each sleep, in seconds. */
  readonly waits: number[];
  /** The file operations in order, each with the file's state at that moment. */
  readonly steps: unknown[][];
}

export interface BootOptions {
  readonly environment?: Record<string, string>;
  /** When the machine received the description of its secret files. Defaults to now, as on a first boot. */
  readonly describedAt?: Date;
}

/** Runs a machine's script that writes these secret files, in a writable folder. Sleeps return immediately. */
export function writeSecretFiles(
  python: string,
  folder: string,
  files: readonly SecretFile[],
  { environment = {}, describedAt }: BootOptions = {},
): WriteResult {
  const [description, script] = renderSecrets({
    operatingSystem: OperatingSystem.DEBIAN_12,
    secretFiles: files,
    volumes: [],
  }).files.map(({ path, content }) => {
    const copy = join(folder, path.replace(/.*\//, "."));
    writeFileSync(copy, content);
    return copy;
  });
  if (describedAt !== undefined) {
    utimesSync(description, describedAt, describedAt);
  }
  const notes = join(folder, ".notes");
  writeFileSync(notes, "");
  const { status, stdout, stderr } = spawnSync(pythonPath(python), [script, description], {
    encoding: "utf8",
    env: { ...environment, NOTES: notes, PYTHONPATH: __dirname, PYTHONDONTWRITEBYTECODE: "1" },
    timeout: HANGS,
  });
  const noted = existsSync(notes) ? readFileSync(notes, "utf8").split("\n").slice(0, -1) : [];
  const steps = noted.map((line) => JSON.parse(line) as unknown[]);
  return {
    status,
    output: stdout + stderr,
    waits: steps.filter(([what]) => what === "sleep").map(([, seconds]) => Number(seconds)),
    steps: steps.filter(([what]) => what !== "sleep"),
  };
}
