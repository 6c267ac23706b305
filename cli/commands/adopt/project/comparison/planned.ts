import { escapeDoubleQuoted } from "../../../../../lib/machine/files/formats";
import { SECRETS_FILE } from "../../../../../lib/machine/secrets/secret-files";
import { UNITS } from "../../../../../lib/machine/services/restart-triggers";
import { DaemonKind, InventoryMachine } from "../../inventory";
import { PlannedMachine } from "../trial/script";
import { directivesIn, isMesos, Launch, launchOf } from "./launch";

/** A part of a file in the description of secrets. */
type Piece = Partial<Record<"text" | "secret" | "pattern" | "escape", string>>;

/** The files that a stack gives to a machine, by path. A password is the marker that the machine has found at its place. */
export function plannedFiles({ files }: PlannedMachine, { daemons }: InventoryMachine): Map<string, string> {
  const texts = new Map(
    files.map(({ path, content, base64 }) => [path, base64 ? Buffer.from(content, "base64").toString() : content]),
  );
  const sources = daemons.flatMap(({ secrets = [] }) => secrets);
  const textOf = ({ text, secret, pattern, escape }: Piece) => {
    const value = text ?? sources.find((each) => `file://${each.path}` === secret && each.pattern === pattern)?.text;
    return /environment|Variable/.test(escape ?? "") ? escapeDoubleQuoted(value ?? UNPROVED) : (value ?? UNPROVED);
  };
  const secretFiles = JSON.parse(texts.get(SECRETS_FILE) ?? "[]") as Array<{ path: string; content: Piece[] }>;
  return new Map([...texts, ...secretFiles.map(({ path, content }) => [path, content.map(textOf).join("")] as const)]);
}

const UNPROVED = "(a password that this machine lacks)";

/** Splits the library's own text into words, as systemd and a shell do. */
function wordsIn(text = ""): string[] {
  const unquoted = (part: string) => (part.startsWith("'") ? part.slice(1, -1) : part.replace(/^"|"$|\\(.)/gs, "$1"));
  return (text.match(/(?:"(?:\\.|[^"\\])*"|'[^']*'|\\.|\S)+/gs) ?? []).map((word) =>
    word.replace(/"(?:\\.|[^"\\])*"|'[^']*'|\\./gs, unquoted),
  );
}

function assignmentsIn(text = ""): Array<[string, string]> {
  const words = wordsIn(text.replace(/^#.*/, ""));
  return words.map((word) => [word.split("=")[0], word.slice(word.indexOf("=") + 1)]);
}

/** The same facts from an upstart job. */
function asUnit(job: string): string {
  const lines = (key: string, pattern: RegExp) => [...job.matchAll(pattern)].map(([, value]) => `${key}=${value}`);
  return [
    "[Service]",
    ...lines("User", /export USER=(\S+)/g),
    ...lines("Environment", /export (?!USER)(.*)/g),
    ...lines("EnvironmentFile", /set -a; \. (\S+);/g),
    ...lines("WorkingDirectory", /^ *cd '?([^'\n]*)/gm),
    ...lines("LimitNOFILE", /^limit nofile (\d+)/gm),
    ...lines("LimitMEMLOCK", /^limit memlock (\d+)/gm),
    ...lines("ExecStart", /^ *exec (?:.* --startas )?(.*)/gm),
  ].join("\n");
}

