"""Runs a team's command or job once, and returns its exit status. Without proof of a result, the step fails."""

import re
from typing import NoReturn, Optional

from programs.api.aliases import Json
from programs.api.frameworks.framework_client import FrameworkClient, Unavailable
from programs.api.frameworks.marathon_client import MarathonResource
from programs.api.frameworks.metronome_client import read_job
from programs.api.frameworks.step import Step, log
from programs.team.deployment_limit import wait_for_deployment
from programs.team.inputs import complete_application
from programs.team.variables import add_prefix, variables_in_container

# As in lib/contracts/teams/request.ts.
RUN_STREAMS = "mesos-constructs: log streams "

FIRST_ATTEMPT = "._app.1"
# Marathon remembers only failed tasks, and its machines need no credentials for Mesos. So a success ends with this status.
SUCCESS_STATUS = 199
RUN_SCRIPT = (
    'case "$MESOS_TASK_ID" in *%(first)s) ;; *) exec sleep 86400 ;; esac; '
    "(exec %(words)s); status=$?; "
    "case $status in 0) exit %(success)d ;; %(success)d) exit 1 ;; esac; exit $status"
)


def unknown_result(step, reason):
    # type: (Step, str) -> NoReturn
    step.fail("%s, so the result is unknown; check what the run has done before you repeat it" % reason)


def one_off_definition(share, asked, application):
    # type: (Json, Json, Json) -> Json
    """It copies no privileges, which an operator could have given the application."""
    words = " ".join("'%s'" % word.replace("'", "'\\''") for word in asked["command"])
    docker = application["container"]["docker"]
    copied = ("cpus", "mem", "disk", "resourceLimits", "taskKillGracePeriodSeconds")
    definition = {name: application[name] for name in copied if name in application}
    definition.update(
        id="/%s/run-%s" % (share["name"], asked["suffix"]),
        cmd=RUN_SCRIPT % {"first": FIRST_ATTEMPT, "words": words, "success": SUCCESS_STATUS},
        env=variables_in_container(application),
        instances=1,
        labels={"traefik.enable": "false", "mesos-constructs.run": asked["id"]},
        constraints=[each for each in application.get("constraints", []) if each not in share["constraints"]],
        networks=[{"mode": "container/bridge"}],
        container={
            "type": "DOCKER",
            "docker": {"image": docker["image"], "forcePullImage": docker.get("forcePullImage", False)},
            "portMappings": [],
        },
        # The replacement of an unreachable instance would have a first task again.
        unreachableStrategy="disabled",
        backoffSeconds=3600,
        maxLaunchDelaySeconds=3600,
    )
    completed = complete_application(share, {"definition": definition})
    add_prefix(completed, share["variablePrefix"])
    return completed


def start_one_off(run, definition):
    # type: (MarathonResource, Json) -> None
    while True:
        try:
            status, _ = run.call("POST", "/v2/apps", definition)
        except Unavailable as reason:
            run.step.wait_or_fail(str(reason))
            continue
        # After a lost response, the application exists already.
        if status == 201 or run.read() is not None:
            return
        # The text of an error can quote the application's secrets.
        run.step.fail("Marathon rejected %s with HTTP %d, so the command has not run" % (run.id, status))


def one_off_status(run):
    # type: (MarathonResource) -> Optional[int]
    current = run.read(("tasks", "lastTaskFailure"))
    if current is None:
        unknown_result(run.step, "%s was removed" % run.id)

    failure = current.get("lastTaskFailure")
    if failure:
        found = re.match(r"\w+ exited with status ([1-9][0-9]*)\Z", failure.get("message", ""))
        if not found or not failure["taskId"].endswith(FIRST_ATTEMPT):
            unknown_result(run.step, "the task of %s has ended with %s, and without an exit status" % (run.id, failure["state"]))
        return 0 if int(found.group(1)) == SUCCESS_STATUS else int(found.group(1))

    if any(not task["id"].endswith(FIRST_ATTEMPT) for task in current.get("tasks", [])):
        unknown_result(run.step, "the task of %s was killed" % run.id)
    return None


def remove_one_off(run):
    # type: (MarathonResource) -> None
    """A failure here must not hide the result."""
    for _ in range(len(run.endpoints) + 1):
        try:
            if run.call("DELETE", run.path + "?force=true")[0] in (200, 202, 404):
                return
        except Unavailable:
            continue
    log("could not remove %s; ask the platform to delete it" % run.id)


def run_command(step, share, asked):
    # type: (Step, Json, Json) -> int
    resource = MarathonResource(step)
    application = resource.read()
    if application is None or not (application.get("container") or {}).get("docker"):
        step.fail("Marathon has no application %s with an image; deploy it first" % resource.id)

    # With the constraints of two shares, no agent would match.
    if any(each not in application.get("constraints", []) for each in share["constraints"]):
        step.fail("the team's agents have changed since the last release of %s; release it again first" % resource.id)

    definition = one_off_definition(share, asked, application)
    run = resource.for_part("apps", definition["id"])
    if run.read() is not None:
        unknown_result(step, "an earlier request has started %s" % run.id)

    wait_for_deployment(step, share, run.id)
    log("%s%s." % (RUN_STREAMS, run.id[1:].replace("/", "_")))
    try:
        start_one_off(run, definition)
        while True:
            status = one_off_status(run)
            if status is not None:
                return status
            step.wait_or_fail("%s has not ended" % run.id)
    finally:
        remove_one_off(run)


def run_job(step):
    # type: (Step) -> int
    client, job_id = FrameworkClient(step), step.config["id"]
    # This also finds an instance that answers, because a start cannot be repeated.
    if read_job(client, job_id) is None:
        step.fail("Metronome has no job %s; deploy it first" % job_id)
    try:
        status, started = client.call("POST", "/v1/jobs/%s/runs" % job_id, {})
    except Unavailable:
        unknown_result(step, "Metronome has not confirmed the start of %s" % job_id)
    if status != 201:
        step.fail("Metronome refused to start %s: %s" % (job_id, client.error_text(status, started)))

    log("%s%s_%s." % (RUN_STREAMS, job_id.replace(".", "_"), started["id"]))
    while True:
        history = client.get("/v1/jobs/%s?embed=history" % job_id).get("history") or {}
        for result, name in enumerate(("successfulFinishedRuns", "failedFinishedRuns")):
            if any(each["id"] == started["id"] for each in history.get(name, [])):
                return result
        step.wait_or_fail("the run %s of %s continues" % (started["id"], job_id))
