import lt from "semver/functions/lt";
import { Stage } from "../contracts/voters/stages";
import { checkAll, ConfigurationError, mapChecked } from "../core/errors";
import { checkUnprivilegedPort } from "../core/ports";
import { Size } from "../core/size";
import { Warning, warningIf } from "../core/warning-ids";
import { OperatingSystem } from "../machine/operating-system";
import { HIDDEN_BY_SANDBOX } from "../machine/services/sandbox";
import { InstalledZooKeeper } from "../packages/zookeeper-packages";
import { toBaseUnit } from "../settings/amounts";
import { checkUnique, checkValue, ValueType } from "../settings/check-value";
import { MOUNT_POINT } from "../settings/directories";
import { PublicSetting, SettingDefinition } from "../settings/flag-entry";
import { HEAP_SIZE } from "../settings/heap-size";
import { KeptSettings, namesIn, resolveKept } from "../settings/kept-settings";
import { checkProcess, entriesOf, Entry } from "../settings/pass-through";
import { renderValue } from "../settings/render-value";
import { integer, literal, text } from "../settings/value-types";
import catalogue from "./catalogue.json";
import { resolveExtraConfig, resolvePassThrough, ZooKeeperPassThrough } from "./pass-through";
import { checkVoters } from "./quorum";
import { QuorumAuthentication, resolveQuorumAuthentication } from "./quorum-authentication";
import type { ZooKeeperEnsembleProps } from "./zookeeper-ensemble";

/** programs/update/checks/zookeeper_health.py has the same default. */
export const DEFAULT_DATA_DIR = "/var/lib/zookeeper";

/** The sandbox of the service hides some directories, or makes them read-only. */
const DATA_DIR: ValueType = {
  ...MOUNT_POINT,
  description: `${MOUNT_POINT.description}, outside of /boot, /home, /root, /tmp, /var/lib/mesos-constructs, /var/log, and /var/tmp`,
  example: "/data/zookeeper",
  accepts: (value) =>
    MOUNT_POINT.accepts(value) &&
    ![HIDDEN_BY_SANDBOX, /^\/(boot|var\/lib\/mesos-constructs|var\/log)(\/|$)/].some((paths) => paths.test(value as string)),
};

export interface ZooKeeperMember {
  readonly hostname: string;
  readonly fqdn: string;
  readonly myId: number;
}

/** An ensemble with all defaults applied and all values checked. */
export interface ZooKeeperModel extends ZooKeeperPassThrough {
  /** Voters and leaving members. */
  readonly members: readonly ZooKeeperMember[];
  readonly voters: readonly ZooKeeperMember[];
  readonly leaving: readonly ZooKeeperMember[];
  readonly clientPort: number;
  readonly dataDir: string;
  /** Lines of zoo.cfg for the settings of the catalogue, in its order. */
  readonly settings: readonly Entry[];
  readonly fourLetterWords: readonly string[];
  /** Whether some members are on hosts that the cluster leaves. They may answer only `srvr`. */
  readonly hasOldMembers?: boolean;
  readonly heapSize: Size;
  readonly quorumAuthentication?: Required<QuorumAuthentication>;
  readonly installed: InstalledZooKeeper;
  readonly connectString: string;
  readonly kept: KeptSettings;
}

/** Health checks send these commands. */
const HEALTH_CHECKS = ["mntr", "ruok", "srvr"];

/** Older versions answer every four-letter command. */
const WHITELIST_SINCE = "3.4.10";

const FOUR_LETTER_WORD = literal(text(/^([a-z0-9]{4}|\*)$/, "a four-letter command, or * for all", "srvr"));

/** ZooKeeper reads numbers as Java's int. */
const MAX_INT = 2 ** 31 - 1;

