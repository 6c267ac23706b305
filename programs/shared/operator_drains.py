"""Tells the drains of operators from those that an update or a command reverts by itself. An agent is an entry of /slaves."""

import os
from typing import Any, Dict

# The masters store nothing else of a drain, so the nanoseconds of its grace period mark it as temporary.
TEMPORARY_MARK = 704371

WORK_DIR_FLAG = "/etc/mesos-master/work_dir"
RECORD_NAME = "drained-agents.json"


def is_held(agent):
    # type: (Dict[str, Any]) -> bool
    """Whether an operator has drained or deactivated the agent, with the command `drain` or through the API."""
    if "drain_info" not in agent:
        return agent.get("deactivated") is True
    grace = agent["drain_info"].get("config", {}).get("max_grace_period", {})
    return int(grace.get("nanoseconds", 0)) % 10**9 != TEMPORARY_MARK


def held_record_path():
    # type: () -> str
    """The record of `api/draining/held_agents.py`. In the master's work directory, it persists when the instance is replaced."""
    if not os.path.exists(WORK_DIR_FLAG):
        return "/var/lib/mesos-constructs/" + RECORD_NAME
    with open(WORK_DIR_FLAG) as flag:
        return os.path.join(flag.read().strip(), RECORD_NAME)
