import { mkdirSync, symlinkSync, writeFileSync } from "fs";
import { basename, dirname, join, relative } from "path";
import { flagTables, MachineReport, parseMachineReport } from "../../../cli/commands/adopt/reading/machine-report";
import { tryProcess } from "../../../cli/subprocess/subprocess";
import { pythonProgram } from "../../../lib/bundler/program";
import { ASCII_LOCALE, pythonPath } from "../../support/programs/pythons";

export interface FakeProcess {
  readonly commandLine: readonly string[];
  readonly environment?: Readonly<Record<string, string>>;
  readonly unit?: string;
  readonly parent?: number;
  /** The ID of its user and its group. */
  readonly uid?: number;
  /** Its working directory. Without one, the link is missing. */
  readonly directory?: string;
  /** The files that it has open for writing. */
  readonly openForWriting?: readonly string[];
  /** Soft and hard limits that differ from those of the first process, by their row in /proc/PID/limits. */
  readonly limits?: Readonly<Record<string, string>>;
}

const UNLIMITED = "unlimited unlimited";

const LIMITS = {
  ...{ "cpu time": UNLIMITED, "file size": UNLIMITED, "data size": UNLIMITED, "stack size": "8388608 unlimited" },
  ...{ "core file size": "0 unlimited", "resident set": UNLIMITED, processes: "15000 15000", "open files": "8192 8192" },
  ...{ "locked memory": "65536 65536", "address space": UNLIMITED, "file locks": UNLIMITED, "pending signals": "15000 15000" },
  ...{ "msgqueue size": "819200 819200", "nice priority": "0 0", "realtime priority": "0 0", "realtime timeout": UNLIMITED },
};

/** A folder with the files that `adopt` reads on a host with systemd, including `/proc`. Its daemons started after all files were written. */
export class FakeHost {
  private processes = 0;
  private readonly sockets: string[] = [];

  public constructor(
    public readonly root: string,
    public readonly address: string,
  ) {
    this.write({
      "/etc/os-release": 'ID=ubuntu\nVERSION_ID="16.04"\n',
      "/etc/passwd": "root:x:0:0::/root:/bin/sh\n",
      "/etc/ssh/ssh_host_ed25519_key.pub": `ssh-ed25519 AAAA${basename(root)} root@machine\n`,
      "/proc/sys/kernel/hostname": `${basename(root)}\n`,
      "/proc/meminfo": "MemTotal: 4194304 kB\n",
      "/proc/cpuinfo": "processor\t: 0\nprocessor\t: 1\n",
      "/proc/stat": `btime ${Math.floor(Date.now() / 1000) + 3600}\n`,
      "/proc/net/fib_trie": ["127.0.0.1", address].map((each) => `  |-- ${each}\n     /32 host LOCAL\n`).join(""),
      "/run/systemd/system/.keep": "",
    });
  }

  public write(files: Readonly<Record<string, string>>, mode = 0o644): this {
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(this.root, path)), { recursive: true });
      writeFileSync(join(this.root, path), text, { mode });
    }
    return this;
  }

  public link(path: string, target: string): this {
    mkdirSync(dirname(join(this.root, path)), { recursive: true });
    symlinkSync(relative(dirname(path), target), join(this.root, path));
    return this;
  }

  /** Adds an enabled unit. */
  public unit(name: string, service: string): this {
    const path = `/lib/systemd/system/${name}.service`;
    return this.write({ [path]: `[Service]\n${service}\n` }).link(
      `/etc/systemd/system/multi-user.target.wants/${name}.service`,
      path,
    );
  }

  /** Adds a process to `/proc`. Processes get the IDs 1, 2, and so on. */
  public run(process: FakeProcess): this {
    const {
      commandLine,
      environment = {},
      unit = "ssh",
      parent = 0,
      limits = {},
      uid = 0,
      directory,
      openForWriting = [],
    } = process;
    const folder = `/proc/${++this.processes}`;
    mkdirSync(join(this.root, folder, "fd"), { recursive: true });
    if (directory !== undefined) {
      symlinkSync(directory, join(this.root, folder, "cwd"));
    }
    openForWriting.forEach((path, index) => {
      symlinkSync(path, join(this.root, folder, "fd", `${index + 3}`));
      this.write({ [path]: "", [`${folder}/fdinfo/${index + 3}`]: "flags:\t0102001\n" });
    });
    const terminated = (items: readonly string[]) => items.map((item) => `${item}\0`).join("");
    return this.write({
      [`${folder}/cmdline`]: terminated(commandLine),
      [`${folder}/comm`]: `${basename(commandLine[0]).slice(0, 15)}\n`,
      [`${folder}/environ`]: terminated(Object.entries({ PATH: "/bin", ...environment }).map((pair) => pair.join("="))),
      [`${folder}/status`]: `PPid:\t${parent}\nUid:\t${uid}\nGid:\t${uid}\n`,
      [`${folder}/stat`]: `${this.processes} (a b) S${" 0".repeat(18)} 100 0\n`,
      [`${folder}/cgroup`]: `2:cpu:/\n1:name=systemd:/system.slice/${unit}.service\n`,
      [`${folder}/limits`]: Object.entries({ ...LIMITS, ...limits })
        .map(([row, values]) => `Max ${row}  ${values}  units\n`)
        .join(""),
    });
  }

  /** Lists a port in `/proc/net/tcp`. The program of `adopt` connects only to such ports, on 127.0.0.1. */
  public listen(port: number): this {
    this.sockets.push(`   0: 00000000:${port.toString(16).toUpperCase().padStart(4, "0")} 00000000:0000 0A 0\n`);
    return this.write({ "/proc/net/tcp": this.sockets.join("") });
  }
}

/** Evaluates a Python expression inside the program of `adopt`, where `input` is the variable `given`. Returns the result's lines. */
export async function evaluateInProgram(python: string, expression: string, given: unknown): Promise<string[]> {
  const script = `__name__ = "test"
${pythonProgram("cli.adopt.machine")}
class FakeHost(Host):
    def resolve(self, name):
        return [name + ".example.internal", "10.0.0.1"] if self.root.endswith("/" + name) else []
    def query(self, *words):
        return self.text("/answers/" + words[1])
given = json.loads(sys.stdin.readline())
if given.get("hasServers") is False:
    Daemon.ask_zookeeper = lambda *arguments: None
print("\\n".join(${expression}))
`;
  const start = "import json, sys; exec(json.loads(sys.stdin.readline()))";
  const input = `${JSON.stringify(script)}\n${JSON.stringify(given)}\n`;
  const { status, stdout, stderr } = await tryProcess(pythonPath(python), () => ["-B", "-c", start], {
    input,
    env: ASCII_LOCALE,
  });
  expect({ status, stderr }).toEqual({ status: 0, stderr: "" });
  return stdout.toString().trimEnd().split("\n");
}

/** Runs the program of `adopt` on each machine, in one process. Without `hasServers`, it connects to no ZooKeeper that a URL names. */
export async function reportsOf(python: string, machines: readonly FakeHost[], hasServers = true): Promise<MachineReport[]> {
  const given = {
    hasServers,
    roots: machines.map(({ root }) => root),
    request: { key: "key", isFirst: true, flags: flagTables() },
  };
  const expression = '"machine-report " + json.dumps(read_machine(FakeHost(root), given["request"])) for root in given["roots"]';
  return (await evaluateInProgram(python, expression, given)).flatMap((line) => parseMachineReport(line) ?? []);
}
