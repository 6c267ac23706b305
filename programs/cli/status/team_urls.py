"""Reads the addresses of a team's application from its labels, because the platform's stacks do not have them.

A team's stack writes these labels of Traefik 2 for each route, whichever version the platform has.
"""

import re
from typing import List

from programs.api.aliases import Json

ROUTER = re.compile(r"(traefik\.http\.routers\.[^.]+)\.service\Z")
RULE = re.compile(r"Host\(`([^`]+)`\)(?: && \(Path\(`([^`]+)`\))?")


def team_urls(app, routing):
    # type: (Json, Json) -> List[str]
    labels = app.get("labels") or {}
    if labels.get("traefik.enable") == "false" or not (app.get("container") or {}).get("portMappings"):
        return []

    def url_of(router):
        # type: (str) -> str
        is_public = labels.get(router + ".entrypoints") == "public"
        default = "%s.%s" % (app["id"][1:].replace("/", "-"), routing["publicDomain" if is_public else "domain"])
        rule = RULE.match(labels.get(router + ".rule", ""))
        host, path = rule.groups("") if rule else (default, "")
        return "https://" + host + path if is_public else "%s://%s%s%s" % (routing["scheme"], host, routing["portSuffix"], path)

    routers = sorted(found.group(1) for found in map(ROUTER.match, labels) if found)
    # Without a router, Traefik serves the default name.
    return [url_of(router) for router in routers or [""]]
