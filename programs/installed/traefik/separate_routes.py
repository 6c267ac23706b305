"""Gives Traefik 1.7 each route as an application of its own, with a name that no other route has.

Traefik replaces all punctuation in its names with `-`, and merges what then has the same name. `/shop/admin` would get the tasks
of `/shop-admin`, without their login. A route keeps Traefik's name if it can, because metrics and sticky cookies contain it.

The options are Traefik's `domain`, `exposedByDefault`, `forceTaskHostname`, `groupsAsSubDomains`, and `marathonLBCompatibility`,
and `dropHeaders`: the headers that tasks must not get from clients.
"""

import re
from typing import Dict, List, Set, Tuple

from programs.installed.traefik.toml_labels import toml_label
from programs.shared.marathon_health import Json
from programs.shared.task_checks import ports_of

SEGMENT_LABEL = r"traefik\.(?!frontend\.|backend\.)(.+?)\.(port|portIndex|portName|weight|protocol|backend|frontend\..+)$"
RULE = "traefik.frontend.rule"
BACKEND = "traefik.backend"


def normalized(name):
    # type: (str) -> str
    return "-".join(re.findall("[A-Za-z0-9]+", name))


def segments_of(app):
    # type: (Json) -> List[Tuple[str, Json]]
    """The name and the labels of each route. Labels without a segment apply to all routes."""
    common = {}
    segments = {}  # type: Dict[str, Json]
    for name, value in (app.get("labels") or {}).items():
        # Parts of these names become keys in TOML.
        name = re.sub('["\\\\\0-\x1f]', "_", name)
        match = re.match(SEGMENT_LABEL, name)
        if match:
            segments.setdefault(match.group(1), {})["traefik." + match.group(2)] = value
        else:
            common[name] = value
    return [(name, dict(common, **own)) for name, own in sorted(segments.items())] or [("", common)]


def default_rule(app, segment, labels, options):
    # type: (Json, str, Json, Json) -> str
    parts = app["id"].split("/")[1:]
    name = ".".join(parts[::-1]) if options.get("groupsAsSubDomains") else "-".join(parts)
    host = ".".join(filter(None, [normalized(segment).lower(), name, labels.get("traefik.domain") or options["domain"]]))
    return "Host:%s" % (options.get("marathonLBCompatibility") and labels.get("HAPROXY_0_VHOST") or host)


def has_port(app, ports, labels, options):
    # type: (Json, List[Json], Json, Json) -> bool
    """Without a port, Traefik connects to port 80. That suits a task with its own address, but not a task's agent."""
    networks = app.get("networks")
    has_address = networks[0].get("mode") == "container" if networks else app.get("ipAddress") is not None
    if has_address and not options.get("forceTaskHostname"):
        return True
    if labels.get("traefik.port"):
        return bool(re.match(r"\+?0*[1-9][0-9]{0,4}\Z", labels["traefik.port"]))
    index = re.match(r"[+-]?[0-9]+\Z", labels.get("traefik.portIndex", ""))
    return 0 <= int(index.group() if index else 0) < len(ports)


def route_labels(app, segment, labels, options):
    # type: (Json, str, Json, Json) -> Json
    labels[RULE] = labels.get(RULE) or default_rule(app, segment, labels, options)
    # Traefik removes a header whose value is empty, and then sets its own. A rule that strips a prefix has done so by then.
    dropped = [name + ":" for name in options["dropHeaders"] if "Prefix" not in name or "Strip" not in labels[RULE]]
    if dropped:
        custom = "traefik.frontend.headers.customRequestHeaders"
        labels[custom] = "||".join(dropped + [labels.get(custom, "")])
    return {name: toml_label(name, value) if name.startswith("traefik.") else value for name, value in labels.items()}


def may_share(route, pool):
    # type: (Json, List[Json]) -> bool
    """Traefik serves all tasks of a backend through its first route. So the routes must be equal, or a label must ask for it."""
    own, first = [
        {name: value for name, value in each["labels"].items() if name.startswith("traefik.frontend.")}
        for each in (route, pool[0])
    ]
    names = {route["wanted"], pool[0]["wanted"]} - {""}
    return own == first or len(names) == 1 and all(each["owner"] != route["owner"] for each in pool)


def separate_routes(apps, options):
    # type: (List[Json], Json) -> List[Json]
    routes = []
    ids = set()  # type: Set[str]
    pools = {}  # type: Dict[str, List[Json]]
    for app in apps:
        for segment, labels in segments_of(app):
            enable = labels.get("traefik.enable", "")
            if enable in "0 f F false False FALSE".split() or not (options["exposedByDefault"] or enable):
                continue
            tasks = [task for task in app["tasks"] if has_port(app, task.get("ports") or [], labels, options)]
            if not tasks and not has_port(app, ports_of(app), labels, options):
                continue
            name = normalized(app["id"] + (segment and "-service-" + segment))
            wanted = labels.get(BACKEND, "")
            route = dict(app, tasks=tasks, labels=route_labels(app, segment, labels, options), owner=app["id"], wanted=wanted)  # type: Json

            backend = normalized("backend" + (wanted or "-" + name))
            while backend in pools and not may_share(route, pools[backend]):
                backend += "-2"
            pools.setdefault(backend, []).append(route)
            route["labels"][BACKEND] = backend[len("backend") :] or "-"

            while name in ids:
                name += "-2"
            ids.add(name)
            route["id"] = "/" + name
            routes.append(route)
    # A route without tasks answers 503, and yields to all others.
    for pool in pools.values():
        if not any(route["tasks"] for route in pool):
            pool[0]["labels"]["traefik.frontend.priority"] = "1"
    return routes
