import { ConfigurationError } from "../../core/errors";
import { checkPort } from "../../core/ports";
import { systemdUnit } from "../../machine/files/formats";
import { HealthCheck, httpHealthCheck } from "../../machine/health-check";
import { Unit } from "../../machine/machine-fragment";
import { MachineFacts } from "../../machine/placeholders";
import { isUnresolved } from "../../machine/unresolved";
import { checkUnique, checkValue } from "../../settings/check-value";
import { ContentHealthCheck, ContentUnit } from "./content-props";
import { HTTP_PATH, UNIT } from "./content-values";

/** The units of one content. Names of services have no suffix. */
export interface ResolvedUnits {
  readonly units: readonly Unit[];
  /** Services that start at every boot. */
  readonly services: readonly string[];
  /** Services that start the timers. */
  readonly timers: readonly string[];
  /** Services that run to their end when a component starts. */
  readonly setups: readonly string[];
  readonly healthChecks: ReadonlyArray<ContentHealthCheck & { readonly service: string }>;
}

/** @param isBefore whether components wait for the content */
export function resolveUnits(path: string, given: readonly ContentUnit[], isBefore: boolean): ResolvedUnits {
  given.forEach(({ name }, index) => checkValue(path, { [`units[${index}].name`]: name }, UNIT));
  checkUnique(
    path,
    "the name of each unit",
    given.map(({ name }) => name),
  );
  const ofTimers = given.filter(isTimer).map((timer) => setting(timer, "Unit") ?? `${withoutSuffix(timer)}.service`);
  const started = given.filter(({ name, start }) => start ?? !ofTimers.includes(name));
  const timers = started.filter(isTimer);
  const setups = started.filter((unit) => isBefore && setting(unit, "Type") === "oneshot");
  const services = started.filter((unit) => !isTimer(unit) && !setups.includes(unit));
  given.forEach((unit) => checkUnit(path, unit, started.includes(unit), services.includes(unit)));
  return {
    units: [...given.flatMap(({ name, content }) => (content === undefined ? [] : { name, content })), ...timers.map(starterOf)],
    services: services.map(withoutSuffix),
    timers: timers.map(starterOf).map(withoutSuffix),
    setups: setups.map(withoutSuffix),
    healthChecks: services.flatMap((unit) => (unit.healthCheck ? { ...unit.healthCheck, service: withoutSuffix(unit) } : [])),
  };
}

export function healthCheckOn(
  machine: MachineFacts,
  { service, port, path }: ResolvedUnits["healthChecks"][number],
): HealthCheck {
  return path === undefined
    ? { kind: "port", service, host: machine.privateIp, port }
    : httpHealthCheck(service, machine, { scheme: "http", port, path });
}

/** A service that stays active after one command, so that the first boot and updates can treat it like a daemon. */
export function bootUnit(name: string, description: string, command: string): Unit {
  return {
    name: `${name}.service`,
    content: systemdUnit({
      Unit: { Description: description },
      Service: { Type: "oneshot", RemainAfterExit: true, ExecStart: command },
      Install: { WantedBy: "multi-user.target" },
    }),
  };
}

function starterOf(timer: ContentUnit): Unit {
  return bootUnit(
    `start-timer-${withoutSuffix(timer).replace("@", "-")}`,
    `Start ${timer.name}`,
    `/bin/systemctl restart ${timer.name}`,
  );
}

const ACCESS_SERVICES = /^(sshd?|.*amazon-ssm-agent)\.service$/;

/** Rejects units that would not run, or that every rolling update would report as unhealthy. */
function checkUnit(path: string, unit: ContentUnit, isStarted: boolean, isService: boolean): void {
  const { name, content, healthCheck } = unit;
  const reject = (what: string, fix: string) => {
    throw new ConfigurationError(path, { what: `the unit ${name} ${what}`, fix });
  };
  if (isStarted && ACCESS_SERVICES.test(name)) {
    reject(
      "cannot be managed, because its removal would stop it and lock Terraform out",
      "remove the unit, and use files or dropIns",
    );
  }
  if (content === undefined && !isStarted) {
    reject("has no effect without content if it does not start", "set content, or remove the unit");
  }
  if (isStarted && name.includes("@.")) {
    reject("is a template, which cannot start", "set start to false, and add a unit with the name of an instance");
  }
  if (healthCheck !== undefined) {
    if (!isService) {
      reject("must keep running to have a healthCheck", "remove healthCheck");
    }
    checkPort(path, `healthCheck.port of ${name}`, healthCheck.port);
    checkValue(path, { [`healthCheck.path of ${name}`]: healthCheck.path }, HTTP_PATH);
  }
  // A reference can be the whole text.
  if (content === undefined || (isUnresolved(content) && !content.includes("\n"))) {
    return;
  }
  const section = isTimer(unit) ? "[Timer]" : "[Service]";
  if (!content.split("\n").some((line) => line.trim() === section)) {
    reject(`must have the section ${section}`, "set content to the text of a unit file");
  }
  if (isService && setting(unit, "Type") === "oneshot" && !/^(1|yes|true|on)$/i.test(setting(unit, "RemainAfterExit") ?? "")) {
    reject("must stay active after its commands", "add RemainAfterExit=yes, or set `before` to run it when a component starts");
  }
  if (isService && (setting(unit, "WantedBy") ?? setting(unit, "RequiredBy") ?? "") === "") {
    reject("would not start after a reboot", "add the section [Install] with WantedBy=multi-user.target, or set start to false");
  }
}

/** The last value of a setting. */
function setting({ content = "" }: ContentUnit, name: string): string | undefined {
  return [...content.matchAll(new RegExp(`^[ \\t]*${name}[ \\t]*=(.*)$`, "gm"))].at(-1)?.[1].trim();
}

function isTimer({ name }: ContentUnit): boolean {
  return name.endsWith(".timer");
}

function withoutSuffix({ name }: { readonly name: string }): string {
  return name.replace(/\.\w+$/, "");
}
