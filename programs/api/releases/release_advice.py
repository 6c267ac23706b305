"""Names the likely cause of a failed release, and the next step."""

import re
from typing import List, Optional

from programs.api.aliases import Json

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
    if port_mappings(app) and re.search(r"\$\{?HOST\b", app.get("cmd") or "") and "HOST" not in (app.get("env") or {}):
        return ["$HOST in cmd is the agent's name; if the program listens on it, set HOST to 0.0.0.0 in env"]
    return []


def health_advice(app, has_fixed_timeout):
    # type: (Json, bool) -> List[str]
    """For instances that run, but do not pass their check. The status of a pod does not describe its checks."""
    checks = app["healthChecks"] if isinstance(app.get("healthChecks"), list) else []
    check = next((each for each in checks if each.get("protocol") != "COMMAND"), None)
    if check is None:
        return []

    mappings, index = port_mappings(app), check.get("portIndex") or 0
    mapped = mappings[index].get("containerPort") if index < len(mappings) else None
    address = "0.0.0.0:%s" % (check.get("port") or mapped or "$PORT%d" % index)
    answer = "" if "TCP" in check.get("protocol", "") else ", and answer GET %s" % (check.get("path") or "/")
    return [
        "the program must listen on %s%s" % (address, answer),
        "if it only starts slowly, raise gracePeriod in healthChecks" + (", and timeout" if has_fixed_timeout else ""),
    ]
