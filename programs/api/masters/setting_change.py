"""A planned change of a weight, a quota, or a reservation. A deployment makes it, and `drift` only reports it."""

from typing import Any, Callable, List, Optional

from programs.api.aliases import Change


class SettingChange(object):
    def __init__(self, difference, request, action=None, shrinks_volume=False):
        # type: (str, Callable[[], Any], Optional[str], bool) -> None
        """`difference` has the running value before the wanted one. If a deployment prints something else, that is the `action`."""
        self.difference = difference
        self.request = request
        self.action = action or difference
        self.shrinks_volume = shrinks_volume


def changes_to(what, planned):
    # type: (str, List[SettingChange]) -> List[Change]
    return [("%s: %s" % (what, each.action), each.request) for each in planned]