export function resolveZooKeeper(
  path: string,
  {
    hostnames,
    fqdns,
    operatingSystem,
  }: { readonly hostnames: readonly string[]; readonly fqdns: readonly string[]; readonly operatingSystem?: OperatingSystem },
  installed: InstalledZooKeeper,
  props: ZooKeeperEnsembleProps,
  stage?: Stage["zooKeeper"],
): ZooKeeperModel {
  if (stage !== undefined) {
    const leaving = stage.leaving === undefined ? [] : [stage.leaving];
    props = { ...props, leaving, myIds: hostnames.map((hostname) => stage.ids[hostname]), allowEvenSize: true };
  }

  const { leaving = [], fourLetterWordWhitelist = HEALTH_CHECKS, heapSize = Size.mebibytes(512), quorumAuthentication } = props;
  const unknown = leaving.find((name) => !hostnames.includes(name));
  if (unknown !== undefined) {
    throw new ConfigurationError(path, {
      what: "leaving must contain host names of members",
      got: unknown,
      fix: `use ${hostnames.join(", ")}, or remove it`,
    });
  }

  const isLeaving = ({ hostname }: ZooKeeperMember) => leaving.includes(hostname);
  const { myIds = hostnames.map((_, index) => index + 1) } = props;
  const addresses = memberAddresses(path, hostnames, props, operatingSystem);
  const members = hostnames.map((hostname, index) => ({
    hostname,
    fqdn: addresses.get(hostname) ?? fqdns[index],
    myId: myIds[index],
  }));
  const voters = members.filter((member) => !isLeaving(member));

  checkVoters(path, "ZooKeeper members", voters.length, {
    isEvenAllowed: props.allowEvenSize === true,
    whenEven: "`allowEvenSize`",
  });
  checkMyIds(path, myIds, members.length);
  const listed = stage?.listed.flatMap((name) => members.filter(({ hostname }) => hostname === name)) ?? voters;

  const clientPort = checkUnprivilegedPort(path, "clientPort", props.clientPort ?? 2181, "ZooKeeper");
  checkValue(path, { fourLetterWordWhitelist }, FOUR_LETTER_WORD);
  checkValue(path, { heapSize }, HEAP_SIZE);
  const { dataDir = DEFAULT_DATA_DIR } = props;
  checkValue(path, { dataDir }, DATA_DIR);

  const kept = resolveKept(path, { hostnames, operatingSystem }, props);
  checkKeptServers(path, kept, myIds);

  const allowsAll = fourLetterWordWhitelist.includes("*");
  return {
    ...resolvePassThrough(path, props, operatingSystem?._isAdopted),
    kept,
    dataDir,
    members,
    voters,
    leaving: members.filter(isLeaving),
    clientPort,
    settings: (catalogue as CatalogueRow[]).flatMap((row) => settingOf(path, row, props)),
    // The library's checks look for their commands by name.
    fourLetterWords: [...new Set([...fourLetterWordWhitelist, ...(allowsAll ? HEALTH_CHECKS : [])])].sort(),
    heapSize,
    quorumAuthentication: quorumAuthentication && resolveQuorumAuthentication(path, installed.version, quorumAuthentication),
    installed,
    connectString: listed.map(({ fqdn }) => `${fqdn}:${clientPort}`).join(","),
  };
}

/** Warnings about settings that ZooKeeper accepts, but that put an ensemble at risk. */
export function riskySettings({ fourLetterWords, settings, extraConfig, javaOpts }: ZooKeeperModel): Warning[] {
  const trustsMissingSnapshot =
    extraConfig.some(([key, value]) => key === "snapshot.trust.empty" && value === "true") ||
    javaOpts.includes("-Dzookeeper.snapshot.trust.empty=true");
  const isPurgeOff = settings.some(([name, value]) => name === "autopurge.purgeInterval" && value === "0");
  return [
    ...warningIf(
      fourLetterWords.includes("*"),
      "all-four-letter-words",
      "4lw.commands.whitelist is *, so every client can list sessions and slow a member down; list the commands that you need",
    ),
    ...warningIf(
      isPurgeOff,
      "no-autopurge",
      "autopurge.purgeInterval is 0, so snapshots fill the data volume; use at least 1 hour, or purge them yourself",
    ),
    ...warningIf(
      trustsMissingSnapshot,
      "trusts-missing-snapshot",
      "snapshot.trust.empty is true, so a member that loses its snapshots starts with incomplete data; remove it after the upgrade from ZooKeeper 3.4",
    ),
  ];
}

