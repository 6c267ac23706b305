"""The routers, services, and middlewares that Traefik 2 makes of an application, including those that no label names.

lib/traefik/isolation/label-routing.ts does the same during synthesis.
"""

import json
import re
from typing import Dict, List, Tuple

from programs.installed.traefik.rule_terms import Term, terms_of
from programs.shared.marathon_health import Json
from programs.shared.task_checks import ports_of

DEFINITION_LABEL = r"(?is)^traefik\.(http|tcp|udp)\.(routers|services|middlewares)\.([^.]+)\.(.+)"

# The names of headers, and the options of plugins, keep their letter case.
OPTION_PARTS = r"(?is)(plugin\.|.*?\.\w*headers\.|.*)(.*)"

# The default priority of a router is the length of its rule, and Host(`a`) has nine characters.
MAX_FALLBACK_PRIORITY = 8

Options = Dict[str, str]


def items_of(options, name):
    # type: (Options, str) -> List[str]
    return [item.strip() for item in options[name].split(",")] if options.get(name) else []


def local_name(reference):
    # type: (str) -> str
    return re.sub(r"@marathon\Z", "", reference)


def definitions_in(labels):
    # type: (Json) -> Dict[Tuple[str, str], Dict[str, Options]]
    """By protocol and kind, and then by name. Traefik joins names that differ only in case."""
    definitions = {}  # type: Dict[Tuple[str, str], Dict[str, Options]]
    spellings = {}  # type: Dict[Tuple[str, str, str], str]
    for label in sorted(labels):
        for protocol, kind, name, option in re.findall(DEFINITION_LABEL, label):
            protocol, kind = protocol.lower(), kind.lower()
            name = spellings.setdefault((protocol, kind, name.lower()), name)
            start, rest = re.findall(OPTION_PARTS, option)[0]
            definitions.setdefault((protocol, kind), {}).setdefault(name, {})[start.lower() + rest] = labels[label]
    return definitions


def has_ports(app):
    # type: (Json) -> bool
    return bool(ports_of(app)) or any(task.get("ports") for task in app["tasks"])


def routing_inputs(app):
    # type: (Json) -> str
    """Everything that `Routing` reads from an application."""
    return json.dumps([app["id"], app.get("labels"), app.get("constraints"), has_ports(app)])


class Router(object):
    def __init__(self, routing, protocol, name, options):
        # type: (Routing, str, str, Options) -> None
        self.protocol, self.name, self.options = protocol, name, options
        self.subject = "its %s router %s" % (protocol.upper(), name)
        self.default_hosts = routing.default_hosts
        self.service = local_name(options["service"])
        self.signature = json.dumps([options, "" if options.get("rule") else routing.id], sort_keys=True)

        self.named_entry_points = items_of(options, "entrypoints")
        self.entry_points = self.named_entry_points or routing.settings["entryPoints"]
        self.reachable = [each for each in self.entry_points if each != "public" or routing.is_public]

        has_tls = any(option.split(".")[0] == "tls" for option in options)
        self.has_tls = has_tls and options.get("tls", "").lower() in ("", "true")
        self.priority = int(options["priority"]) if re.match(r"[+-]?[0-9]{1,19}\Z", options.get("priority", "")) else 0
        self.is_fallback = self.priority != 0 and self.priority <= MAX_FALLBACK_PRIORITY
        self.own_terms = terms_of(options["rule"]) if options.get("rule") else []

    def match_on(self, entry_point):
        # type: (str) -> Tuple[List[Term], int]
        """The terms of its rule, and its priority."""
        rule = self.options.get("rule")
        if rule:
            return self.own_terms or [], self.priority or len(rule)
        host = self.default_hosts[entry_point == "public"]
        return [(("host", host),)], self.priority or len("Host(``)" + host)

    def place_on(self, entry_point):
        # type: (str) -> str
        """Routers with and without TLS get different connections."""
        return entry_point + (" with TLS" if self.has_tls or entry_point == "https" else "")


class Routing(object):
    def __init__(self, app, settings):
        # type: (Json, Json) -> None
        self.id, self.settings = app["id"], settings
        self.labels = app.get("labels") or {}
        self.is_public = "public" in settings["entryPoints"] and self.labels.get("mesos-constructs.internetFacing") == "true"

        parts = self.id.split("/")[1:]
        private_name = ".".join(parts[::-1]) if settings["groupsAsSubDomains"] else "-".join(parts)
        public_name = "-".join(parts).replace(".", "-")
        self.default_hosts = ("%s.%s" % (private_name, settings["domain"]), "%s.%s" % (public_name, settings["publicDomain"]))
        self.own_name = "_".join(parts)

        # The logins and allow lists for other proxies.
        self.ignored_protections = {
            label: each["protection"]
            for label, value in self.labels.items()
            for each in reversed(settings["ignoredProtections"])
            if re.search(each["name"], label, re.I) and re.search(each["value"], value, re.M)
        }

        is_read = self.is_read(app)
        self.definitions = definitions_in(self.labels) if is_read else {}
        self.routers = []  # type: List[Router]
        streams = {protocol for protocol, kind in self.definitions if protocol != "http" and kind != "middlewares"}
        has_http = not streams or any(protocol == "http" for protocol, _ in self.definitions)
        for protocol in sorted(streams) + (["http"] if has_http and is_read else []):
            self.add_routers(protocol)

    def named(self, protocol, kind):
        # type: (str, str) -> Dict[str, Options]
        return self.definitions.get((protocol, kind), {})

    def is_read(self, app):
        # type: (Json) -> bool
        switches = [value for name, value in sorted(self.labels.items()) if name.lower() == "traefik.enable"]
        is_enabled = switches[-1].lower() in ("1", "t", "true") if switches else self.settings["exposedByDefault"]
        has_port_label = any(name.lower().endswith(".loadbalancer.server.port") for name in self.labels)

        constraints = [":".join(each) for each in app.get("constraints") or []]
        tags = self.labels.get("traefik.tags")
        is_selected = all(
            each["isWanted"] == bool(tags is not None and re.search(each["pattern"], tags) or each["constraint"] in constraints)
            for each in self.settings["tagFilters"]
        )
        return bool(is_enabled and is_selected and (has_ports(app) or has_port_label))

    def add_routers(self, protocol):
        # type: (str) -> None
        services = self.definitions.setdefault((protocol, "services"), {self.own_name: {}})
        routers = self.named(protocol, "routers") or ({self.own_name: {}} if protocol == "http" else {})
        for name, options in sorted(routers.items()):
            service = options.get("service") or (min(services) if len(services) == 1 else "")
            # Traefik drops the other routers.
            if service and (protocol != "tcp" or options.get("rule")):
                self.routers.append(Router(self, protocol, name, dict(options, service=service)))
