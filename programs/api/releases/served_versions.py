"""Knows the definitions that have served, so that a return to one of them needs no watch.

Marathon also remembers the versions that have failed. So a release notes the version that it replaces, if all of its instances have
been healthy for a minute. The note is only the version's time, because a digest of the definition would help to guess its secrets.
"""

from typing import List, Optional

from programs.api.aliases import Json
from programs.api.definitions.marathon_comparison import autoscaled_counts, definition_changes
from programs.api.frameworks.framework_client import Unavailable
from programs.api.frameworks.marathon_client import VERSION, MarathonResource
from programs.api.releases.deployment_status import definition_in, statuses
from programs.api.releases.working_version import is_proven
from programs.shared.marathon_health import WATCH_SECONDS, settled_tasks

# A release reads each of them.
KEPT_VERSIONS = 5


def pulls_at_each_start(part):
    # type: (Json) -> bool
    """Such an application, group, or pod can get different code by now, from the same tag or the same address."""
    docker = (part.get("container") or {}).get("docker") or {}
    inner = [each for name in ("apps", "groups", "containers") for each in part.get(name) or []]
    pulls_image = docker.get("forcePullImage") or (part.get("image") or {}).get("forcePull")
    return bool(pulls_image or part.get("fetch") or part.get("artifacts")) or any(map(pulls_at_each_start, inner))


class ServedVersions(object):
    """The step's right stores the notes with its next write."""

    def __init__(self, resource):
        # type: (MarathonResource) -> None
        self.resource, self.step = resource, resource.step
        # Whether the step's own definition has served.
        self.includes_own = False

    def note(self, current):
        # type: (Optional[Json]) -> None
        """`current` is the result of `resource.read()` before a change."""
        config, before = self.step.config, definition_in(self.resource, current)
        if before is None:
            return

        has_worked = self._has_served(current) and self._is_evidence(before)
        if not definition_changes(config, before, self.step.hide):
            self.includes_own = self.includes_own or has_worked
            return

        newest = [before["version"]] if has_worked and "version" in before else []
        earlier = [version for version in self.step.right.served[:KEPT_VERSIONS] if version not in newest]
        self.step.right.served = (newest + self._without_own(earlier))[:KEPT_VERSIONS]

    def _has_served(self, current):
        # type: (Optional[Json]) -> bool
        apps = statuses(self.resource, current)
        if self.resource.kind == "pods":
            # After a canceled deployment, the old instances of a pod would pass for current ones.
            apps = [dict(app, equalVersions=[]) for app in apps]
        return all(is_proven(app, WATCH_SECONDS) and len(settled_tasks(app, WATCH_SECONDS)) >= app["instances"] for app in apps)

    def _is_evidence(self, definition):
        # type: (Json) -> bool
        """An autoscaled application without instances has shown nothing."""
        return all(autoscaled_counts(self.step.config, definition).values()) and not pulls_at_each_start(definition)

    def _without_own(self, versions):
        # type: (List[str]) -> List[str]
        """A return uses up its note, so the next attempt gets a watch if this one fails."""
        others = []
        for version in versions:
            stored = self._read(version)
            if stored is not None and definition_changes(self.step.config, stored, self.step.hide):
                others.append(version)
            elif stored is not None and self._is_evidence(stored):
                self.includes_own = True
        return others

    def _read(self, version):
        # type: (str) -> Optional[Json]
        """Does not wait for an answer, because a watch is safe too."""
        if not VERSION.match(version):
            return None
        try:
            status, stored = self.resource.call_once("GET", self.resource.path_of_version(version))
        except Unavailable:
            return None
        return stored if status == 200 else None
