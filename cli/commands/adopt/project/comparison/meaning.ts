import gte from "semver/functions/gte";
import { parseJson } from "../../../../../lib/core/parse-json";
import { isPlainObject } from "../../../../../lib/core/plain-object";
import { CATALOGUE as MARATHON } from "../../../../../lib/marathon/options/option-catalogue";
import { flagsOf } from "../../../../../lib/mesos/flags/flag-catalogue";
import { CATALOGUE as METRONOME } from "../../../../../lib/metronome/options/resolve-options";
import ZOOKEEPER from "../../../../../lib/zookeeper/catalogue.json";
import { Instance, versionOf } from "../../instance";
import { DaemonKind } from "../../inventory";
import { Row, typedValue } from "../services/values";
import { isMesos } from "./launch";

/** The row of a flag or a variable in the catalogue of its daemon. */
export function rowOf(kind: DaemonKind, name: string): Row | undefined {
  const rows = isMesos(kind)
    ? [...flagsOf(kind), ...flagsOf("libprocess")]
    : { zookeeper: ZOOKEEPER, marathon: MARATHON, metronome: METRONOME }[kind];
  return (rows as readonly Row[]).find((row) => row.name === name);
}

/** What ZooKeeper 3.4.10 to 3.4.14 answer without a whitelist. */
const WORDS_OF_3_4 = "conf,cons,crst,dump,envi,gtmk,isro,mntr,ruok,srst,srvr,stat,stmk,wchs";

/** The value that a daemon uses for a setting that it was not given, if that is known. */
export function impliedValue(instance: Instance, name: string): string | undefined {
  const { kind, reportedFlags, javaOptions = [], user } = instance.daemon;
  const plain = (text: string) =>
    text
      .toLowerCase()
      .replace(/^-d(play\.server\.)?|=.*/gs, "")
      .replaceAll("_", ".");
  const property = (key: string) =>
    javaOptions
      .filter((option) => plain(option) === plain(key))
      .at(-1)
      ?.replace(/^[^=]*=/, "");
  const isAtLeast = (version: string) => gte(versionOf(instance), version);
  const own: Partial<Record<string, string>> = {
    tickTime: "3000",
    "autopurge.purgeInterval": "0",
    "admin.enableServer": String(isAtLeast("3.5.0")),
    "4lw.commands.whitelist": isAtLeast("3.5.0") ? "srvr" : isAtLeast("3.4.10") ? WORDS_OF_3_4 : undefined,
    mesos_user: user,
    framework_name: "marathon",
    http_port: "8080",
    METRONOME_MESOS_USER: user,
    METRONOME_FRAMEWORK_NAME: "metronome",
    METRONOME_PLAY_SERVER_HTTP_PORT: property("http.port") ?? "9000",
    METRONOME_PLAY_SERVER_HTTPS_PORT: property("https.port"),
    zk: "zk://localhost:2181/marathon",
    METRONOME_ZK_URL: "zk://localhost:2181/metronome",
  };
  const row = rowOf(kind, name);
  const ofProperty = kind === "zookeeper" ? property(`zookeeper.${name}`) : kind === "metronome" ? property(name) : undefined;
  const byDefault = row?.default === undefined ? undefined : [row.default].flat().join(row.separator ?? ",");
  return ofProperty ?? reportedFlags?.[name] ?? own[name] ?? byDefault;
}

/** Whether two spellings of a setting mean the same to a daemon. In doubt they differ, and the project keeps the running one. */
export function isSame(kind: DaemonKind, name: string, a: string, b: string): boolean {
  return a === b || JSON.stringify(meaningOf(kind, name, a)) === JSON.stringify(meaningOf(kind, name, b));
}

function meaningOf(kind: DaemonKind, name: string, text: string): unknown {
  const [, login, servers, path] = /^(zk:\/\/(?:.*@)?)([^/@]+)(\/.*?)\/?$/.exec(text) ?? [];
  if (servers !== undefined) {
    return [
      login,
      servers
        .split(",")
        .map((server) => server.replace(/:2181$/, ""))
        .sort(),
      path,
    ];
  }
  const json = /^\s*[[{]/.test(text) ? parseJson(text) : undefined;
  if (json !== undefined) {
    // These are the defaults of ACLs.
    const counts = ([key, value]: [string, unknown]) =>
      name !== "acls" || !["permissive true", "type SOME"].includes(`${key} ${value}`);
    return JSON.stringify(json, (_, value) =>
      isPlainObject(value) ? Object.fromEntries(Object.entries(value).filter(counts).sort()) : value,
    );
  }
  if (name === "attributes" || name === "resources") {
    return text
      .replace(/ |\(\*\)/g, "")
      .split(/[;\n]/)
      .filter(Boolean)
      .sort();
  }
  if (name === "4lw.commands.whitelist") {
    return fourLetterWords(text);
  }
  if (name.startsWith("server.")) {
    return text.replace(/:participant|;(0\.0\.0\.0:)?2181$/g, "");
  }
  if (name.startsWith("-Xm")) {
    return heapBytes(text);
  }
  const row = rowOf(kind, name);
  return /^(work_dir|log_dir|dataDir)$/.test(name) ? directoryOf(text) : row === undefined ? text : typedValue(row, text);
}

/** The words of a whitelist. ZooKeeper always answers srvr. */
export function fourLetterWords(text: string): string[] {
  return text.includes("*") ? ["*"] : [...new Set(text.match(/[^\s,]+/g)).add("srvr")].sort();
}

/** The size in an option such as `-Xmx2g`, or 0. */
export function heapBytes(option: string): number {
  return Number(/\d+/.exec(option)) * 1024 ** " kmgt".indexOf(/[kmgt]$/i.exec(option)?.[0].toLowerCase() ?? " ");
}

/** Directories are the same without a slash at the end. */
export function directoryOf(text: string): string {
  return text.replace(/\/+/g, "/").replace(/(?<=.)\/$/, "");
}
