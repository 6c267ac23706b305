"""The state of a local service, and of the members of its quorum."""

from typing import List, Optional

from programs.update.checks.check_errors import describe_error
from programs.update.checks.mesos_health import AgentService, MasterService
from programs.update.checks.service import Service
from programs.update.checks.zookeeper_health import ZooKeeperService


def members_of(service):
    # type: (Service) -> List[str]
    if isinstance(service, ZooKeeperService):
        return [service.check["host"]] + service.others
    if isinstance(service, MasterService):
        return [service.check["url"]] + service.others
    return []


def member_state(service, member):
    # type: (Service, str) -> str
    return service.state_of(member)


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
