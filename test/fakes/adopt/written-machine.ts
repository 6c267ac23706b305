import { execFileSync } from "child_process";
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "fs";
import { dirname, join } from "path";
import { DaemonKind } from "../../../cli/commands/adopt/inventory";
import { SynthesizedMachine } from "../../../lib";
import { PROGRAMS } from "../../../lib/bundler/program";
import { settingsOf } from "../../support/formats/unit-file";
import { pythonPath } from "../../support/programs/pythons";

const WRITE_SECRETS = `
import json, os, sys
from programs.installed.security.write_secrets import content_of
new, old = sys.argv[1:]
files = json.loads(open(new + "/etc/mesos-constructs/secrets.json").read().replace('"secret":"file://', '"secret":"file://' + old))
for file in files:
    os.makedirs(os.path.dirname(new + file["path"]), exist_ok=True)
    open(new + file["path"], "wb").write(content_of(file["content"], {}, 1))`;

/** Prints its variables, an empty item, and its arguments. */
const FAKE_DAEMON = '#!/bin/bash\nenv -0\nprintf "%s\\0" "" "$@"\n';

export interface StartedDaemon {
  readonly flags: Record<string, string>;
  readonly environment: Record<string, string>;
  readonly javaOpts: string[];
  /** The unit and its drop-ins. */
  readonly unit: string;
}

/** A synthesized machine in a folder. Its real start script and its real program for secrets decide what its daemons get. */
export class WrittenMachine {
  /** @param original the folder of the machine before its adoption, which has the passwords */
  public constructor(
    private readonly root: string,
    machine: SynthesizedMachine,
    private readonly original: string,
  ) {
    const programs = ["master", "agent"].map((name) => ({
      path: `/prefix/sbin/mesos-${name}`,
      content: FAKE_DAEMON,
      base64: false,
    }));
    for (const { path, content, base64 } of [...machine.files, ...programs]) {
      mkdirSync(dirname(root + path), { recursive: true });
      const isScript = path.endsWith("/start-mesos");
      const text = isScript ? content.replaceAll("/etc/", `${root}/etc/`) : content.replace("$(cat /etc/", `$(cat ${root}/etc/`);
      writeFileSync(root + path, base64 ? Buffer.from(content, "base64") : text, { mode: 0o755 });
    }
    if (existsSync(`${root}/etc/mesos-constructs/secrets.json`)) {
      execFileSync(pythonPath(), ["-B", "-c", WRITE_SECRETS, root, original], { cwd: dirname(PROGRAMS) });
    }
  }

  /** Runs the unit's command with a fake daemon, and returns the settings that the daemon has received. */
  public start(kind: DaemonKind, service: string): StartedDaemon {
    const folder = `/etc/systemd/system/${service}.service.d`;
    const dropIns = existsSync(this.root + folder) ? readdirSync(this.root + folder).sort() : [];
    const unit = [`/usr/local/lib/systemd/system/${service}.service`, ...dropIns.map((name) => join(folder, name))]
      .map((path) => this.read(path))
      .join("");
    const setting = (key: string) => settingsOf(unit, "Service", key);
    const commands = {
      zookeeper: `"$0/prefix/sbin/mesos-agent" ${setting("ExecStart")[0]
        .replaceAll("%%", "%")
        .replaceAll("$$", "\\$")
        .replaceAll("`", "\\`")
        .replace(/(?<= )\$\{\w+\}/g, '"$&"')}`,
      mesos: `"$0/usr/local/sbin/start-mesos" "$0/prefix" ${service}`,
    };
    const isMesos = kind === "master" || kind === "agent";
    const script = [
      "set -a",
      ...setting("Environment"),
      ...setting("EnvironmentFile").map((path) => `. "$0${path}"`),
      isMesos ? commands.mesos : kind === "zookeeper" ? commands.zookeeper : '"$0/prefix/sbin/mesos-agent" $JAVA_OPTS',
    ].join("\n");
    const items = execFileSync("bash", ["--norc", "-fc", script, this.root], {
      encoding: "utf8",
      env: { PATH: "/usr/bin:/bin" },
    }).split("\0");
    const pairsIn = (texts: readonly string[]) => texts.map((text) => [text.split("=")[0], text.slice(text.indexOf("=") + 1)]);
    const [variables, args] = [pairsIn(items.slice(0, items.indexOf(""))), items.slice(items.indexOf("") + 1, -1)];
    const options = (prefix: string) =>
      variables
        .filter(([name]) => name.startsWith(prefix))
        .map(([name, value]) => [name.slice(prefix.length).toLowerCase(), value]);
    const flags = isMesos
      ? [...options("MESOS_"), ...pairsIn(args.map((word) => word.slice(2)))].map(([name, value]) => [
          name,
          this.contentOf(value),
        ])
      : kind === "zookeeper"
        ? pairsIn(this.read("/etc/zookeeper/conf/zoo.cfg").split("\n")).map(([name, value]) => [
            name,
            value.replace(/\\(.)/g, "$1"),
          ])
        : options("MARATHON_");
    expect(isMesos ? [...new Set(args.map((word) => word.split("=")[0]))] : args).toHaveLength(args.length);
    return { flags: Object.fromEntries(flags), environment: Object.fromEntries(variables), javaOpts: isMesos ? [] : args, unit };
  }

  /** Mesos reads the file of a value such as `file:///etc/mesos/zk`. */
  public contentOf(value: string): string {
    const path = [this.root, this.original].map((root) => value.replace("file://", root)).find(existsSync);
    return value.startsWith("file://") && path !== undefined ? readFileSync(path, "utf8").trim() : value;
  }

  private read(path: string): string {
    return readFileSync(this.root + path, "utf8");
  }
}
