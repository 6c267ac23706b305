import { dirname, extname } from "path";
import { renderCloudConfig } from "../../lib/cloud-init/render";
import { renderScript } from "../../lib/in-place-update/render-script";
import { MachineConfig } from "../../lib/machine/merge";
import { PackageFormat } from "../../lib/machine/operating-system";
import { isRelease } from "../../lib/machine/software/releases";
import { missingForSandbox, Run, Sandbox } from "../fakes/sandbox";
import { describeUnless } from "../support/describe-unless";
import { IS_LONG_RUN } from "../support/long-run";
import { SCENARIOS } from "../support/scenarios";
import { machineConfigs } from "../support/stacks/machine-configs";
import { inFolder } from "../support/tools";

/** The result of a run without the lines that differ. */
const outcome = ({ status, stderr }: Run) => ({ status, stderr });
const SUCCESS = { status: 0, stderr: "" };

function bootedBy(sandbox: Sandbox, machine: MachineConfig): void {
  const manager = machine.operatingSystem.packageFormat === PackageFormat.APT ? "apt-get" : "yum";
  expect(outcome(sandbox.boot(renderCloudConfig(machine), manager))).toEqual(SUCCESS);
}

describeUnless(missingForSandbox, "machines from cloud-init and from the script", () => {
  test.each(varied(Object.entries(SCENARIOS)))(
    "have the same files, packages and services, and the script changes nothing after cloud-init: %s",
    (_, machine) => {
      inFolder((folder) => {
        const [booted, scripted] = ["booted", "scripted"].map((name) => new Sandbox(`${folder}/${name}`));
        bootedBy(booted, machine);
        const state = booted.state;
        const script = renderScript(machine);
        expect(outcome(scripted.apply(script))).toEqual(SUCCESS);
        expect(scripted.state).toEqual(state);
        booted.takeLog();
        expect(outcome(booted.apply(script))).toEqual(SUCCESS);
        expect({ state: booted.state, told: booted.takeLog().filter(changesSomething) }).toEqual({ state, told: [] });
      });
    },
  );
});

/**
 * Machines of all scenarios that together cover every kind of part, largest first. `machine-script.test` reads
 * both forms of every machine.
 */
function varied(scenarios: ReadonlyArray<[string, () => Parameters<typeof machineConfigs>[0]]>): Array<[string, MachineConfig]> {
  const machines = scenarios.flatMap(([scenario, stack]) =>
    [...machineConfigs(stack())].map(([path, machine]) => ({ name: `${scenario} ${path}`, machine, parts: partsOf(machine) })),
  );
  const covered = new Set<string>();
  return machines
    .filter(({ machine }) => !machine.operatingSystem._hasUpstart)
    .sort((a, b) => b.parts.length - a.parts.length)
    .filter(({ parts }) => parts.filter((part) => !covered.has(part) && covered.add(part)).length > 0)
    .map(({ name, machine }) => [name, forSandbox(machine)]);
}

/** Archives in the sandbox contain no programs, and its /usr is read-only. `machines/archive.test` and `traefik/release.test` cover both. */
function forSandbox(machine: MachineConfig): MachineConfig {
  return {
    ...machine,
    downloads: machine.downloads
      .filter((each) => !isRelease(each))
      .map((each) => ({
        ...each,
        path: each.path === "/usr/local" ? "/opt/local" : each.path,
        ...("check" in each && { check: each.check && 'test -e "$1/unpacked"' }),
      })),
  };
}

/** The kinds of parts that the renderers handle differently. A long run also tells parts apart by their names and directories. */
function partsOf(machine: MachineConfig): string[] {
  const { operatingSystem, files, directories, secretFiles, downloads, users, packages, unwantedPackages } = machine;
  const named = (name: string) => (IS_LONG_RUN ? name.replace(/\d+/g, "0") : "");
  const owned = (owner?: string) => `${owner === "root"} ${named(String(owner))}`;
  const parts = [
    `${operatingSystem.packageFormat} ${named(operatingSystem.name)}`,
    ...files.map(({ path, mode, encoding }) => `file ${named(dirname(path))} ${mode} ${encoding}`),
    ...directories.map(({ path, mode, owner, purge }) => `directory ${named(dirname(path))} ${mode} ${owned(owner)} ${purge}`),
    ...secretFiles.map(({ path, mode, owner }) => `secret ${named(dirname(path))} ${mode} ${owned(owner)}`),
    ...downloads.map(
      (each) => `${each.kind} ${named(each.path)} ${each.kind === "file" ? `${each.mode} ${owned(each.owner)}` : ""}`,
    ),
    ...users.map(({ name }) => `user ${named(name)}`),
    ...packages.map(({ name }) => `package ${named(name)}`),
    ...unwantedPackages.map((name) => `no package ${named(name)}`),
    ...machine.repositories.map(({ kind, key }) => `repository ${kind} ${key.kind}`),
    ...machine.units.map(({ name }) => `unit ${extname(name)} ${named(name)}`),
    ...machine.dropIns.map(({ unit, name }) => `drop-in ${named(`${unit} ${name}`)}`),
    ...machine.services.map(({ name, state }) => `${state} ${named(name)}`),
    ...machine.volumes.map(({ name }) => `volume ${named(name)}`),
  ];
  return [...new Set(parts)];
}

/** Whether a command of systemd changes running services. */
function changesSomething(line: string): boolean {
  return !/^(daemon-reload|start data-volume-)/.test(line);
}
