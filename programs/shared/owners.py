"""Decides whose application or job something is."""

from typing import Any, Dict, Optional, Sequence


def team_of(name, teams):
    # type: (str, Sequence[str]) -> Optional[str]
    """None for an ID of the platform. As `teamOf()` in lib/contracts/manifests/teams.ts."""
    return next((team for team in teams if name.startswith(("/%s/" % team, team + "."))), None)


def is_one_off(app):
    # type: (Dict[str, Any]) -> bool
    """Whether this is the temporary application of the command `run`, or of a `releaseCommand`."""
    return "mesos-constructs.run" in (app.get("labels") or {})
