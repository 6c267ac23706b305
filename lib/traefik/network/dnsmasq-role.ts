import { GENERATED, systemdUnit } from "../../machine/files/formats";
import { MachineFragment, MachineRole, Unit } from "../../machine/machine-fragment";
import { OperatingSystem, PackageFormat } from "../../machine/operating-system";
import { sandbox } from "../../machine/services/sandbox";

/** A dedicated loopback address, so that other services can use port 53. */
const ADDRESS = "127.0.53.53";

const DIRECTORY = "/etc/traefik-dnsmasq";
const DOMAINS = `${DIRECTORY}/domains`;
const SERVICE = "traefik-dnsmasq";
const SETUP = "traefik-dnsmasq-first";
const SETUP_SCRIPT = `/usr/local/sbin/${SETUP}`;
const START_SCRIPT = `/usr/local/sbin/${SERVICE}`;

/** Runs dnsmasq on a machine, which resolves all names of a domain to the addresses. */
export function dnsmasqRole(name: string, os: OperatingSystem, domain: string, addresses: readonly string[]): MachineRole {
  const fragment: MachineFragment = {
    // The package `dnsmasq` of Debian and Ubuntu would start a service that changes the resolver of the machine.
    packages: [{ name: os.packageFormat === PackageFormat.APT ? "dnsmasq-base" : "dnsmasq" }],
    directories: [{ path: DOMAINS, mode: "0755", owner: "root", purge: true }],
    files: [
      { path: `${DIRECTORY}/dnsmasq.conf`, content: CONFIGURATION },
      { path: `${DOMAINS}/${domain}.conf`, content: domainConfiguration(domain, addresses) },
      {
        path: `/etc/systemd/resolved.conf.d/${SERVICE}-${domain}.conf`,
        content: systemdUnit({ Resolve: { DNS: ADDRESS, Domains: `~${domain}` } }),
      },
      { path: START_SCRIPT, mode: "0755", content: START },
      { path: SETUP_SCRIPT, mode: "0755", content: PREPEND_NAME_SERVER },
    ],
    units: units(os),
    services: [SERVICE, SETUP].map((service) => ({ name: service, state: "started" })),
  };
  return { name, configure: () => fragment };
}

/** Dnsmasq resolves only these domains, and reads no other source of names. */
const CONFIGURATION = `# ${GENERATED}
listen-address=${ADDRESS}
bind-interfaces
no-resolv
no-hosts
user=nobody
pid-file=
conf-dir=${DOMAINS}
`;

/** `local` must follow the addresses. Otherwise, dnsmasq 2.85 and older deny names without an IPv6 address. */
function domainConfiguration(domain: string, addresses: readonly string[]): string {
  return [`# ${GENERATED}`, ...addresses.map((address) => `address=/${domain}/${address}`), `local=/${domain}/`, ""].join("\n");
}

const START = `#!/bin/sh
# ${GENERATED}
# dnsmasq refuses unknown names, so the C library tries the next name server. systemd-resolved queries all servers in parallel and would
# report a refusal as an error, so it gets NXDOMAIN instead.
if grep -qx 'nameserver 127\\.0\\.0\\.53' /etc/resolv.conf; then
  set -- "$@" --address=/#/
fi
exec /usr/sbin/dnsmasq --keep-in-foreground --conf-file=${DIRECTORY}/dnsmasq.conf "$@"
`;

const PREPEND_NAME_SERVER = `#!/bin/sh
# ${GENERATED}
# Makes the local dnsmasq the first name server. The existing name servers resolve all other names.
set -eu
line='nameserver ${ADDRESS}'
file=$(readlink -f /etc/resolv.conf)
case $file in
  */systemd/resolve/*)
    # If systemd-resolved lists the address, it has already loaded the drop-in.
    grep -qx "$line" "\${file%/*}/resolv.conf" || systemctl restart systemd-resolved
    ;;
  *)
    [ "$(grep -m 1 '^nameserver' "$file")" != "$line" ] || exit 0
    others=$(grep -vx "$line" "$file" || true)
    printf '%s\\n%s\\n' "$line" "$others" >"$file"
    ;;
esac
`;

const units = (os: OperatingSystem): readonly Unit[] => [
  {
    name: `${SERVICE}.service`,
    content: systemdUnit({
      Unit: { Description: "DNS for applications behind Traefik (dnsmasq)", After: "network.target" },
      Service: {
        ExecStart: START_SCRIPT,
        Restart: "always",
        RestartSec: 5,
        // Starts as root, and switches to the user nobody.
        ...sandbox(os, { capabilities: ["CAP_NET_BIND_SERVICE", "CAP_SETGID", "CAP_SETUID"] }),
      },
      Install: { WantedBy: "multi-user.target" },
    }),
  },
  {
    name: `${SETUP}.service`,
    content: systemdUnit({
      Unit: {
        Description: "Make dnsmasq the first name server",
        Wants: `${SETUP}.path`,
        After: `${SERVICE}.service`,
      },
      // Wait, because a new DHCP lease causes several changes, and systemd misses changes while the service runs.
      Service: {
        Type: "oneshot",
        ExecStartPre: "/bin/sleep 1",
        ExecStart: SETUP_SCRIPT,
        ...sandbox(os, { writesEtc: true, local: true }),
      },
      Install: { WantedBy: "multi-user.target" },
    }),
  },
  {
    name: `${SETUP}.path`,
    content: systemdUnit({
      Unit: { Description: "Watch resolv.conf for changes" },
      // resolv.conf can be a link to the other files.
      Path: { PathChanged: ["/etc/resolv.conf", "/run/resolvconf/resolv.conf", "/run/systemd/resolve/resolv.conf"] },
    }),
  },
];
