"""Prints the health of a framework's applications or jobs as a line for Telegraf. The argument is a JSON file with the settings.

Without a leader, an instance of the framework cannot answer. The program then fails, and the missing metric sets off the alarm.
"""

import io
import json
import sys
from typing import Any, Dict

from programs.shared.http_client import Unreachable, basic_authorization, send, trusting
from programs.shared.job_history import has_job_failed
from programs.shared.marathon_health import healthy_tasks


def read_list(settings, path):
    # type: (Dict[str, Any], str) -> Any
    headers = {"Accept": "application/json"}
    if "user" in settings:
        with io.open(settings["passwordFile"], encoding="utf-8") as stream:
            headers["Authorization"] = basic_authorization(settings["user"], stream.read())
    context = trusting(settings["authority"]) if "authority" in settings else None
    try:
        response = send("GET", settings["url"] + path, headers=headers, timeout=10, context=context)
    except Unreachable as error:
        sys.exit("%s%s: %s" % (settings["url"], path, error))
    # Marathon has pods since 1.4.
    if response.status == 404 and "pods" in path:
        return []
    if response.status != 200:
        sys.exit("%s%s returned HTTP %d" % (settings["url"], path, response.status))
    return json.loads(response.text)


def is_application_down(application):
    # type: (Dict[str, Any]) -> bool
    return application.get("instances", 0) > 0 and not healthy_tasks(application)


def is_pod_down(pod):
    # type: (Dict[str, Any]) -> bool
    wanted = pod["spec"].get("scaling", {}).get("instances", 1)
    return wanted > 0 and not any(instance["status"] == "STABLE" for instance in pod.get("instances", []))


def count_failing(settings):
    # type: (Dict[str, Any]) -> int
    if settings["runs"] == "jobs":
        return sum(map(has_job_failed, read_list(settings, "/v1/jobs?embed=historySummary")))
    applications = read_list(settings, "/v2/apps?embed=apps.tasks")["apps"]
    return sum(map(is_application_down, applications)) + sum(map(is_pod_down, read_list(settings, "/v2/pods/::status")))


def main():
    # type: () -> None
    with io.open(sys.argv[1], encoding="utf-8") as stream:
        settings = json.load(stream)
    print("health leader=1i,failing=%di" % count_failing(settings))


if __name__ == "__main__":
    main()