/** Before an update restarts a member, it sends `srvr` to the others. */
export function checkSrvrEnabled(path: string, { fourLetterWords, installed }: ZooKeeperModel): void {
  if (!fourLetterWords.includes("srvr") && !lt(installed.version, WHITELIST_SINCE)) {
    throw new ConfigurationError(path, {
      what: "fourLetterWordWhitelist must contain srvr if the machines have `access`, because rolling updates check the quorum",
      got: fourLetterWords,
      fix: "add srvr, or set ignoreDefaults: [DefaultSetting.ACCESS] on the machines",
    });
  }
}

const ADDRESS = literal(text(/^\w([\w.-]*\w)?$/, "a host name or an IPv4 address", "10.0.0.11"));

function memberAddresses(
  path: string,
  hostnames: readonly string[],
  props: ZooKeeperEnsembleProps,
  os?: OperatingSystem,
): Map<string, string> {
  const entries = entriesOf(path, "memberAddresses", props.memberAddresses);
  for (const [hostname, address] of entries) {
    if (os?._isAdopted !== true || !hostnames.includes(hostname)) {
      throw new ConfigurationError(path, {
        what: "memberAddresses must name members on ExistingHosts with `adopted: true`",
        got: hostname,
        fix: "remove that entry",
      });
    }
    checkValue(path, { [`memberAddresses.${hostname}`]: address }, ADDRESS);
  }
  return new Map(entries);
}

/** The line of a removed member would keep its vote in the quorum. */
function checkKeptServers(path: string, { entries }: KeptSettings, myIds: readonly number[]): void {
  const stale = entries
    .flatMap(namesIn)
    .find((name) => name.startsWith("server.") && !myIds.some((id) => name === `server.${id}`));
  if (stale !== undefined) {
    throw new ConfigurationError(path, {
      what: `adoptedSettings must have lines only for the members ${myIds.join(", ")}`,
      got: stale,
      fix: "remove that line",
    });
  }
}

function checkMyIds(path: string, myIds: readonly number[], members: number): void {
  if (myIds.length !== members) {
    throw new ConfigurationError(path, {
      what: "myIds must have one ID for each member",
      got: myIds.length,
      fix: `use ${members} IDs, in the order of the members`,
    });
  }
  checkValue(path, { myIds }, literal(integer({ min: 1, max: 255 })));
  checkUnique(path, "myIds", myIds);
}

type CatalogueRow = PublicSetting<SettingDefinition>;

/** Lists all settings of zoo.cfg that are wrong whatever the other properties are. */
export function checkZooKeeperSettings(path: string, props: ZooKeeperEnsembleProps): void {
  checkAll(
    () => mapChecked(catalogue as CatalogueRow[], (row) => settingOf(path, row, props)),
    // The machines are not known yet, and adopted hosts accept the most.
    () => resolveExtraConfig(path, props, true),
    () => checkProcess(path, props),
  );
}

/** Returns the line of zoo.cfg for a setting, or nothing for a setting without a value and without a default. */
function settingOf(path: string, row: CatalogueRow, props: ZooKeeperEnsembleProps): Entry[] {
  const { name, property, unit, default: byDefault, constraint } = row;
  const value = (props as Readonly<Record<string, unknown>>)[property];
  if (value !== undefined) {
    const max = unit === undefined ? MAX_INT : `${MAX_INT}${unit}`;
    const owner = { path, program: { name: "ZooKeeper", noun: "setting" } } as const;
    return [[name, renderValue(owner, { ...row, constraint: { ...constraint, max } }, value)]];
  }
  const inUnits = unit === undefined ? byDefault : toBaseUnit(byDefault as string) / toBaseUnit(`1${unit}`);
  return byDefault === undefined ? [] : [[name, String(inUnits)]];
}
