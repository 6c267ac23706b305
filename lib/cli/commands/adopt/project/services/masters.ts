import { Failure } from "../../../../failure";
import { daemonsOf, isOn } from "../../instance";
import { parseZkUrl, ZkUrl } from "../../zk-url";
import { Code, Name, OptionalSetting, unlessEmpty } from "../code/code";
import { Hosts, whyNotHosts } from "./hosts";
import { daemonProperties } from "./mesos-flags";
import { modules } from "./mesos-json";
import { secretOfPrincipal, zkAuthentication } from "./secrets";
import { Draft, optional, Settings } from "./settings";
import { mesosPackages } from "./software";
import { Ensembles } from "./zookeeper";

/** What agents and frameworks need to know about the masters. */
export interface Masters {
  readonly name: Name;
  readonly zooKeeper: Name;
  readonly url: ZkUrl;
  readonly packages: Code;
  readonly settings: Settings;
}

export function addMasters(draft: Draft, hosts: Hosts, ensembles: Ensembles): Masters {
  const { program, notes, inventory } = draft;
  const instances = hosts.sorted(daemonsOf(inventory, "master"));
  if (instances.length === 0) {
    throw new Failure("no running master was found", "start the masters, or name a machine that has one");
  }
  const machines = instances.map(({ machine }) => machine);
  const settings = new Settings(notes, "the masters", instances);
  const zk = settings.take("zk");
  const url = parseZkUrl(zk?.value);
  if (url === undefined) {
    throw new Failure(
      "the masters run without ZooKeeper, which the library requires",
      "give them a zk:// URL in the flag zk first",
    );
  }
  const reason = whyNotHosts(machines);
  if (reason !== undefined) {
    throw new Failure(`cannot adopt the masters, because ${reason}`, "give them all the same system of `OperatingSystem` first");
  }
  const nodes = hosts.nodes("Master", machines);
  const zooKeeper = ensembles.of(settings, url);
  instances.forEach((instance) => hosts.checkIdentity(settings.subject, instance, "hostname"));
  const packages = mesosPackages(settings);
  const own = {
    nodes,
    zooKeeper,
    cluster: settings.property("cluster", ""),
    packages,
    quorum: quorum(draft, settings),
    zkPath: url.path === "/mesos" ? undefined : optional("zk", url.path, url.path),
    zkAuthentication: zkAuthentication(settings, "zk", zk),
    authentication: operator(draft, settings),
    modules: unlessEmpty([...modules(settings).values()]),
  };
  const shared = daemonProperties(settings, "master", "/var/lib/mesos");
  const name = program.construct("services", settings.subject, "new MesosMasters", "Masters", { ...own, ...shared });
  return { name, zooKeeper, url, packages, settings };
}

function quorum({ inventory }: Draft, settings: Settings): Code {
  const count = settings.instances.length;
  const majority = Math.floor(count / 2) + 1;
  const running = Number(settings.take("quorum")?.value ?? majority);
  const missing = inventory.unreachable.filter(({ expected }) => expected.includes("master")).map(({ host }) => host);
  if (missing.length > 0) {
    settings.note(
      "first",
      `The project lacks the masters on ${missing.join(", ")}, so its quorum can be wrong. Make them reachable, and adopt again.`,
    );
  } else if (running < majority) {
    settings.note("change", `The quorum is corrected from ${running} to ${majority}, the majority of ${count} masters.`);
  } else if (running > majority) {
    const text = `The quorum is ${running}, which is more than the majority of the ${count} running masters. A lower one can lose the registry if further masters exist. Start them, or set the quorum to ${majority} on one master at a time, and adopt again.`;
    settings.note("first", text);
  }
  const kept = Math.min(Math.max(running, majority), count) || majority;
  return kept === majority && count % 2 === 1 ? undefined : kept;
}

/** Health checks, quotas, and weights need a login if the HTTP endpoints require one. */
function operator({ inventory }: Draft, settings: Settings): Code {
  if (!isOn(settings, "authenticate_http_readonly") && !isOn(settings, "authenticate_http_readwrite")) {
    return undefined;
  }
  const file = settings.daemon.files.find(({ credentials, namedBy }) => namedBy === "credentials" && credentials !== undefined);
  const ofOthers = [
    ...(inventory.mesos?.frameworks ?? []).map(({ principal }) => principal),
    ...daemonsOf(inventory, "agent").flatMap(
      ({ daemon }) => daemon.files.find(({ namedBy }) => namedBy === "credential")?.credentials?.entries[0]?.principal,
    ),
  ];
  const rank = (name: string) => Number(ofOthers.includes(name)) * 2 + Number(!/admin|op/i.test(name));
  const [principal] = (file?.credentials?.entries ?? []).map((entry) => entry.principal).sort((a, b) => rank(a) - rank(b));
  if (file === undefined || principal === undefined) {
    return undefined;
  }
  settings.note(
    "change",
    `The library logs in to the masters as ${principal}. To use a different principal, change \`authentication.operator\`.`,
  );
  const login = { principal, secret: secretOfPrincipal(file, principal) };
  return new OptionalSetting({ frameworks: false, http: false, operator: login }, `the login ${principal} of the library`, true);
}