/** Works out what a service would start with, from the files that systemd, the start scripts, and ZooKeeper read. */
export function plannedLaunch(files: ReadonlyMap<string, string>, kind: DaemonKind, service: string): Launch {
  const below = (folder: string) =>
    [...files].filter(([path]) => path.startsWith(folder)).map(([path, text]) => [path.slice(folder.length), text]);

  const unit = files.get(`${UNITS}/${service}.service`) ?? asUnit(files.get(`/etc/init/${service}.conf`) ?? "");
  const dropIn = directivesIn([
    unit,
    ...below(`/etc/systemd/system/${service}.service.d/`)
      .sort()
      .map(([, text]) => text),
  ]);
  const valuesOf = (key: string) => dropIn.get(`[Service] ${key}`)?.split("\n") ?? [];

  // The start scripts read these, and override the unit.
  const sourced = isMesos(kind) ? ["/etc/default/mesos", `/etc/default/${service}`] : [];
  const ofOldMarathon = kind === "marathon" && !valuesOf("EnvironmentFile").includes(`/etc/default/${service}`);
  const paths = [...valuesOf("EnvironmentFile"), ...sourced, ...(ofOldMarathon ? ["/etc/default/marathon"] : [])];
  const environment = new Map(
    [...valuesOf("Environment"), ...paths.map((path) => files.get(path))].flatMap((text) => assignmentsIn(text)),
  );
  const take = (pattern: RegExp) => {
    const taken = [...environment].filter(([name]) => pattern.test(name));
    taken.forEach(([name]) => environment.delete(name));
    return taken.map(([name, value]) => [name.replace(/^(MESOS|MARATHON)_/, "").toLowerCase(), value]);
  };

  let flags: string[][] = [];
  // The space in a marker such as "(secret 1)" separates nothing.
  let javaOpts = isMesos(kind) ? [] : take(/^JAVA_OPTS$/).flatMap(([, value]) => value.split(/ (?!\d+\))/));
  if (isMesos(kind)) {
    // The unit has the limits.
    environment.delete("ULIMIT");
    const attributes = below(`/etc/${service}/attributes/`).map(([name, value]) => `${name}:${value.trim()}`);
    flags = [
      ...take(/^(LOGS|PORT|ZK|MASTER|MESOS_(ZK|MASTER))$/).map(([name, value]) => [
        name.replace("logs", "log_dir"),
        value.replace(/^\$\(cat (.*)\)$/, "file://$1"),
      ]),
      ...below(`/etc/${service}/`).flatMap(([name, value]) => (name.includes("/") ? [] : [[name, value.trim()]])),
      ...(attributes.length === 0 ? [] : [["attributes", attributes.join(";")]]),
    ];
  } else if (kind === "marathon") {
    const options = [...(ofOldMarathon ? below("/etc/marathon/conf/") : []), ...take(/^MARATHON_(?!APP_)/)];
    flags = options.map(([name, value]) => [name.replace(/^\?/, ""), value.replace(/\n$/, "") || "true"]);
  } else if (kind === "zookeeper") {
    const unescaped = (text: string) =>
      text.replace(/\\(?:u(.{4})|(.))/g, (_, code, own) => own ?? String.fromCharCode(parseInt(code, 16)));
    const lines = files.get("/etc/zookeeper/conf/zoo.cfg")?.matchAll(/^([^#=\n]+)=(.*)/gm) ?? [];
    flags = [...lines].map(([, name, value]) => [name, unescaped(value)]);
    const secrets = new Map(take(/^SECRET_JAVA_OPTION_/).map(([name, value]) => [`\${${name.toUpperCase()}}`, value]));
    const words = wordsIn(valuesOf("ExecStart").at(-1)).map((word) => secrets.get(word) ?? word.replace(/([$%])\1/g, "$1"));
    javaOpts = words.slice(1, words.indexOf("-cp")).filter((word) => word !== "--");
  }

  // Both daemons read the masters' URL from a file, and Mesos does so for any flag.
  const content = (value: string) =>
    (value.startsWith("file://") ? files.get(value.slice("file://".length))?.replace(/\n$/, "") : undefined) ?? value;
  return launchOf(kind, {
    flags: flags.map(([name, value]) => [name, content(value)]),
    environment: [...environment].map(([name, value]) => [name, content(value)]),
    javaOpts,
    dropIn,
    user: valuesOf("User").at(-1) ?? "root",
  });
}
