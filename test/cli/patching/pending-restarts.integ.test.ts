import { execFileSync } from "child_process";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, utimesSync, writeFileSync } from "fs";
import { tmpdir } from "os";
import { dirname, join } from "path";
import { MachineReport, parseReport } from "../../../cli/health/reports";
import { RunMarks } from "../../../cli/patching/marks";
import { pythonProgram } from "../../../lib/bundler/program";
import { pythonPath, PYTHONS } from "../../support/programs/pythons";

const mapping = (permissions: string, file: string) =>
  `7f2c4a600000-7f2c4a755000 ${permissions} 00026000 fe:00 2143      ${file}\n`;

let root: string;

const moved = (text: string) => text.replace(/(?<=["' ])\/(boot|etc|run|var\/lib|proc(?=\/(%s|uptime)))\b/g, `${root}$&`);

function put(path: string, text = ""): void {
  mkdirSync(dirname(root + path), { recursive: true });
  writeFileSync(root + path, text, { mode: 0o755 });
}

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "restarts-"));
  put("/proc/uptime", "1000 1000");
  put("/run/empty");
  // Each service has its name as its process ID.
  put("/bin/systemctl", '#!/bin/sh\necho "MainPID=${3%.service}"\n');
});
afterEach(() => rmSync(root, { recursive: true }));

describe.each(PYTHONS)("with %s", (python) => {
  function report(...services: string[]): MachineReport {
    const input = JSON.stringify({ checks: [], services, record: `${root}/none`, certificates: [] });
    const env = { PATH: `${root}/bin:${process.env.PATH}` };
    return parseReport(
      execFileSync(pythonPath(python), ["-c", moved(pythonProgram("cli.status.machine"))], { input, env, encoding: "utf8" }),
    );
  }

  test("a service waits for a restart only if code of the system that it runs was replaced", () => {
    put("/proc/1/maps", mapping("r-xp", "/usr/lib/x86_64-linux-gnu/libssl.so.3 (deleted)"));
    put("/proc/2/maps", mapping("r-xp", "/usr/lib64/libc-2.17.so;5f3a9c21 (deleted)"));
    put(
      "/proc/3/maps",
      mapping("r-xp", "/usr/lib/libssl.so.3") +
        mapping("r--p", "/usr/lib/locale/locale-archive (deleted)") +
        mapping("r-xp", "/tmp/libnetty-transport.so (deleted)") +
        mapping("r-xp", "/memfd:mesos-containerizer (deleted)"),
    );
    put("/proc/4/fd/.keep");
    symlinkSync("/usr/share/java/zookeeper-3.8.0.jar (deleted)", `${root}/proc/4/fd/7`);
    expect(report("0", "1", "2", "3", "4", "5").restarts).toMatchObject({ services: ["1", "2", "4"], reboot: null });
  });

  test("a machine waits for a reboot if its system says so, or has got a kernel since its boot", () => {
    put("/run/reboot-required");
    put("/run/reboot-required.pkgs", "libc6\ndbus\nlibc6\n");
    expect(report().restarts.reboot).toBe("an update of dbus, libc6");
    rmSync(`${root}/run/reboot-required`);
    put("/boot/vmlinuz-6.1.0-30");
    utimesSync(`${root}/boot/vmlinuz-6.1.0-30`, 0, 0);
    expect(report().restarts.reboot).toBe("a new kernel");
    put("/proc/uptime", "0 0");
    expect(report().restarts.reboot).toBeNull();
  });

  test("the marks of a run show how far it has come", () => {
    const marks = new RunMarks("reboot", "/run/pending", "a1");
    const runs = (commands: readonly string[]) => {
      execFileSync("sh", ["-ec", moved(commands.join("\n"))]);
      return report().restarts.runs;
    };
    expect(runs(marks.writeCommands)).toMatchObject({ reboot: { request: "a1", stage: "begun" } });
    expect(runs(["rm /run/pending"])).toMatchObject({ reboot: { request: "a1", stage: "done" } });
    expect(runs([marks.removeCommand])).toEqual({});
  });

  test("a master reports the operators of drains from its work directory", () => {
    put("/etc/mesos-master/work_dir", `${root}/data\n`);
    put("/data/drained-agents.json", JSON.stringify({ a: { id: "1", by: "ada@laptop", time: 5 }, b: { id: "2" } }));
    expect(report().drains).toEqual({ a: { by: "ada@laptop", time: 5, isConfirmed: true } });
  });
});
