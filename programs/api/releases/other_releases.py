"""Tells a release from what somebody else deploys meanwhile. A canceled apply keeps running, so that can be its rollback."""

import copy
from typing import List, Optional

from programs.api.aliases import Json
from programs.api.definitions.marathon_comparison import definition_changes, groups_of, parts_of
from programs.api.frameworks.step import Step
from programs.shared.marathon_health import version_digits
from programs.shared.owners import is_one_off


class OtherReleases(object):
    def __init__(self, step, version, first):
        # type: (Step, Optional[str], Optional[Json]) -> None
        """`version` is from Marathon's response to the release, and `first` is the first definition that was read after it."""
        self.step = step
        # A group's own version also changes with other groups, so only its applications count.
        parts = [part for part in parts_of(step.config, first).values() if not is_one_off(part)] if first else []
        is_own = first and all(version_digits(part.get("version")) <= version_digits(version) for part in parts)
        # Marathon's plugins and options can make a definition differ from the start.
        self.own = self._differences(step.config, first) if is_own else []

    def changes(self, current):
        # type: (Optional[Json]) -> List[str]
        return [line for line in self._differences(self.step.config, current) if line not in self.own]

    def have_only_scaled(self, current):
        # type: (Optional[Json]) -> bool
        config = self.step.config
        with_any_counts = dict(config, autoscaled=list(parts_of(config, config["definition"])))
        return all(line in self.own for line in self._differences(with_any_counts, current))

    def _differences(self, config, current):
        # type: (Json, Optional[Json]) -> List[str]
        current = copy.deepcopy(current)
        # `run` adds an application to the group of its role.
        for group in groups_of(current) if current and config["kind"] == "groups" else []:
            group["apps"] = [app for app in group.get("apps") or [] if not is_one_off(app)]
        return definition_changes(config, current, self.step.hide)
