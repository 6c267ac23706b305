"""Changes jobs, and then makes Metronome start the right dependent jobs again.

In Metronome 0.6.70, JobSpecDependencyActor takes the update of any job or schedule for an update of its own job. It also outlives
a deleted job. Only a new leader repairs all actors: a further update would mislead the other actors, and a deletion erases the
job's history.
"""

import contextlib
from typing import Any, Iterator, Optional, Tuple

from programs.api.frameworks.framework_client import FrameworkClient
from programs.api.frameworks.metronome_election import ElectionClosed, MetronomeElection
from programs.api.frameworks.step import PAUSE, Step, log
from programs.shared.reminders import pause

RESTART_METRONOME = "run npx --no-install mesos-constructs restart metronome"


class JobWriter(FrameworkClient):
    """The client of a step for one job. A znode notes its updates until the restart, so the next apply finishes an interrupted step."""

    def __init__(self, step):
        # type: (Step) -> None
        FrameworkClient.__init__(self, step)
        self.election = None  # type: Optional[MetronomeElection]
        self.closed_because = ""
        self.note = ""
        self.has_updated = False
        # Whether a deleted job can have left its actor behind.
        self.has_orphan = False
        # The znode of the last leader that can have got an update.
        self.misled_leader = None  # type: Optional[str]

    def call(self, method, path, body=None):
        # type: (str, str, Any) -> Tuple[int, Any]
        is_schedule = path.count("/") > 3
        if method == "GET" or not (method == "PUT" or is_schedule):
            return FrameworkClient.call(self, method, path, body)
        self._write_note()
        status = 0
        try:
            status, response = FrameworkClient.call(self, method, path, body)
            return status, response
        finally:
            # An update can succeed although its response is lost. Only a refusal is certain.
            if not 400 <= status < 500:
                self._record_update()

    def resume(self):
        # type: () -> None
        if self._has_other_dependents():
            with self._if_open():
                if self._open_election().call(lambda session: session.get(self.note)):
                    self._record_update()

    def repair(self):
        # type: () -> None
        """Restarts the leader if it could start a wrong job."""
        if self.has_orphan or (self.has_updated and self._has_other_dependents()):
            with self._if_open():
                self._restart_leader(None if self.has_orphan else self.misled_leader)
            if self.election is None:
                self.step.log_once(
                    "warning: Metronome can now start a wrong job instead of a dependent one, and the deployment cannot restart it, "
                    "because %s; %s" % (self.closed_because, RESTART_METRONOME)
                )
        if self.election:
            with self._if_open():
                self.election.delete(self.note)
        self.has_updated = self.has_orphan = False

    def _has_other_dependents(self):
        # type: () -> bool
        return any(job.get("dependencies") and job["id"] != self.step.config["id"] for job in self.get("/v1/jobs"))

    @contextlib.contextmanager
    def _if_open(self):
        # type: () -> Iterator[None]
        """A Metronome that the library has not set up can hide its election, but must still get its jobs."""
        try:
            yield
        except ElectionClosed as reason:
            self.election, self.closed_because = None, str(reason)

    def _open_election(self):
        # type: () -> MetronomeElection
        self.election = self.election or MetronomeElection(self)
        self.note = "%s/mesos-constructs-updated-%s" % (self.election.path, self.step.config["id"])
        return self.election

    def _write_note(self):
        # type: () -> None
        if self.election:
            with self._if_open():
                self.election.call(lambda session: session.create(self.note, b""))

    def _record_update(self):
        # type: () -> None
        self.has_updated, self.misled_leader = True, None
        if self.election:
            with self._if_open():
                self.misled_leader = self.election.leader()

    def _restart_leader(self, leader):
        # type: (Optional[str]) -> None
        election = self._open_election()
        leader = leader or election.leader()
        if leader is None:
            raise ElectionClosed("ZooKeeper has no leader below " + election.path)
        log("restarting Metronome's leader, so that it starts the right dependent jobs; active runs continue")
        # Terraform runs several steps at once. Those that update their jobs meanwhile share this restart.
        pause(2 * PAUSE, "other jobs can still change", log)
        election.delete(leader)
        # The old leader needs a moment to notice.
        pause(PAUSE, "Metronome has no new leader", log)
        while election.leader() is None:
            self.step.wait_or_fail("Metronome has no new leader")
        self.get("/v1/jobs")
        log("Metronome has a new leader")


@contextlib.contextmanager
def writing_jobs(step):
    # type: (Step) -> Iterator[JobWriter]
    """Also repairs Metronome if the step fails, because its earlier requests can have succeeded."""
    writer = JobWriter(step)
    writer.resume()
    try:
        yield writer
    finally:
        writer.repair()
