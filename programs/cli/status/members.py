"""The state of a local service, and of the members of its quorum."""

from typing import Any, List, Optional

from programs.update.check_errors import CheckError, describe_error
from programs.update.mesos_health import AgentService, MasterService
from programs.update.service import Service
from programs.update.zookeeper_health import ZooKeeperService


def members_of(service):
    # type: (Service) -> List[str]
    if isinstance(service, ZooKeeperService):
        return [service.check["host"]] + service.others
    if isinstance(service, MasterService):
        return [service.check["url"]] + service.others
    return []


def member_state(service, member):
    # type: (Any, str) -> str
    """One of leader, follower, waiting (it runs, but does not vote), and down."""
    if not service.runs(member):
        return "down"
    try:
        if isinstance(service, ZooKeeperService):
            return service.mode(member).replace("standalone", "leader")
        service.recovered(member)
        return "leader" if service.is_elected(member) else "follower"
    except CheckError:
        return "waiting"


def problem_of(service):
    # type: (Service) -> Optional[str]
    try:
        # The masters report agents.
        if isinstance(service, AgentService):
            service.active()
        else:
            service.healthy()
    except Exception as error:
        return describe_error(error)
    return None
