import gte from "semver/functions/gte";
import catalogue from "../../../../../zookeeper/catalogue.json";
import { groupsOf } from "../../../../collections";
import { daemonsOf, Instance, serversOf } from "../../instance";
import { InventoryMachine } from "../../inventory";
import { ZkUrl } from "../../zk-url";
import { call, Code, Name, OptionalSetting, Properties, unlessEmpty } from "../code/code";
import { someOf } from "../notes";
import { whyNotLiteral } from "../text";
import { Hosts, whyNotHosts } from "./hosts";
import { javaProperties } from "./java";
import { directoryOf, Draft, limitsOf, numberOf, optional, Settings } from "./settings";
import { packageVersion, unpacked, versionOf } from "./software";
import { isDefault, Row, typedValue } from "./values";

/** ZooKeeper's own defaults, where they differ from the library's. */
const OWN_DEFAULTS: Readonly<Record<string, string>> = { tickTime: "3000", "autopurge.purgeInterval": "0" };

/** ZooKeeper treats smaller values like these. */
const RAISED_TO: Readonly<Record<string, number>> = {
  "autopurge.purgeInterval": 0,
  "autopurge.snapRetainCount": 3,
  snapCount: 2,
};

/** What 3.4.10 to 3.4.14 answer without a whitelist. */
const WORDS_OF_3_4 = "conf,cons,crst,dump,envi,gtmk,isro,mntr,ruok,srst,srvr,stat,stmk,wchs";

/** The ensembles that masters and frameworks use. */
export class Ensembles {
  private readonly known: Array<{ readonly machines: readonly InventoryMachine[]; readonly key?: string; readonly name: Name }> =
    [];

  public constructor(
    private readonly draft: Draft,
    private readonly hosts: Hosts,
  ) {}

  /** Returns the ensemble of a URL. The project manages it if it can, and imports it otherwise. */
  public of(user: Settings, url: ZkUrl): Name {
    const key = [...url.servers].sort().join();
    const listed = url.servers.flatMap((server) => this.hosts.find(server.split(":")[0], user.machine) ?? []);
    const members = this.membersWith(listed);
    const machines = members.map(({ machine }) => machine);
    if (members.length > 0 && (listed.length !== url.servers.length || new Set(listed).size !== members.length)) {
      user.note(
        "change",
        `The URL of ZooKeeper lists ${url.servers.join(",")}. The project lists the ensemble's members instead.`,
      );
    }
    let ensemble = this.known.find((each) => each.key === key || each.machines.includes(machines[0]));
    if (ensemble === undefined) {
      ensemble = { machines, key, name: this.manage(members) ?? this.importEnsemble(url, members) };
      this.known.push(ensemble);
    }
    return ensemble.name;
  }

  /** Reports the servers that neither masters nor frameworks use. */
  public noteUnused(): void {
    const unused = daemonsOf(this.draft.inventory, "zookeeper").filter(
      ({ machine }) => !this.known.some((each) => each.machines.includes(machine)),
    );
    if (unused.length > 0) {
      const subject = `ZooKeeper on ${someOf(unused.map(({ machine }) => machine.hostname))}`;
      this.draft.notes.add(
        "leftOut",
        subject,
        "Nothing in the project uses it. Beside Mesos, the first apply stops it if it has never stored data, and refuses otherwise.",
      );
    }
  }

  private membersWith(listed: readonly InventoryMachine[]): Instance[] {
    const idsOf = (instance: Instance) =>
      serversOf(instance).map(({ id, host }) => [id, this.hosts.find(host, instance.machine)?.address]);
    const ensembles = groupsOf(daemonsOf(this.draft.inventory, "zookeeper"), (each) =>
      serversOf(each).length === 0 ? each.machine.address : idsOf(each),
    );
    return this.hosts.sorted(ensembles.filter((members) => members.some(({ machine }) => listed.includes(machine))).flat());
  }

  private manage(members: readonly Instance[]): Name | undefined {
    const { program, notes } = this.draft;
    const machines = members.map(({ machine }) => machine);
    const subject = this.known.length === 0 || members.length === 0 ? "ZooKeeper" : `ZooKeeper on ${machines[0].hostname}`;
    const reason = members.length === 0 ? "none of its servers was read" : (this.whyNotMembers(members) ?? whyNotHosts(machines));
    if (reason !== undefined) {
      const isBesideMesos = machines.some(({ daemons }) => daemons.some(({ kind }) => kind === "master" || kind === "agent"));
      const text = `The project only imports it, because ${reason}.`;
      const fix = " The library would stop it on machines with Mesos. Correct the cause, and adopt again.";
      notes.add(isBesideMesos ? "first" : "leftOut", subject, isBesideMesos ? `${text}${fix}` : text);
      return undefined;
    }
    const nodes = this.hosts.nodes("ZooKeeper", machines);
    const properties = ensembleProperties(new Settings(notes, subject, members));
    return program.construct("services", subject, "new ZooKeeperEnsemble", "ZooKeeper", { nodes, ...properties });
  }

