import { systemdUnit } from "../../machine/files/formats";
import { MachineFragment } from "../../machine/machine-fragment";
import { OperatingSystem } from "../../machine/operating-system";
import { UNITS } from "../../machine/services/restart-triggers";
import { sandbox } from "../../machine/services/sandbox";
import { EVERY_SERVICE, serviceDropIn } from "../../machine/services/setup-unit";

const SERVICE = "local-firewall";
const RULES = `/etc/${SERVICE}.nft`;
const TABLE = "table inet mesos_constructs";
const NFT = "/usr/sbin/nft";
const LOAD = `${NFT} -f ${RULES}`;

export const METADATA_ADDRESSES = { ip: "169.254.169.254", ip6: "fd00:ec2::254" };

/** Telegraf needs the machine's role for CloudWatch. nft rejects unknown users, so the firewall declares the same user as Telegraf's role. */
export const METRICS_USER = { name: "telegraf", home: "/etc/telegraf" };

/** A TCP port that only root can connect to. */
export interface GuardedPort {
  readonly port: number;
  /** IPv4 addresses of the servers. Without them, the rule applies to all addresses. */
  readonly addresses?: readonly string[];
}

/** The destinations that a firewall guards. */
interface Destinations {
  readonly metadata: boolean;
  readonly servers?: readonly GuardedPort[];
}

/** Restricts the machine's role to root and Telegraf. No service of the machine starts without the rules. */
export function metadataFirewall(os: OperatingSystem): MachineFragment {
  return localFirewall(os, EVERY_SERVICE, { metadata: true });
}

/** Rejects connections from unprivileged users and from containers behind bridges. The guarded unit starts only if the rules load. */
export function localFirewall(os: OperatingSystem, guardedUnit: string, destinations: Destinations): MachineFragment {
  const unit = `${SERVICE}.service`;
  const withRules = (command: string) => ["", `${NFT} '${command}; include "${RULES}"'`];
  const reload = withRules('include "/etc/nftables.conf"');
  return {
    packages: [{ name: "nftables" }],
    users: destinations.metadata ? [METRICS_USER] : [],
    files: [{ path: RULES, content: rules(destinations) }],
    units: [{ name: unit, content: firewallUnit(os) }],
    dropIns: [
      // With Requires=, a restart of the firewall would restart voters without a check of their quorum.
      { unit: guardedUnit, name: `${SERVICE}.conf`, content: systemdUnit({ Service: { ExecStartPre: `+${LOAD}` } }) },
      // The distribution's service flushes all tables. Restore ours in the same transaction.
      serviceDropIn("nftables", SERVICE, {
        Service: { ExecStart: reload, ExecReload: reload, ExecStop: withRules("flush ruleset") },
      }),
    ],
    services: [{ name: SERVICE, state: "started", inputs: [RULES, `${UNITS}/${unit}`, "package nftables"] }],
  };
}

function firewallUnit(os: OperatingSystem): string {
  return systemdUnit({
    Unit: { Description: "Firewall for unprivileged processes" },
    Service: {
      Type: "oneshot",
      RemainAfterExit: true,
      ExecStart: LOAD,
      // Tasks keep running during a restart or shutdown. Only an update that removes the unit disables it.
      ExecStop: `/bin/sh -c '[ -L /etc/systemd/system/multi-user.target.wants/%n ] || ${NFT} delete ${TABLE}'`,
      ...sandbox(os, { capabilities: ["CAP_NET_ADMIN"] }),
    },
    Install: { WantedBy: "multi-user.target" },
  });
}

function rules({ metadata, servers = [] }: Destinations): string {
  const metadataMatches = Object.entries(METADATA_ADDRESSES).map(
    ([family, address]) => `${family} daddr ${address} tcp dport 80`,
  );
  const guarded = [
    ...(metadata ? metadataMatches : []).map((match) => ({ match, users: `{ 0, "${METRICS_USER.name}" }` })),
    ...servers.flatMap(portMatches).map((match) => ({ match, users: "0" })),
  ];
  const chain = (hook: string) => [
    `  chain ${hook} {`,
    `    type filter hook ${hook} priority 0`,
    ...guarded.map(({ match, users }) => `    ${match} ${hook === "output" ? `skuid != ${users} ` : ""}reject with tcp reset`),
    "  }",
  ];
  // A file is one transaction. Its first line creates the table, because deleting a missing table fails.
  return [TABLE, `delete ${TABLE}`, `${TABLE} {`, ...chain("output"), ...chain("forward"), "}", ""].join("\n");
}

/** Servers can have IPv6 addresses that the library does not know. */
function portMatches({ port, addresses }: GuardedPort): string[] {
  const hosts = addresses === undefined ? [""] : [`ip daddr { ${addresses.join(", ")} } `, "meta nfproto ipv6 "];
  return hosts.map((host) => `${host}tcp dport ${port}`);
}
