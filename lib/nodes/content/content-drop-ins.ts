import { ErrorDetails } from "../../core/errors";
import { machineFiles, namesOf } from "../../machine/machine-contents";
import { MachineFragment } from "../../machine/machine-fragment";
import { MachineConfig } from "../../machine/merge";
import { UNITS } from "../../machine/services/restart-triggers";
import { isUnresolved } from "../../machine/unresolved";

/** The packages of these services have units with one command, which keeps running. */
const PACKAGED_DAEMON = /^(docker|mesos-(master|agent|slave))\.service$/;
const DAEMON_UNIT = "[Service]\nExecStart=daemon\n";

/** Checks a content's units together with all their drop-ins. `refusals` are about started services that systemd certainly refuses. */
export function unitFindings(
  { units = [], dropIns = [] }: MachineFragment,
  machine: MachineConfig,
): Record<"refusals" | "doubts", ErrorDetails[]> {
  const files = machineFiles(machine);
  const started = namesOf(machine.services, "started").map((name) => `${name}.service`);
  const refusals: ErrorDetails[] = [];
  const doubts: ErrorDetails[] = dropIns
    .filter(({ content }) => !isUnresolved(content) && settingsOf(content).some(({ section }) => section === undefined))
    .map(({ unit, name }) => ({
      what: `the drop-in ${name} of ${unit} has settings outside of a section, which systemd ignores`,
      fix: "start its content with a section such as [Service]",
    }));
  for (const name of new Set([...units.map((unit) => unit.name), ...dropIns.map(({ unit }) => unit)])) {
    const unit = files.find(({ path }) => path === `${UNITS}/${name}`)?.content;
    const additions = files.filter(({ path }) => path.startsWith(`/etc/systemd/system/${name}.d/`) && path.endsWith(".conf"));
    const texts = [unit ?? DAEMON_UNIT, ...additions.map(({ content }) => content)];
    // A reference on a line of its own can stand for any settings.
    const isKnown = !texts.flatMap((text) => text.split("\n")).some((line) => isUnresolved(line) && !line.includes("="));
    const refusal = name.endsWith(".service") && isKnown ? refusalOf(name, texts) : undefined;
    if (refusal !== undefined) {
      const isCertain = started.includes(name) && (unit !== undefined || PACKAGED_DAEMON.test(name));
      (isCertain ? refusals : doubts).push(refusal);
    }
  }
  return { refusals, doubts };
}

/** Why systemd does not load a service with these files. */
function refusalOf(name: string, texts: readonly string[]): ErrorDetails | undefined {
  const settings = texts.flatMap(settingsOf).filter(({ section }) => section === "Service");
  const valuesOf = (wanted: string) => settings.filter(({ key }) => key === wanted).map(({ value }) => value);
  const starts = valuesOf("ExecStart");
  // An empty value removes the earlier commands.
  const commands = starts.slice(starts.lastIndexOf("") + 1);
  const [type, restart] = [valuesOf("Type").at(-1), valuesOf("Restart").at(-1) ?? "no"];
  if (commands.length > 1 && type !== "oneshot") {
    return {
      what: `the unit ${name} and its drop-ins must have only one ExecStart, unless its Type is oneshot`,
      got: `ExecStart=${commands[1]}`,
      fix: "to replace the command, put an empty ExecStart= before the new one",
    };
  }
  if (commands.length === 0 && starts.length > 0 && valuesOf("ExecStop").length === 0) {
    return {
      what: `the unit ${name} must have a command after its empty ExecStart=`,
      fix: "add a second ExecStart with the command",
    };
  }
  if (type === "oneshot" && ["always", "on-success"].includes(restart)) {
    return {
      what: `the unit ${name} and its drop-ins must not restart a service of Type oneshot after a success`,
      got: `Restart=${restart}`,
      fix: "use Restart=on-failure, or a timer",
    };
  }
  return undefined;
}

function settingsOf(text: string): Array<{ section?: string; key: string; value: string }> {
  let section: string | undefined;
  const lines = text.replace(/^[ \t]*[#;].*\n?/gm, "").split(/(?<!\\)\n/);
  return lines.flatMap((line) => {
    section = /^\s*\[(.*)\]\s*$/.exec(line)?.[1] ?? section;
    const match = /^\s*(\w+)\s*=([^]*)$/.exec(line);
    return match === null ? [] : { section, key: match[1], value: match[2].trim() };
  });
}
