"""Translates security groups to rules of nftables for the router.

As on EC2, a new connection needs both an egress rule of the sender and an ingress rule of the receiver. Replies need no rule, and all other
packets are silently dropped. Hosts on the internet have no security groups.
"""

from collections.abc import Iterator

from model import METADATA, Rule, Vpc


def nftables(vpc: Vpc) -> str:
    lines = [
        "flush ruleset",
        "table ip vpc {",
        "chain ingress {",
        'oifname "internet" accept',
        *(f"ip saddr {peer} ip daddr {own} {ports} accept" for own, peer, ports in matches(vpc, "ingress")),
        "}",
        "chain egress {",
        'iifname "internet" goto ingress',
        *(f"ip saddr {own} ip daddr {peer} {ports} goto ingress" for own, peer, ports in matches(vpc, "egress")),
        "}",
        "chain forward {",
        "type filter hook forward priority filter; policy drop;",
        *partitions(vpc),
        "ct state established,related accept",
        "ct state invalid drop",
        "jump egress",
        "}",
        "chain input {",
        "type filter hook input priority filter; policy drop;",
        'iifname "lo" accept',
        "meta l4proto { tcp, udp } th dport 53 accept",
        f"ip daddr {METADATA} tcp dport 80 accept",
        "icmp type echo-request accept",
        "}",
        "}",
    ]
    return "\n".join(lines) + "\n"


def matches(vpc: Vpc, direction: str) -> Iterator[tuple[str, str, str]]:
    """The addresses of each rule's own group and of its peer, and its ports. A group without members matches nothing."""
    members = [*vpc["machines"], *vpc.get("loadBalancers", [])]

    def addresses(peer: str) -> str:
        return peer if "/" in peer else set_of([each["privateIp"] for each in members if peer in each["securityGroups"]])

    for rule in vpc["rules"]:
        if rule["direction"] == direction and (own := addresses(rule["securityGroup"])) and (peer := addresses(rule["peer"])):
            yield own, peer, ports_of(rule)


def ports_of(rule: Rule) -> str:
    if rule["protocol"] in ("tcp", "udp"):
        return f"{rule['protocol']} dport {rule['fromPort']}-{rule['toPort']}"
    return "" if rule["protocol"] == "-1" else f"meta l4proto {rule['protocol']}"


def partitions(vpc: Vpc) -> Iterator[str]:
    for zone in vpc.get("cutOff", []):
        if inside := set_of([each["privateIp"] for each in vpc["machines"] if each.get("zone") == zone]):
            yield f"ip saddr {inside} ip daddr != {inside} drop"
            yield f"ip saddr != {inside} ip daddr {inside} drop"


def set_of(addresses: list[str]) -> str:
    return "{ %s }" % ", ".join(addresses) if addresses else ""
