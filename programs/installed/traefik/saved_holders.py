"""Keeps the holders of routes through a restart. Otherwise, a holder's latest release would make it the newer claimant."""

import hashlib
import json
import os
import sys
from typing import Any, Dict, List, Set, Tuple

from programs.installed.traefik.claim_holders import Claimant

# By the ID of an application.
Keys = Dict[str, Set[Any]]


def digest_of(key):
    # type: (Any) -> str
    """A claim can contain the users of a login."""
    return hashlib.sha256(json.dumps(key, default=sorted).encode("ascii")).hexdigest()


def load_holders(path, claimants):
    # type: (str, List[Claimant]) -> Tuple[Keys, Set[str]]
    """Returns the claims that still exist, and the applications that got all of their claims in the last answer."""
    try:
        with open(path) as file:
            document = json.load(file)
        saved = {app_id: set(digests) for app_id, digests in document["claims"].items()}
        satisfied = set(document["satisfied"])
    except (AttributeError, EnvironmentError, KeyError, TypeError, ValueError) as error:
        sys.stderr.write("No holders of routes are known, so the oldest definitions get them: %s\n" % error)
        return {}, set()
    keys = {each.id: {key for key in each.keys if digest_of(key) in saved[each.id]} for each in claimants if each.id in saved}
    return keys, satisfied


def save_holders(path, keys, satisfied):
    # type: (str, Keys, Set[str]) -> None
    """A full disk must not stop the routing."""
    claims = {app_id: sorted(map(digest_of, held)) for app_id, held in keys.items()}
    try:
        with open(path + ".new", "w") as file:
            json.dump({"claims": claims, "satisfied": sorted(satisfied)}, file)
        os.rename(path + ".new", path)
    except EnvironmentError as error:
        sys.stderr.write("The holders of routes cannot be saved: %s\n" % error)