  private whyNotMembers(members: readonly Instance[]): string | undefined {
    const running = members.map(({ daemon, machine }) => `${daemon.zookeeper?.myid} ${machine.address}`).sort();
    for (const member of members) {
      const servers = serversOf(member);
      const listed = servers.map(({ id, host }) => `${id} ${this.hosts.find(host, member.machine)?.address}`).sort();
      if (listed.join() !== running.join() && (servers.length > 0 || members.length > 1)) {
        return `the members in zoo.cfg of ${member.machine.hostname} are not the servers that were read`;
      }
      if (servers.some(({ rest }) => !/^2888:3888(:participant)?(;|$)/.test(rest))) {
        return "the library supports only voters with the ports 2888 and 3888";
      }
    }
    return undefined;
  }

  private importEnsemble({ servers }: ZkUrl, members: readonly Instance[]): Name {
    const hosts = servers.map((server) => (server.includes(":") ? server : `${server}:2181`));
    const subject = members.length === 0 ? "the imported ZooKeeper" : `ZooKeeper on ${members[0].machine.hostname}`;
    return this.draft.program.construct("services", subject, "ZooKeeperEnsemble.fromZooKeeperEnsembleAttributes", "ZooKeeper", {
      hosts,
    });
  }
}

function ensembleProperties(settings: Settings): Properties {
  const { instances, daemon } = settings;
  const version = versionOf(settings);
  const myIds = instances.map((each) => each.daemon.zookeeper?.myid ?? 1);
  const isPackaged = packageVersion(settings, "libzookeeper-java", "zookeeper", "mesosphere-zookeeper") !== undefined;
  const clientPort = Object.values(daemon.settings)
    .map(({ value }) => /;(?:.*:)?(\d+)$/.exec(value)?.[1])
    .find(Boolean);
  settings
    .names("settings")
    .filter((name) => /^(server\.\d+|dynamicConfigFile|version)$/.test(name))
    .forEach((name) => settings.take(name));
  const dataDir = directoryOf(daemon.settings.dataDir?.value ?? "");
  if (directoryOf(daemon.settings.dataLogDir?.value ?? dataDir) === dataDir) {
    settings.take("dataLogDir");
  }
  if (
    settings.take("admin.enableServer")?.value !== "false" &&
    gte(version, "3.5.0") &&
    !daemon.javaOptions?.includes(NO_ADMIN)
  ) {
    settings.note("change", "The library turns the admin server off, which answers HTTP requests if ZooKeeper has Jetty.");
  }
  const options = (daemon.javaOptions ?? []).filter((option) => option !== NO_ADMIN && !option.startsWith(WHITELIST));
  return {
    myIds: myIds.every((id, index) => id === index + 1) ? undefined : myIds,
    allowEvenSize: instances.length % 2 === 0 || undefined,
    packages: isPackaged ? undefined : call("ZooKeeperPackages.archive", unpacked(settings)),
    clientPort:
      settings.property("clientPort", "2181", numberOf) ?? (Number(clientPort ?? 2181) === 2181 ? undefined : Number(clientPort)),
    dataDir:
      dataDir === "/var/lib/zookeeper" ? void settings.take("dataDir") : settings.property("dataDir", undefined, directoryOf),
    ...Object.fromEntries(catalogue.map((row) => [row.property, serverSetting(settings, row.name, row as Row)])),
    fourLetterWordWhitelist: whitelist(settings, version),
    ...javaProperties(settings, options),
    extraConfig: unlessEmpty(settings.rest("settings")),
    environment: unlessEmpty(settings.rest("environment")),
    limits: limitsOf(settings),
  };
}

const NO_ADMIN = "-Dzookeeper.admin.enableServer=false";
const WHITELIST = "-Dzookeeper.4lw.commands.whitelist=";

function serverSetting(settings: Settings, name: string, row: Row): Code {
  const given = settings.text(name) ?? OWN_DEFAULTS[name];
  const text = Number(given) < RAISED_TO[name] ? String(RAISED_TO[name]) : given;
  if (text !== given) {
    settings.note("change", `${name} changes from ${given} to ${text}, the value that ZooKeeper uses in its place.`);
  }
  const isUnset = text === undefined || (name === "maxSessionTimeout" && text === "-1");
  return isUnset || isDefault(row, text) ? undefined : optional(name, text, typedValue(row, text));
}

function whitelist(settings: Settings, version: string): Code {
  const option = settings.daemon.javaOptions?.find((each) => each.startsWith(WHITELIST) && whyNotLiteral(each) === undefined);
  const given = settings.text("4lw.commands.whitelist") ?? option?.slice(WHITELIST.length);
  if (!gte(version, "3.4.10")) {
    return undefined;
  }
  const text = given ?? (gte(version, "3.5.0") ? "" : WORDS_OF_3_4);
  // ZooKeeper always answers srvr.
  const words = text.includes("*") ? ["*"] : [...new Set([...(text.match(/[^\s,]+/g) ?? []), "srvr"])].sort();
  return words.join() === "mntr,ruok,srvr" ? undefined : new OptionalSetting(words, `4lw.commands.whitelist=${text}`, false);
}
