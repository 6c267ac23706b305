"""Runs an application's `releaseCommand` before its release.

The temporary application has one fixed ID, so Marathon never has two of them. It stays until the release has begun, so a repeated deployment
finds a command that an interrupted one has started.
"""

import hashlib
import json
import time
from typing import List, NoReturn, Optional

from programs.api.aliases import Json
from programs.api.definitions.marathon_comparison import comparable
from programs.api.frameworks.marathon_client import MarathonResource
from programs.api.frameworks.step import PAUSE, Step, log
from programs.api.releases.release_advice import failure_advice
from programs.api.releases.task_output import read_output
from programs.api.releases.watched_command import Outcome, SharedRun, outcome_of, watched_definition
from programs.shared.reminders import pause

# As in lib/contracts/programs/release-command.ts.
COMMAND_LABEL = "mesos-constructs.releaseCommand"
# Tells the command of this release from that of a different one.
RELEASE_LABEL = "mesos-constructs.release"


def without_size(config, application):
    # type: (Json, Json) -> Json
    """The library derives the strategy and the constraint on zones from the number of instances."""
    constraints = [each for each in application.get("constraints") or [] if each[:2] != ["zone", "MAX_PER"]]
    return comparable(config, dict(application, instances=1, upgradeStrategy={}, constraints=constraints))


def name_of_run(config, current):
    # type: (Json, Optional[Json]) -> str
    """A task role trusts this name. See oneOffPrefix() in lib/contracts/stack/task-identity.ts."""
    parts, role = config["id"].split("/"), config["definition"].get("role") or (current or {}).get("role")
    # A deployment of a group removes other applications from it. But only the group of a role or a team can use that role.
    group = "/" + parts[1] if len(parts) > 2 and (config.get("isOfTeam") or parts[1] == role) else ""
    return "%s/run-%s-%s-release0" % (group, parts[-1], hashlib.sha256(config["id"].encode("utf-8")).hexdigest()[:20])


class ReleaseCommand(object):
    def __init__(self, resource, current):
        # type: (MarathonResource, Optional[Json]) -> None
        config, self.application_id = resource.step.config, resource.id
        name, words = name_of_run(config, current), ["/bin/sh", "-c", config["definition"]["labels"][COMMAND_LABEL]]
        self.definition = watched_definition(config["definition"], name, words)
        self.digest = hashlib.sha256(json.dumps(self.definition, sort_keys=True).encode("utf-8")).hexdigest()
        self.definition["labels"][RELEASE_LABEL] = self.digest

        self.step = Step(dict(config, id=name, seconds=config.get("maxSeconds", config["seconds"])), resource.step.mask)
        self.step.allow_elections()
        self.run = SharedRun(self.step)

    def succeed_or_fail(self):
        # type: () -> None
        outcome = self._earlier_outcome()
        if outcome is None:
            log("running releaseCommand as %s" % self.run.id)
            self.step.deadline = time.time() + self.step.config["seconds"]
            self.run.start(self.definition)
            outcome = self._wait()
        lines = self._last_lines(outcome.failure)

        if outcome.status == 0:
            log("\n  ".join(["releaseCommand has succeeded"] + lines))
        elif outcome.status is not None:
            self._fail("exited with status %d" % outcome.status, lines)
        else:
            self._fail("has an unknown result, because " + outcome.reason, lines, outcome.may_still_run)

    def _is_own(self, current):
        # type: (Json) -> bool
        return (current.get("labels") or {}).get(RELEASE_LABEL) == self.digest

    def _earlier_outcome(self):
        # type: () -> Optional[Outcome]
        """Waits for the command of an earlier deployment. It counts if it is of this release, unless it had failed before. Others are removed."""
        was_watched = False
        while True:
            current = self.run.poll()
            if current is None:
                return None
            outcome = outcome_of(self.run.id, current)
            if outcome and outcome.may_still_run:
                self._fail("of an earlier deployment has an unknown result, because " + outcome.reason, [], True)
            if outcome and (outcome.status == 0 or was_watched) and self._is_own(current):
                return outcome
            if outcome or not current.get("tasks"):
                self.run.remove()
            else:
                was_watched = True
                self.step.log_once("waiting for the releaseCommand of an earlier deployment")
            if self.step.is_overdue():
                self._fail("of an earlier deployment has not ended after %d s" % self.step.config["seconds"], [], True)
            pause(PAUSE, "the releaseCommand of an earlier deployment has not ended", log)

    def _wait(self):
        # type: () -> Outcome
        has_started = False
        while True:
            current = self.run.poll()
            if current is not None and not self._is_own(current):
                self.step.fail(
                    "a different deployment of %s runs its releaseCommand; %s" % (self.application_id, self.step.again)
                )
            outcome, tasks = outcome_of(self.run.id, current), (current or {}).get("tasks")
            if outcome:
                return outcome
            has_started = has_started or bool(tasks)
            if self.step.is_overdue():
                event = (
                    "was stopped after %d s; raise timeout"
                    if has_started
                    else "found no agent in %d s; make room for one instance"
                )
                self._fail(event % self.step.config["seconds"], self._last_lines(tasks[0] if tasks else None))
            pause(PAUSE, "releaseCommand has not %s" % ("ended" if has_started else "started"), log)

    def _last_lines(self, task):
        # type: (Optional[Json]) -> List[str]
        if task is None:
            return []
        return ["| " + line for line in read_output(self.run, task).last_lines] + failure_advice(self.definition, task)

    def _fail(self, event, lines, may_still_run=False):
        # type: (str, List[str], bool) -> NoReturn
        """A command that may still run keeps its application, so that no second one starts."""
        if may_still_run:
            lines = lines + ["%s can still run; when it has ended, %s" % (self.run.id, self.run.how_to_delete())]
        else:
            self.run.remove()
        self.step.fail("\n  ".join(["%s has not changed: releaseCommand %s" % (self.application_id, event)] + lines))


def run_release_command(resource):
    # type: (MarathonResource) -> Optional[SharedRun]
    """Fails unless the command succeeds. Returns its application, which the caller removes, or None if the release needs no command."""
    step, config = resource.step, resource.step.config
    if resource.kind != "apps" or COMMAND_LABEL not in config["definition"].get("labels", {}):
        return None

    current = resource.read()
    command = ReleaseCommand(resource, current)
    if current is None or without_size(config, current) != without_size(config, config["definition"]):
        command.succeed_or_fail()
        step.deadline = time.time() + config["seconds"]
        return command.run

    # A deployment that was interrupted just after the start of its release has left the application of its command.
    left = command.run.poll()
    outcome = left and outcome_of(command.run.id, left)
    return command.run if outcome and outcome.status == 0 else None
