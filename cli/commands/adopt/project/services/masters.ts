import { OperatingSystem } from "../../../../../lib/machine/operating-system";
import { Failure } from "../../../../failure";
import { daemonsOf, isOn } from "../../instance";
import { parseZkUrl } from "../../zk-url";
import { call, Code, Name, OptionalSetting } from "../code/code";
import { Hosts, whyNotHosts } from "./hosts";
import { daemonProperties } from "./mesos-flags";
import { Draft, Settings } from "./settings";
import { mesosPackages } from "./software";
import { Ensembles } from "./zookeeper";

/** What agents and frameworks need to know about the masters. */
export interface Masters {
  readonly name: Name;
  readonly zooKeeper: Name;
  readonly packages: Code;
  readonly settings: Settings;
}

export function addMasters(draft: Draft, hosts: Hosts, ensembles: Ensembles): Masters {
  const instances = hosts.sorted(daemonsOf(draft.inventory, "master"));
  if (instances.length === 0) {
    throw new Failure("no running master was found", "start the masters, or name a machine that has one");
  }
  const machines = instances.map(({ machine }) => machine);
  const settings = new Settings(draft, "the masters", instances);
  const zk = settings.daemon.settings.zk?.value;
  const url = parseZkUrl(zk);
  if (url === undefined) {
    throw new Failure(
      "the masters run without ZooKeeper, which the library requires",
      "give them a zk:// URL in the flag zk first",
    );
  }
  const reason = whyNotHosts(machines);
  if (reason !== undefined) {
    const systems = Object.entries(OperatingSystem)
      .flatMap(([name, os]) => (os instanceof OperatingSystem ? name : []))
      .join(", ");
    throw new Failure(`cannot adopt the masters, because ${reason}`, `move them all to one of these systems first: ${systems}`);
  }
  const nodes = hosts.nodes("Master", machines);
  const zooKeeper = ensembles.of(settings, url);
  hosts.checkNames(settings);
  const packages = mesosPackages(settings);
  const own = {
    nodes,
    zooKeeper,
    security: call("ClusterSecurity.open"),
    cluster: settings.property("cluster", String),
    packages,
    quorum: quorum(draft, settings),
    zkPath: url.path === "/mesos" ? undefined : new OptionalSetting(url.path),
    zkAuthentication: settings.zkAuthentication(zk),
    authentication: operator(draft, settings),
  };
  const name = settings.construct("MesosMasters", "Masters", { ...own, ...daemonProperties(settings, "/var/lib/mesos") });
  return { name, zooKeeper, packages, settings };
}

function quorum({ inventory }: Draft, settings: Settings): Code {
  const count = settings.instances.length;
  const majority = Math.floor(count / 2) + 1;
  const running = Math.max(...settings.instances.map(({ daemon }) => Number(daemon.settings.quorum?.value) || majority));
  const missing = inventory.unreachable.filter(({ expected }) => expected.includes("master")).map(({ host }) => host);
  if (missing.length > 0) {
    settings.note(
      "first",
      `The project lacks the masters on ${missing.join(", ")}, so its quorum can be wrong. Make them reachable, and adopt again.`,
    );
  } else if (running > majority) {
    const text = `The quorum is ${running}, which is more than the majority of the ${count} running masters. A lower one can lose the registry if further masters exist. Start them, or set the quorum to ${majority} on one master at a time, and adopt again.`;
    settings.note("first", text);
  }
  const kept = Math.min(Math.max(running, majority), count);
  return kept === majority && count % 2 === 1 ? undefined : kept;
}

const OWN_FILE = "/etc/mesos/operator-secret";

/** Health checks, quotas, and weights need credentials if the HTTP endpoints require them. */
function operator({ inventory }: Draft, settings: Settings): Code {
  if (!settings.instances.some((each) => isOn(each, "authenticate_http_readonly") || isOn(each, "authenticate_http_readwrite"))) {
    return undefined;
  }
  const ofOthers = [
    ...(inventory.mesos?.frameworks ?? []).map(({ principal }) => principal),
    ...daemonsOf(inventory, "agent").flatMap(
      ({ daemon }) => daemon.files.find(({ namedBy }) => namedBy === "credential")?.credentials?.entries[0]?.principal,
    ),
  ];
  const rank = ({ principal }: { principal: string }) =>
    Number(ofOthers.includes(principal)) * 2 + Number(!/admin|op/i.test(principal));
  const entries = settings.daemon.files.find(({ namedBy }) => namedBy === "credentials")?.credentials?.entries ?? [];
  const logins = entries.map(({ principal, secret }) => ({ principal, secret: settings.secretIn(secret) }));
  const [login] = logins.filter(({ secret }) => secret !== undefined).sort((a, b) => rank(a) - rank(b));
  const { principal, secret } = login ?? {
    principal: entries[0]?.principal ?? "operator",
    secret: call("Secret.fromFile", OWN_FILE),
  };
  const missing = `No file on all masters has its secret as plain text, so write it into ${OWN_FILE} on each of them.`;
  const other = "To use a different principal, change `authentication.operator`.";
  settings.note(login ? "change" : "first", `The library logs in to the masters as ${principal}. ${login ? other : missing}`);
  return { frameworks: false, http: false, operator: { principal, secret } };
}
