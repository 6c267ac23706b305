"""Translates DNS records to a configuration of unbound, which answers only with these."""

from model import Vpc

PID_FILE = "/run/unbound.pid"

# By default, unbound answers that no name in these zones exists.
BUILT_IN_ZONES = ("test", "invalid", "onion", "home.arpa")


def unbound(vpc: Vpc) -> str:
    names = [record["name"] for record in vpc["records"]]
    # As in Route 53, a wildcard record answers for all names below its parent that have no record. unbound needs a zone for each case.
    zones = dict.fromkeys(["", *vpc["zones"], *(name for name in names if not name.startswith("*."))], "static")
    zones |= {name[2:]: "redirect" for name in names if name.startswith("*.")}
    data = [
        f"{record['name'].removeprefix('*.')}. 60 IN {record['type']} {value}"
        for record in vpc["records"]
        for value in record["values"]
    ]
    if "defaultAddress" in vpc:
        zones[""] = "redirect"
        data.append(f". 60 IN A {vpc['defaultAddress']}")
    lines = [
        "server:",
        'chroot: ""',
        'username: ""',
        f'pidfile: "{PID_FILE}"',
        "use-syslog: no",
        "do-ip6: no",
        'module-config: "iterator"',
        "access-control: 0.0.0.0/0 allow",
        "interface-automatic: yes",
        *(f'local-zone: "{name}." nodefault' for name in BUILT_IN_ZONES),
        *(f'local-zone: "{name}." {kind}' for name, kind in zones.items()),
        *(f"local-data: '{each}'" for each in data),
        "remote-control:",
        "control-enable: no",
    ]
    return "\n".join(lines) + "\n"
