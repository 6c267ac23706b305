"""Decides whether a restart of a local service can cost its cluster the quorum."""

from typing import Callable, List

from programs.update.checks.check_errors import AccessDenied, CheckError, NoAnswer, NotServing
from programs.update.checks.probes import Check
from programs.update.checks.service import Service  # noqa: F401

# A member that fails fewer checks in a row can be in an election.
FAILURES_OF_BROKEN_MEMBER = 3


class RestartCheck(object):
    """A member that does not serve has nothing to lose, but that needs proof. Without it, the member can still vote."""

    def __init__(self, service, recorded_checks):
        # type: (Service, Callable[[], List[Check]]) -> None
        self.service = service
        self.recorded_checks = recorded_checks
        self.failures = 0
        self.proofs = 0

    def attempt(self):
        # type: () -> None
        if self.service.unit()["ActiveState"] != "active":
            return
        try:
            self.service.serves()
        except AccessDenied:
            raise
        except CheckError as error:
            self.failures += 1
            self.proofs = self.proofs + 1 if isinstance(error, NotServing) else 0
            if self.failures < FAILURES_OF_BROKEN_MEMBER:
                raise
            if self.proofs < FAILURES_OF_BROKEN_MEMBER and not self.is_expendable(error):
                advice = "; it can still vote, and the others have no quorum without it. Repair them, or stop it if it hangs"
                raise CheckError(str(error) + ("" if self.proofs else advice))
            return
        self.failures = self.proofs = 0
        self.service.check_can_restart()
        for before in self.recorded_checks():
            self.service.check_previous_quorum(before)

    def is_expendable(self, error):
        # type: (CheckError) -> bool
        """Whether the others have a quorum without this member, or would have none with it."""
        service = self.service
        states = {other: service.state_of(other) for other in service.others}
        voters = [other for other in states if states[other] in ("leader", "follower")]
        unknown = [other for other in states if states[other] == "unknown"]
        if 1 + len(voters) + len(unknown) < service.check["quorum"]:
            return True
        if not isinstance(error, (NoAnswer, NotServing)):
            # The check itself fails, for example on expired certificates. It fails for the others too, and the update can be the repair.
            voters += [other for other in unknown if service.port_state_of(other) == "open"]
        return len(voters) >= service.minimum
