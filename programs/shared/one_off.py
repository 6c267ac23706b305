"""Builds the temporary application that runs a command once beside an application: for `run`, and for `releaseCommand`."""

import re
from typing import Any, Dict

# Since 1.8, Marathon keeps an instance when its task ends, and counts its tasks at the end of their IDs.
FIRST_ATTEMPT = "._app.1"
BACKOFF_SECONDS = 3600

# What the command needs to run like the application. Labels, ports, and checks would bring traffic, or end it.
COPIED = "env secrets user fetch networks constraints role acceptedResourceRoles cpus mem disk gpus resourceLimits taskKillGracePeriodSeconds"

# These options of Docker would take the application's name, address, or ports, or repeat the command.
OWN_PARAMETERS = re.compile(r"(name|publish|publish-all|ip6?|net(work)?-alias|restart|entrypoint|label(-file)?)\Z")


def one_off_definition(application, name, script, later_script):
    # type: (Dict[str, Any], str, str, str) -> Dict[str, Any]
    """Marathon restarts a task that has ended. Only the first one runs `script`."""
    definition = {field: application[field] for field in COPIED.split() if field in application}
    definition.update(
        id=name,
        cmd='case "$MESOS_TASK_ID" in *%s) %s ;; esac; %s' % (FIRST_ATTEMPT, script, later_script),
        instances=1,
        labels={"traefik.enable": "false", "mesos-constructs.run": application["id"]},
        # The replacement of an unreachable instance would have a first task again.
        unreachableStrategy="disabled",
        backoffSeconds=BACKOFF_SECONDS,
        maxLaunchDelaySeconds=BACKOFF_SECONDS,
    )

    # Without an empty list of ports, Marathon adds one.
    is_on_host = all(network.get("mode") == "host" for network in application.get("networks") or [])
    if is_on_host:
        definition["portDefinitions"] = []
    if application.get("container"):
        container = definition["container"] = dict(application["container"], portMappings=[])
        if is_on_host:
            del container["portMappings"]
        if "parameters" in (container.get("docker") or {}):
            parameters = [each for each in container["docker"]["parameters"] if not OWN_PARAMETERS.match(each["key"])]
            container["docker"] = dict(container["docker"], parameters=parameters)
    return definition
