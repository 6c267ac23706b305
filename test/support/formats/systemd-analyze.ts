import { spawnSync } from "child_process";
import { mkdirSync, writeFileSync } from "fs";
import { basename, dirname, join } from "path";
import { inFolder, missingTools } from "../tools";
import { readUnit } from "./unit-file";

export const missingSystemdAnalyze = missingTools("systemd-analyze");

/** Targets that every system has. */
const TARGETS = ["basic", "multi-user", "network", "network-online", "shutdown", "sysinit"];

/**
 * The problems that `systemd-analyze verify` reports for units and drop-ins, given at their paths on the machine. The temporary root
 * has only these files, the standard targets, and fakes of the programs that they start.
 */
export function unitComplaints(files: ReadonlyArray<{ readonly path: string; readonly content: string }>): string {
  // Machines with upstart have no units.
  if (files.length === 0) {
    return "";
  }
  return inFolder((root) => {
    const write = (path: string, content: string, mode: number) => {
      mkdirSync(dirname(join(root, path)), { recursive: true });
      writeFileSync(join(root, path), content, { mode });
    };
    for (const target of TARGETS) {
      write(`/usr/lib/systemd/system/${target}.target`, `[Unit]\nDescription=${target}\n`, 0o644);
    }
    for (const { path, content } of files) {
      write(path, content, 0o644);
      const commands = (readUnit(content).Service ?? []).filter(([key]) => key.startsWith("Exec")).map(([, value]) => value);
      // An empty value resets the commands of a packaged unit.
      for (const command of commands.filter((value) => value !== "")) {
        write(command.split(" ")[0].replace(/^[-@:+!]+/, ""), "#!/bin/sh\n", 0o755);
      }
    }
    // A scope exists only at run time, so systemd loads none from a file.
    const units = files.map(({ path }) => basename(path)).filter((name) => !/\.(conf|scope)$/.test(name));
    const { status, stderr } = spawnSync("systemd-analyze", [`--root=${root}`, "verify", ...units], { encoding: "utf8" });
    return status === 0 ? stderr : `status ${status}: ${stderr}`;
  });
}
