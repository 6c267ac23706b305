import { HIDDEN_BY_SANDBOX } from "../../../../../machine/sandbox";
import { Instance } from "../../instance";
import { Group, GROUPS, isMesos, Launch, runningLaunch } from "./launch";
import { impliedValue, isSame } from "./meaning";
import { plannedLaunch } from "./planned";

/** A setting that the first apply would change. */
export interface Difference {
  readonly group: Group;
  readonly name: string;
  /** Missing if the daemon runs without it. */
  readonly running?: string;
  readonly planned?: string;
  /** Whether the project should keep what runs. Otherwise, the library adds the setting, or needs its own value. */
  readonly isLoss: boolean;
}

/** The library's unit starts, supervises, and stops the daemon in its own way, on which its updates depend. */
const SUPERVISION =
  / (Type|Exec(Stop|Reload)|PIDFile|GuessMainPID|RemainAfterExit|NotifyAccess|WatchdogSec|Restart(Sec)?|KillMode|SuccessExitStatus|SyslogIdentifier|WorkingDirectory)$/;

/** Compares what a daemon runs with now, and what it would run with after the first apply. */
export function differencesOf(instance: Instance, files: ReadonlyMap<string, string>, service: string): Difference[] {
  const { daemon } = instance;
  const [now, then] = [runningLaunch(daemon), plannedLaunch(files, daemon.kind, service)];
  const compare = (group: Group, name: string): Difference[] => {
    const [running, planned] = [now[group].get(name), then[group].get(name)];
    const difference = (isLoss: boolean) => [{ group, name, running, planned, isLoss }];
    if (group === "dropIn") {
      const [before, after] = [running, planned].map((text) => text?.split("\n") ?? []);
      const isKept = after.slice(after.length - before.length).join() === before.join();
      const isAdded = running === undefined && name.includes(" Limit");
      return isAdded ? difference(false) : isKept ? [] : difference(!SUPERVISION.test(name) && !resetsAgent(instance, running));
    }
    if (group === "user") {
      const hasSandbox = then.dropIn.has("[Service] ProtectHome") && !now.dropIn.has("[Service] ProtectHome");
      return running !== planned || (hasSandbox && needsNoSandbox(now))
        ? difference(true)
        : hasSandbox
          ? [{ group, name: "a sandbox for the service", isLoss: false }]
          : [];
    }
    if (running === undefined) {
      const implied = group === "flags" || daemon.kind === "metronome" ? impliedValue(instance, name) : undefined;
      // With `ip`, Mesos would stop listening on its other addresses. Without `-Xmx`, Java sizes the heap by the memory.
      const matters = (isMesos(daemon.kind) && name === "ip") || (name.startsWith("-Xm") && !now.javaOpts.has("-Xmx"));
      return implied !== undefined && isSame(daemon.kind, name, implied, planned ?? "")
        ? []
        : difference(matters || implied !== undefined);
    }
    const { valueFile } = daemon.settings[name] ?? {};
    const namesSameFile = valueFile !== undefined && planned === `file://${valueFile}` && !isReplaced(files, valueFile);
    // A framework's password can move to a different file.
    const secret = daemon.files.find(({ namedBy }) => namedBy === name)?.secret;
    const isKept =
      files.has(planned ?? "") && secret !== undefined
        ? files.get(planned ?? "") === secret
        : planned !== undefined && isSame(daemon.kind, name, running, planned);
    return isKept || namesSameFile ? [] : difference(true);
  };
  return GROUPS.flatMap((group) =>
    [...new Set([...now[group].keys(), ...then[group].keys()])].flatMap((name) => compare(group, name)),
  );
}

/** Whether the first apply writes or deletes a file. The start scripts read every file in these directories. */
export function isReplaced(files: ReadonlyMap<string, string>, path: string): boolean {
  return files.has(path) || /^\/etc\/(mesos-(master|slave|agent)|marathon\/conf)\//.test(path);
}

/** Many units delete the agent's checkpoint at each start, which would end its tasks in each update. */
function resetsAgent({ daemon }: Instance, commands = ""): boolean {
  return (
    daemon.kind === "agent" &&
    /\b(rm|unlink)\b/.test(commands) &&
    ["/meta", daemon.settings.work_dir?.value].some((path) => path && commands.includes(path))
  );
}

/** The sandbox would hide its files, or could break the commands of its unit. */
function needsNoSandbox({ flags, environment, javaOpts, dropIn }: Launch): boolean {
  const paths = [...flags.values(), ...environment.values(), ...javaOpts.values()].flatMap((value) => value.split(/[=:,]/));
  return (
    paths.some((path) => HIDDEN_BY_SANDBOX.test(path.replace(/^\/+/, "/"))) ||
    [...dropIn.keys()].some((name) => / Exec\w+(Pre|Post)$/.test(name))
  );
}
