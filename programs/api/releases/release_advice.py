"""Names the likely cause of a failed release, and the next step."""

import re
from typing import List, Optional

from programs.api.aliases import Json
from programs.api.releases.release_probes import network_check
from programs.shared.task_checks import CheckAnswer

# Mesos quotes the command of Docker's client, and its error.
FAILED_PULL = re.compile(r"Failed to run '[^']* pull ")
MISSING_IMAGE = re.compile(r"manifest unknown|not found|does not exist")
# Mesos does not pass on that Docker has killed a container for its memory.
KILLED = re.compile(r"exited with status 137\b|Memory limit exceeded")


def port_mappings(app):
    # type: (Json) -> List[Json]
    container = app.get("container") or {}
    return container.get("portMappings") or (container.get("docker") or {}).get("portMappings") or []


def is_failed_pull(failure):
    # type: (Optional[Json]) -> bool
    return bool(failure and FAILED_PULL.search(failure.get("message") or ""))


def lacks_image(failure):
    # type: (Optional[Json]) -> bool
    return bool(failure and is_failed_pull(failure) and MISSING_IMAGE.search(failure["message"]))


def failure_advice(app, failure):
    # type: (Json, Json) -> List[str]
    message = failure.get("message") or ""
    if is_failed_pull(failure):
        return ["the agent cannot pull the image; check its name and tag, and the pool's access to the registry"]
    if KILLED.search(message) and "mem" in app:
        return ["the instance was killed, probably because it needs more than %d MiB of memory; raise mem" % app["mem"]]
    # A team's variables have a prefix; see lib/teams/team-pools.ts.
    sets_host = {"HOST", "team_HOST"}.intersection(app.get("env") or {})
    if port_mappings(app) and re.search(r"\$\{?HOST\b", app.get("cmd") or "") and not sets_host:
        return ["$HOST in cmd is the agent's name; if the program listens on it, set HOST to 0.0.0.0 in env"]
    return []


def listening_address(app, index):
    # type: (Json, int) -> str
    mappings = port_mappings(app)
    mapped = mappings[index].get("containerPort") if index < len(mappings) else None
    return "0.0.0.0:%s" % (mapped or "$PORT%d" % index)


def closed_port_advice(app, index, is_local_only):
    # type: (Json, int, bool) -> str
    cause = "the program listens only on 127.0.0.1" if is_local_only else "the port of its route refuses connections"
    return "%s, so it gets no requests; let it listen on %s, or set routes to []" % (cause, listening_address(app, index))


def describe_answer(check, answer):
    # type: (Json, CheckAnswer) -> str
    """Empty if the task has not answered. The login and the parameters of a redirect can have secrets."""
    location = re.sub(r"(?s)(?<=//)[^/?#]*@|[?#;].*", "", answer.location)
    target = " to " + re.sub("[^ -~]", "?", location)[:200] if location else ""
    if answer.status:
        return "GET %s returns HTTP %d%s" % (check.get("path") or "/", answer.status, target)
    return "the port of the health check refuses connections" if answer.is_refused else ""


def health_advice(app, answer, has_fixed_timeout):
    # type: (Json, Optional[CheckAnswer], bool) -> List[str]
    """For instances that run, but do not pass their check. Without an answer in HTTP, this is a guess."""
    check, status = network_check(app), answer.status if answer else 0
    if check is None:
        return []

    slow = "if it only starts slowly, raise gracePeriod in healthChecks" + (", and timeout" if has_fixed_timeout else "")
    is_by_mesos = check.get("protocol", "").startswith("MESOS_")
    if 300 <= status < 400 and is_by_mesos:
        return ["Mesos follows the redirect; let the check's path answer without one, also over plain HTTP"]
    if status in (400, 421) and is_by_mesos:
        return ["Mesos sends the host name 127.0.0.1; let the program accept it, for example in Django's ALLOWED_HOSTS"]
    if 400 <= status < 500:
        return ["choose a path for the check that exists, and needs no login"]
    if status >= 500:
        return [slow]
    if answer and answer.passes and is_by_mesos:
        return ["it answers other machines, but Mesos checks it at 127.0.0.1; let it listen on 0.0.0.0", slow]

    address = "0.0.0.0:%d" % check["port"] if check.get("port") else listening_address(app, check.get("portIndex") or 0)
    request = "" if "TCP" in check.get("protocol", "") else ", and answer GET %s" % (check.get("path") or "/")
    return ["the program must listen on %s%s" % (address, request), slow]
