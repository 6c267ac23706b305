"""Applications that Traefik 2 would serve without their login or their allow list.

Synthesis has stricter checks, in lib/traefik/labels.
"""

import re
from typing import Dict, Iterator, List, Optional, Tuple

from programs.installed.traefik.label_routing import Options, Router, Routing, items_of, local_name
from programs.installed.traefik.route_claims import Address
from programs.installed.traefik.rule_terms import covers
from programs.installed.traefik.usable_middlewares import CheckedFiles, is_usable, types_of

# By protocol and name.
Middlewares = Dict[Tuple[str, str], Options]

# The library's own middleware, which only repeats requests.
NEXT_TASK = "next-task@file"

# A plugin can restrict access in any way.
REPLACING_TYPES = {
    "login": {"basicauth", "digestauth", "forwardauth", "plugin"},
    "allow list": {"ipallowlist", "ipwhitelist", "plugin"},
}


def middlewares_in(routings):
    # type: (List[Routing]) -> Middlewares
    return {
        (protocol, name): options
        for routing in routings
        for protocol in ("http", "tcp")
        for name, options in routing.named(protocol, "middlewares").items()
    }


def middlewares_on(router, known):
    # type: (Router, Middlewares) -> Dict[str, Optional[Options]]
    """Includes the members of chains. A middleware that no label defines is None."""
    found = {}  # type: Dict[str, Optional[Options]]
    names = items_of(router.options, "middlewares")
    while names:
        name = local_name(names.pop())
        if name not in found:
            found[name] = known.get((router.protocol, name))
            names += items_of(found[name] or {}, "chain.middlewares")
    return found


def checks_address(router):
    # type: (Router) -> bool
    return bool(re.search(r"(?i)\bClientIP\s*\(", router.options.get("rule", "")))


def lost_protections(routing, addresses, private, public, files):
    # type: (Routing, List[Address], Middlewares, Middlewares, CheckedFiles) -> Iterator[str]
    """`private` and `public` are the middlewares that the two processes of Traefik have."""
    settings = routing.settings
    routers = [router for router in routing.routers if router.protocol == "http"]
    for label, protection in sorted(routing.ignored_protections.items()) if routers else []:
        if not any(replaces(router, protection, private) for router in routers):
            yield "Traefik ignores its label %s, and no middleware replaces it" % label

    for router in routing.routers:
        if router.protocol != "udp" and set(router.reachable) & set(settings["behindBalancer"]):
            names = [name for name, options in middlewares_on(router, private).items() if lists_peers(options or {})]
            if names or checks_address(router):
                yield "%s would check the load balancer's address instead of the client's" % router.subject

    for address in addresses:
        used = middlewares_on(address.router, public if address.place[0] == "public" else private)
        missing = sorted(name for name, options in used.items() if not can_exist(name, options, settings["providers"], files))
        others = (each for each in addresses if each.place[0] == address.place[0] and each.router is not address.router)
        # Traefik drops a router that lacks a middleware.
        if missing and any(covers(each.term, address.term) for each in others):
            yield "%s lacks the middleware %s, and a wider router would serve its requests" % (address.router.subject, missing[0])


def replaces(router, protection, known):
    # type: (Router, str, Middlewares) -> bool
    """A middleware of a different provider is unknown, so it counts."""
    used = [options for name, options in middlewares_on(router, known).items() if name != NEXT_TASK]
    has_middleware = any(options is None or types_of(options) & REPLACING_TYPES[protection] for options in used)
    return has_middleware or protection == "allow list" and checks_address(router)


def can_exist(name, options, providers, files):
    # type: (str, Optional[Options], List[str], CheckedFiles) -> bool
    if options is not None:
        return is_usable(options, files)
    return name == NEXT_TASK or name.partition("@")[2] in providers


def lists_peers(options):
    # type: (Options) -> bool
    """Whether a middleware is an allow list for the address of the connection, and not for one in a header."""
    is_list = any(re.match(r"ip(allow|white)list\.", option) for option in options)
    return is_list and not any(
        re.search(r"\.ipstrategy\.(depth=(?!0*$)|excludedips=.)", "%s=%s" % each) for each in options.items()
    )
