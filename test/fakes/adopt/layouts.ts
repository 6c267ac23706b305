import { DaemonKind, Inventory } from "../../../cli/commands/adopt/inventory";
import { inventoryOf } from "../../../cli/commands/adopt/reading/assemble";
import { shellQuote } from "../../../lib/machine/files/formats";
import { FakeHost, FakeProcess, reportsOf } from "./fake-host";

type Values = Readonly<Record<string, string>>;

/** Where an operator has put the settings: in one file for each setting, in a file of variables, or in the unit. */
export const LAYOUTS = ["files", "variables", "unit"] as const;

export interface DaemonSpec extends Pick<FakeProcess, "uid" | "directory" | "openForWriting"> {
  readonly kind: DaemonKind;
  readonly layout: (typeof LAYOUTS)[number];
  /** Metronome has only variables. An option of Marathon without a value is empty. */
  readonly flags: Values;
  readonly environment?: Values;
  readonly javaOpts?: readonly string[];
  /** The process's limits, by their row in /proc/PID/limits. */
  readonly limits?: Values;
  /** Further lines for the unit's section `[Service]`. */
  readonly directives?: readonly string[];
  readonly service?: string;
}

export const SERVICES = {
  zookeeper: "zookeeper",
  master: "mesos-master",
  agent: "mesos-slave",
  marathon: "marathon",
  metronome: "metronome",
};

const JAVA = "/usr/lib/jvm/java-8-openjdk-amd64/jre/bin/java";
const JARS = {
  zookeeper: [
    "/usr/share/java/zookeeper.jar",
    "org.apache.zookeeper.server.quorum.QuorumPeerMain",
    "/etc/zookeeper/conf/zoo.cfg",
  ],
  marathon: ["/opt/marathon/lib/mesosphere.marathon.marathon-1.11.24.jar", "mesosphere.marathon.Main"],
  metronome: ["/opt/metronome/lib/dcos.metronome-0.6.70.jar", "play.core.server.ProdServerStart"],
};
const PACKAGES = {
  mesos: ["1.9.0-2.0.1", "/usr/sbin/mesos-master", "/usr/sbin/mesos-slave"],
  "libzookeeper-java": ["3.4.13-1", JARS.zookeeper[0]],
};

const lines = (values: Values, line: (name: string, value: string) => string) =>
  Object.entries(values)
    .map(([name, value]) => `${line(name, value)}\n`)
    .join("");
const quoted = (text: string) => `"${text.replace(/["\\]/g, "\\$&")}"`;
const inUnit = (text: string) => quoted(text).replaceAll("%", "%%");
const prefixed = (prefix: string, flags: Values) =>
  Object.fromEntries(Object.entries(flags).map(([name, value]) => [prefix + name.toUpperCase(), value]));

/** A machine with the packages of Mesos and ZooKeeper, and an init process. */
export function emptyMachine(root: string, address: string): FakeHost {
  const machine = new FakeHost(root, address).run({ commandLine: ["/sbin/init"] });
  const packages = Object.entries(PACKAGES);
  return machine.write({
    "/var/lib/dpkg/status": packages
      .map(([name, [version]]) => `Package: ${name}\nStatus: install ok installed\nVersion: ${version}\n`)
      .join("\n"),
    ...Object.fromEntries(packages.map(([name, [, ...paths]]) => [`/var/lib/dpkg/info/${name}.list`, paths.join("\n")])),
  });
}

/** Writes the files of a daemon, and starts its process. */
export function addDaemon(machine: FakeHost, spec: DaemonSpec): void {
  const {
    kind,
    layout,
    flags,
    environment: ownEnvironment = {},
    javaOpts = [],
    limits,
    directives = [],
    service = SERVICES[kind],
  } = spec;
  const isMesos = kind === "master" || kind === "agent";
  const areVariables = kind === "marathon" ? layout !== "unit" : isMesos && layout === "variables";
  const environment = {
    ...ownEnvironment,
    ...(areVariables ? prefixed(isMesos ? "MESOS_" : "MARATHON_", flags) : {}),
    ...(kind === "marathon" || kind === "metronome" ? { JAVA_OPTS: javaOpts.join(" ") } : {}),
  };
  const asArguments = ([name, value]: [string, string]) => (isMesos ? `--${name}=${value}` : [`--${name}`, value || []].flat());
  const args = areVariables || kind === "zookeeper" ? [] : Object.entries(flags).flatMap(asArguments);
  const commandLine = isMesos ? [`/usr/sbin/${SERVICES[kind]}`, ...args] : [JAVA, ...javaOpts, "-cp", ...JARS[kind], ...args];
  const program = isMesos || kind === "zookeeper" ? commandLine : [`/opt/${kind}/bin/${kind}`, ...args];
  const hasWrapper = isMesos && layout === "files";
  const unit = [
    ...(layout === "unit" ? Object.entries(environment).map((pair) => `Environment=${inUnit(pair.join("="))}`) : []),
    ...(layout === "unit" || hasWrapper ? [] : [`EnvironmentFile=/etc/default/${service}`]),
    `ExecStart=${hasWrapper ? `/usr/bin/mesos-init-wrapper ${SERVICES[kind].slice(6)}` : program.map(inUnit).join(" ")}`,
    "Restart=always",
    "KillMode=process",
    ...directives,
  ];
  const variable = (name: string, value: string) =>
    hasWrapper ? `export ${name}=${shellQuote(value)}` : `${name}=${quoted(value)}`;
  const separator = { files: "=", variables: " = ", unit: ": " }[layout];
  machine
    .write({
      ...(layout === "unit" ? {} : { [`/etc/default/${service}`]: `# Settings\n${lines(environment, variable)}` }),
      ...(hasWrapper
        ? Object.fromEntries(Object.entries(flags).map(([name, value]) => [`/etc/${service}/${name}`, `${value}\n`]))
        : {}),
      ...(kind === "zookeeper"
        ? { [JARS.zookeeper[2]]: lines(flags, (name, value) => name + separator + value.replaceAll("\\", "\\\\")) }
        : {}),
    })
    .unit(service, unit.join("\n"))
    .run({
      commandLine,
      environment,
      unit: service,
      limits,
      uid: spec.uid,
      directory: spec.directory,
      openForWriting: spec.openForWriting,
    });
}

/** Reads machines with the real program. None of their APIs answers, and the inventory does not count that as a gap. */
export async function inventoryFrom(machines: readonly FakeHost[], python = "python3"): Promise<Inventory> {
  const reports = await reportsOf(python, machines, false);
  const visits = reports.map((report, index) => ({
    report,
    ssh: { user: "root", host: machines[index].address, port: 22, hostKeys: report.hostKeys },
  }));
  const inventory = inventoryOf({ visits, leads: [], unreachable: [] });
  expect(inventory.gaps.filter(({ text }) => text.startsWith("cannot read the"))).toEqual([]);
  return { ...inventory, gaps: [] };
}
