"""Decodes a team's request, and checks it against the team's share. lib/contracts/teams has the types of both."""

import base64
import json
import zlib
from typing import Any, Dict, List, Tuple

from programs.api.aliases import Json
from programs.team.definitions import SCHEDULE, application_id_rule, application_rule, job_id_rule, job_rule
from programs.team.labels import RouteLabels
from programs.team.rules import (
    Refused,
    Rule,
    any_text,
    boolean,
    list_of,
    object_with,
    one_of,
    place_of,
    require,
    text_like,
    whole_number,
)

# As in lib/contracts/teams/request.ts.
MAX_REQUEST_CHARACTERS = 32000
MAX_REQUEST_BYTES = 256 * 1024
MAX_REQUEST_SECONDS = 6 * 3600

MAX_DEPTH = 10
REQUIRED_FIELDS = ["id", "seconds", "definition", "job", "command", "suffix"]


def without_duplicates(pairs):
    # type: (List[Tuple[str, Any]]) -> Json
    fields = {}  # type: Json
    for name, value in pairs:
        require(name not in fields, place_of("", name), "must occur only once in its object")
        fields[name] = value
    return fields


def short_integer(digits):
    # type: (str) -> int
    """Python needs quadratic time for a long one."""
    require(len(digits) <= 20, "", "must have no number with more than 20 digits")
    return int(digits)


def check_depth(value, depth=0):
    # type: (Any, int) -> None
    require(depth <= MAX_DEPTH, "", "must have at most %d levels" % MAX_DEPTH)
    if isinstance(value, (dict, list)):
        for item in value.values() if isinstance(value, dict) else value:
            check_depth(item, depth + 1)


def decode_request(encoded):
    # type: (str) -> Any
    fix = "move large values into the image"
    require(len(encoded) <= MAX_REQUEST_CHARACTERS, "", "must have at most %d characters; %s" % (MAX_REQUEST_CHARACTERS, fix))
    try:
        data = zlib.decompressobj(16 + zlib.MAX_WBITS).decompress(base64.b64decode(encoded), MAX_REQUEST_BYTES + 1)
        require(len(data) <= MAX_REQUEST_BYTES, "", "must have at most %d bytes of JSON; %s" % (MAX_REQUEST_BYTES, fix))
        decoded = json.loads(data.decode("utf-8"), object_pairs_hook=without_duplicates, parse_int=short_integer)
    except (ValueError, TypeError, RuntimeError, zlib.error):
        raise Refused("the request must be JSON of at most %d levels, after gzip and base64" % MAX_DEPTH)
    check_depth(decoded)
    return decoded


def task_role_rule(share):
    # type: (Json) -> Rule
    names = sorted(share["taskRoles"])
    expectation = "must be one of the team's roles (%s); ask the platform to call addTaskRole()" % (", ".join(names) or "none")
    return lambda value, place: require(value in names, place, expectation)


def rules_by_action(share):
    # type: (Json) -> Dict[str, Dict[str, Rule]]
    seconds = whole_number(1, MAX_REQUEST_SECONDS)
    application = {"id": application_id_rule(share), "seconds": seconds, "path": any_text}  # type: Dict[str, Rule]
    job = dict(application, id=job_id_rule(share))
    suffix = text_like("[0-9a-f]{8}", "eight hexadecimal digits")
    return {
        "probe": {},
        "deploy-application": dict(
            application,
            definition=application_rule(share),
            taskRole=task_role_rule(share),
            maxSeconds=seconds,
            rollback=boolean,
            autoscaled=boolean,
            spreads=boolean,
            addresses=list_of(any_text),
        ),
        "remove-application": dict(application, retain=boolean, ifLeft=any_text),
        "run-command": dict(application, command=list_of(any_text, least=1), suffix=suffix),
        "deploy-job": dict(job, job=job_rule(share), schedule=SCHEDULE, taskRole=task_role_rule(share)),
        "remove-job": dict(job, retain=boolean, ifLeft=any_text, stopCurrentJobRuns=boolean),
        "run-job": job,
    }


def check_request(share, asked):
    # type: (Json, Any) -> None
    """Raises `Refused` unless everything in the request is within the share. It makes no call."""
    require(isinstance(asked, dict), "", "must be an object")
    actions = rules_by_action(share)
    one_of(*sorted(actions))(asked.get("action"), "action")
    has_framework = "metronome" in share or not asked["action"].endswith("-job")
    require(has_framework, "action", "requires Metronome; ask the platform to allow the team's jobs")

    rules = dict(actions[asked["action"]], action=any_text)
    object_with(rules, required=[name for name in REQUIRED_FIELDS if name in rules])(asked, "")
    for name in ("definition", "job"):
        require(name not in asked or asked[name]["id"] == asked["id"], name + ".id", "must be the same as id")
    if "definition" in asked:
        RouteLabels(share, asked["definition"]).check()
