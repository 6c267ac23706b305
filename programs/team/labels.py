"""The labels of a team's application.

For Traefik, these are sticky cookies, and the forms that lib/marathon/applications/routes/route-labels.ts writes.
"""

import re
from typing import Dict, List, Sequence

from programs.api.aliases import Json
from programs.api.releases.release_command import COMMAND_LABEL
from programs.team.rules import is_whole_match, place_of, require, require_one_of
from programs.team.table import TABLE

PUBLIC_LABEL = "mesos-constructs.internetFacing"
# Traefik ignores the letter case of labels.
RESERVED_LABEL = re.compile(TABLE["reservedLabels"], re.I)

ROUTE_HOST = r"([a-z0-9-]+(?:\.[a-z0-9-]+)*)"
ROUTE_PATH = r"((?:/[A-Za-z0-9_.~-]+)+)"
RULE_OF_2 = r"Host\(`%s`\)(?: && \(Path\(`%s`\) \|\| PathPrefix\(`\2/`\)\))?\Z" % (ROUTE_HOST, ROUTE_PATH)
RULE_OF_1 = r"Host:%s(?:;PathPrefix:%s%s)?\Z" % (ROUTE_HOST, ROUTE_PATH, re.escape("{end:(?:/|$)}"))


def is_listed_host(host, patterns):
    # type: (str, Sequence[str]) -> bool
    return any(host.endswith(each[1:]) if each.startswith("*.") else host == each for each in patterns)


class RouteLabels(object):
    """Checks the labels of one application, whose other fields are valid."""

    def __init__(self, share, definition):
        # type: (Json, Json) -> None
        self.share = share
        self.labels = definition.get("labels", {})  # type: Dict[str, str]
        self.parts = definition["id"].split("/")[1:]
        self.ports = len(definition["container"].get("portMappings", []))
        self.route_name = "_".join(self.parts) + "_[0-9]{1,3}"

    def check(self):
        # type: () -> None
        routers, sticky = set(), TABLE["stickyLabels"].replace("<route>", self.route_name)
        for name in sorted(filter(RESERVED_LABEL.match, self.labels)):
            router = re.match(r"traefik\.http\.routers\.(%s)\.(rule|entrypoints|service)\Z" % self.route_name, name)
            if router:
                routers.add(router.group(1))
            elif name != COMMAND_LABEL and not is_whole_match(sticky, name + "=" + self.labels[name]):
                self._check_other(name)

        for name in sorted(routers):
            self._check_router(name)
        # Without a router, Traefik would publish the default name.
        require(routers or PUBLIC_LABEL not in self.labels, self._place(PUBLIC_LABEL), "requires a route")

    def _place(self, name):
        # type: (str) -> str
        return place_of("definition.labels", name)

    def _check_other(self, name):
        # type: (str) -> None
        value, place = self.labels[name], self._place(name)
        fixed = {"traefik.enable": ["true", "false"], PUBLIC_LABEL: ["true"], "traefik.frontend.entryPoints": ["public"]}
        if name in fixed:
            require_one_of(fixed[name], value, place)
        elif is_whole_match(r"traefik\.http\.services\.%s\.loadbalancer\.server\.Port" % self.route_name, name):
            self._check_port("index:", value, place)
        elif is_whole_match(r"traefik(\.route[0-9]{1,3})?\.portIndex", name):
            self._check_port("", value, place)
        else:
            is_rule = is_whole_match(r"traefik\.route[0-9]{1,3}\.frontend\.rule", name)
            require(is_rule, place, "is not available to a team; use `routes`, without middlewares and tcpPort")
            self._check_host(self._host_in(RULE_OF_1, name), False)

    def _check_port(self, prefix, value, place):
        # type: (str, str, str) -> None
        """A number of a port would lead to any service on the agent."""
        is_index = is_whole_match(prefix + "[0-9]{1,3}", value) and int(value[len(prefix) :]) < self.ports
        require(is_index, place, "must be the index of one of the application's ports")

    def _check_router(self, router):
        # type: (str) -> None
        rule, entrance, service = ["traefik.http.routers.%s.%s" % (router, each) for each in ("rule", "entrypoints", "service")]
        require_one_of([router], self.labels.get(service), self._place(service))
        if PUBLIC_LABEL in self.labels or entrance in self.labels:
            # A router without entry points is also on the public one.
            require_one_of(["public", "http,https"], self.labels.get(entrance), self._place(entrance))

        is_public = self.labels.get(entrance) == "public"
        if rule in self.labels:
            self._check_host(self._host_in(RULE_OF_2, rule), is_public)
        elif is_public:
            self._check_host("%s.%s" % ("-".join(self.parts), self.share["publicDomain"]), True)

    def _host_in(self, pattern, name):
        # type: (str, str) -> str
        found = re.match(pattern, self.labels[name])
        require(found, self._place(name), "must have one host and at most one path; use `routes`")
        return found.group(1) if found else ""

    def _check_host(self, host, is_public):
        # type: (str, bool) -> None
        share = self.share
        option = "publicHosts" if is_public else "hosts"
        listed = share[option]  # type: List[str]
        first, _, domain = host.partition(".")
        is_default = not is_public and first.startswith(share["name"] + "-") and domain == share["domain"]
        expectation = "has the host %s, which is not one of the team's; ask the platform to add it to `%s`" % (host[:253], option)
        require(is_default or is_listed_host(host, listed), "routes", expectation)
