import { systemdUnit } from "../../machine/files/formats";
import { pythonFile } from "../../machine/files/python-file";
import { jsonText } from "../../machine/files/reference-escapes";
import { MachineRole } from "../../machine/machine-fragment";
import { OperatingSystem } from "../../machine/operating-system";
import { TASK_CREDENTIALS_UNIT } from "../../machine/outbound";
import { sandbox } from "../../machine/services/sandbox";

const SERVICE = "task-credentials";
const PROGRAM = `/usr/local/sbin/mesos-${SERVICE}`;
const SETTINGS = "/etc/mesos-constructs/task-credentials.json";
const RULES = `/etc/${SERVICE}.nft`;
const NFT = "/usr/sbin/nft";
const NAT_TABLE = "table ip task_credentials";
const BRIDGE_TABLE = "table bridge task_credentials";

/** SDKs connect to port 80 of this address. */
const ADDRESS = "169.254.170.2";

/** Port 80 stays free for tasks. Only root can listen on this port while the service restarts. */
const PORT = 679;

/** The input of programs/installed/security/task_credentials.py. */
export interface TaskCredentialsSettings {
  readonly address: string;
  readonly port: number;
  readonly dockerSocket: string;
}

/** The service that answers the container credential provider of AWS's SDKs. It knows no roles, and shares no file with the agent. */
export function taskCredentialsRole(path: string, os: OperatingSystem, dockerSocket: string): MachineRole {
  const settings: TaskCredentialsSettings = { address: ADDRESS, port: PORT, dockerSocket };
  return {
    name: path,
    configure: () => ({
      packages: [{ name: "nftables" }],
      files: [
        pythonFile(os, PROGRAM, "installed.security.task_credentials"),
        { path: SETTINGS, content: `${jsonText(settings)}\n` },
        { path: RULES, content: replacing(NAT_TABLE, REDIRECTION) + replacing(BRIDGE_TABLE, PRIVATE_ANSWERS) },
      ],
      units: [{ name: TASK_CREDENTIALS_UNIT, content: unit(os) }],
      services: [{ name: SERVICE, state: "started" }],
      ports: [{ port: PORT, what: "credentials of task roles", fixed: true }],
    }),
  };
}

/** It precedes Docker's rules, which would send the requests to a container that publishes port 80. */
const REDIRECTION = `
  chain requests {
    type nat hook prerouting priority -110
    ip daddr ${ADDRESS} tcp dport 80 dnat to ${ADDRESS}:${PORT}
  }`;

/**
 * Containers can forge ARP messages, and so receive the packets of their neighbors. These rules tie each connection to the port of the bridge at
 * which it first appears, and let answers leave only there.
 */
const PRIVATE_ANSWERS = `
  set connections { type ipv4_addr . inet_service; flags dynamic, timeout; timeout 61s; size 65535; }
  set origins { type ipv4_addr . inet_service . iface_index; flags dynamic, timeout; timeout 60s; size 65535; }
  chain requests {
    type filter hook prerouting priority -200
    ip saddr ${ADDRESS} drop
    ip daddr ${ADDRESS} ip saddr . tcp sport @connections ip saddr . tcp sport . iif != @origins drop
    ip daddr ${ADDRESS} update @connections { ip saddr . tcp sport } update @origins { ip saddr . tcp sport . iif } accept
    ip daddr ${ADDRESS} drop
  }
  chain answers {
    type filter hook output priority -200
    ip saddr ${ADDRESS} ip daddr . tcp dport . oif @origins accept
    ip saddr ${ADDRESS} drop
  }`;

/** The first line creates the table, because deleting a missing table fails. */
function replacing(table: string, content: string): string {
  return `${table}\ndelete ${table}\n${table} {${content}\n}\n`;
}

function unit(os: OperatingSystem): string {
  const loadRules = `+${NFT} -f ${RULES}`;
  const removeAll = `ip address delete ${ADDRESS}/32 dev lo; ${NFT} delete ${NAT_TABLE}; ${NFT} delete ${BRIDGE_TABLE}`;
  return systemdUnit({
    Unit: {
      Description: "Credentials of task roles",
      // A shutdown stops units in the opposite order, so this one still runs while the tasks end.
      Before: "docker.service",
      // The distribution's service flushes all tables.
      After: "network.target nftables.service",
      PartOf: "nftables.service",
      ReloadPropagatedFrom: "nftables.service",
      StartLimitIntervalSec: 0,
    },
    Service: {
      ExecStartPre: [loadRules, `+/bin/ip address replace ${ADDRESS}/32 dev lo scope host`],
      ExecStart: `${PROGRAM} ${SETTINGS}`,
      ExecReload: loadRules,
      // Only an update that removes the unit disables it.
      ExecStopPost: `-+/bin/sh -c '[ -L /etc/systemd/system/multi-user.target.wants/%n ] || { ${removeAll}; }'`,
      Restart: "always",
      RestartSec: 1,
      OOMScoreAdjust: -900,
      LimitCORE: 0,
      LimitNOFILE: 65536,
      ...sandbox(os, { capabilities: ["CAP_NET_BIND_SERVICE"] }),
    },
    Install: { WantedBy: "multi-user.target" },
  });
}
