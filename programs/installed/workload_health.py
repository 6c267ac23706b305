"""Prints the health of a framework's applications or jobs as lines for Telegraf. The argument is a JSON file with the settings.

The first line counts those of the platform. Each team has a further line, so that its failures neither fire nor hide that alarm.
Without a leader, an instance of the framework cannot answer. The program then fails, and the missing metric sets off the alarm.
"""

import io
import json
import sys
from typing import Any, Dict, List

from programs.shared.http_client import Unreachable, basic_authorization, send, trusting
from programs.shared.job_history import has_job_failed
from programs.shared.marathon_health import healthy_tasks
from programs.shared.owners import is_one_off, team_of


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
    return application.get("instances", 0) > 0 and not is_one_off(application) and not healthy_tasks(application)


def is_pod_down(pod):
    # type: (Dict[str, Any]) -> bool
    wanted = pod["spec"].get("scaling", {}).get("instances", 1)
    return wanted > 0 and not any(instance["status"] == "STABLE" for instance in pod.get("instances", []))


def failing_ids(settings):
    # type: (Dict[str, Any]) -> List[str]
    if settings["runs"] == "jobs":
        return [job["id"] for job in read_list(settings, "/v1/jobs?embed=historySummary") if has_job_failed(job)]
    applications = filter(is_application_down, read_list(settings, "/v2/apps?embed=apps.tasks")["apps"])
    pods = filter(is_pod_down, read_list(settings, "/v2/pods/::status"))
    return [each["id"] for each in list(applications) + list(pods)]


def main():
    # type: () -> None
    with io.open(sys.argv[1], encoding="utf-8") as stream:
        settings = json.load(stream)

    teams = settings.get("teams", [])
    owners = [team_of(name, teams) for name in failing_ids(settings)]
    print("health leader=1i,failing=%di" % owners.count(None))
    for team in teams:
        print("health,team=%s failing=%di" % (team, owners.count(team)))


if __name__ == "__main__":
    main()
