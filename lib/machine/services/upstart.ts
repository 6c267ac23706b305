import { ConfigurationError } from "../../core/errors";
import { GENERATED, shellQuote } from "../files/formats";
import { allUnits, namesOf } from "../machine-contents";
import { MachineFile } from "../machine-fragment";
import { MachineConfig } from "../merge";
import { upstartJob } from "./upstart-job";

const MESOSPHERE = ["LimitNOFILE=16384", "WantedBy=multi-user.target"];

/** The settings that Mesosphere's packages have on systems with systemd. The library's jobs replace the packages' jobs. */
const PACKAGED_UNITS: Readonly<Partial<Record<string, readonly string[]>>> = {
  "mesos-master.service": ["Description=Mesos master", "ExecStart=/usr/bin/mesos-init-wrapper master", ...MESOSPHERE],
  "mesos-slave.service": [
    "Description=Mesos agent",
    "ExecStart=/usr/bin/mesos-init-wrapper slave",
    "KillMode=process",
    ...MESOSPHERE,
  ],
};

/** Packages with their own service, and their replacements. upstart cannot mask a service during an installation. */
const SELF_STARTING: Readonly<Partial<Record<string, string>>> = {
  marathon: "MarathonPackages.archive()",
  telegraf: "TelegrafPackages.archive()",
};

const TMPFILES = /^\/etc\/tmpfiles\.d\/(.*)\.conf$/;

/** Replaces systemd's files with upstart jobs and cron jobs. Throws an error for everything that needs systemd. */
export function withUpstartJobs(machine: MachineConfig): MachineConfig {
  const reject = (subject: string, reason: string, fix = "remove it from these hosts"): never => {
    throw new ConfigurationError(machine.path, {
      what: `${subject} cannot run with upstart on ${machine.operatingSystem.toString()}, because it ${reason}`,
      fix: `${fix}, or use a newer operatingSystem`,
    });
  };

  for (const { name } of machine.packages.filter((each) => Object.keys(SELF_STARTING).includes(each.name))) {
    reject(`the package ${name}`, "installs its own service", `use ${SELF_STARTING[name]}`);
  }

  const { units, dropIns } = allUnits(machine);
  const settingsOf = (name: string) => {
    const unit = units.find((each) => each.name === name);
    const own =
      unit === undefined ? (PACKAGED_UNITS[name] ?? reject(name, "needs the systemd unit of its package")) : readSettings(unit);
    const additions = dropIns.filter((dropIn) => dropIn.unit === name).sort((a, b) => (a.name < b.name ? -1 : 1));
    return [...own, ...additions.flatMap(readSettings)];
  };
  const requires = (name: string, required: string) => settingsOf(name).includes(`Requires=${required}`);

  const started = namesOf(machine.services, "started").map((name) => `${name}.service`);
  const jobs = [...new Set([...started, ...units.map(({ name }) => name), ...dropIns.map(({ unit }) => unit)])].map((name) => {
    // Jobs wait for their requirements, which covers these orders.
    const settings = settingsOf(name).filter((setting) => {
      const [key, other] = setting.split("=");
      return !(key === "After" && requires(name, other)) && !(key === "Before" && requires(other, name));
    });
    const content = upstartJob(settings, (setting) => reject(name, `needs systemd's ${setting}`));
    return { path: `/etc/init/${name.replace(/\.service$/, "")}.conf`, content };
  });

  const files = machine.files.map((file) =>
    TMPFILES.test(file.path) ? cronJob(file, (line) => reject(file.path, `needs systemd for ${line}`)) : file,
  );
  return {
    ...machine,
    files: [...files, ...jobs],
    restartTriggers: machine.restartTriggers.map((triggers) => ({
      ...triggers,
      inputs: triggers.inputs.map((input) => input.replace(/^.*\/systemd\/system\/(.*)\.service(\.d\/)?$/, "/etc/init/$1.conf")),
    })),
  };
}

function readSettings({ content }: { readonly content: string }): string[] {
  return content.match(/^\w.*/gm) ?? [];
}

/** Translates the rules of tmpfiles.d(5) that roles use: directories with a maximum age, and exceptions. */
function cronJob({ path, content }: MachineFile, reject: (line: string) => never): MachineFile {
  const rules = (content.match(/^[^#\n].*/gm) ?? []).map((line) => line.split(" ").map(shellQuote));
  const exceptions = rules.flatMap(([type, pattern]) => (type === "x" ? ` ! -path ${pattern}` : [])).join("");
  const commands = rules.flatMap((rule) => {
    const [type, place, , , , age] = rule;
    if (type === "d" && /^\d+d$/.test(age)) {
      return `find -H ${place} -xdev -type f -mtime +${age.slice(0, -1)}${exceptions} -delete`;
    }
    return type === "x" ? [] : reject(rule.join(" "));
  });
  return {
    path: path.replace(TMPFILES, "/etc/cron.daily/$1"),
    mode: "0755",
    content: ["#!/bin/sh -e", `# ${GENERATED}`, ...commands, ""].join("\n"),
  };
}
