import { readdirSync } from "fs";
import { join } from "path";
import { setTimeout } from "timers/promises";
import type { Project } from "../project";
import { engine } from "./container";

/**
 * Runs `local up`, and returns its output. If it fails or hangs, the error has the emulator's log and the processes of all machines, because
 * `local down` removes both.
 */
export async function localUp(project: Project, packages: string, minutes = 20): Promise<string> {
  const hung = { status: 1, stdout: "", stderr: `local up has not ended after ${minutes} minutes` };
  const { status, stdout, stderr } = await Promise.race([
    project.run("local", "up", "--yes", "--packages", packages),
    setTimeout(minutes * 60_000, hung, { ref: false }),
  ]);
  if (status === 0) {
    return stdout;
  }
  const docker = await engine();
  const containers = readdirSync(join(project.environment.XDG_CACHE_HOME, "mesos-constructs"));
  const reports = await Promise.all(
    containers.flatMap((name) => [docker.try("logs", "--tail=100", name), docker.try("top", name)]),
  );
  throw new Error([stderr, ...reports.map((report) => `${report.stdout}${report.stderr}`)].join("\n\n"));
}
