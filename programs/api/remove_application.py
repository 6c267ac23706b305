"""Removes an application, a group, or a pod, and waits until its instances have stopped."""

from typing import Optional

from programs.api.marathon_client import MarathonResource, wait_until_done
from programs.api.step import Step, log, read_input


def wait_for_removal(resource, deployment):
    # type: (MarathonResource, Optional[str]) -> None
    line = "%s: stopping instances (deployment %s)" % (resource.id, deployment)
    if wait_until_done(resource.step, lambda: [line for item in resource.deployments() if item["id"] == deployment]):
        resource.step.time_out(line)


def remove_application(resource):
    # type: (MarathonResource) -> None
    while resource.read() is not None:
        answer = resource.change("DELETE")
        if answer is None:
            continue
        status, response = answer
        if status in (200, 202):
            wait_for_removal(resource, response.get("deploymentId"))
            log("removed " + resource.id)
            return
        if status != 404:
            resource.step.fail("Marathon refused to remove %s: %s" % (resource.id, resource.error_text(status, response)))
    log("%s is already removed" % resource.id)


def main():
    # type: () -> None
    config = read_input()
    if config.get("retain"):
        log("keeping %s, because its removal policy is RETAIN" % config["id"])
    else:
        remove_application(MarathonResource(Step(config)))


if __name__ == "__main__":
    main()
