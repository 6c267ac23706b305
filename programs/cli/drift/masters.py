"""Compares the weights, quotas, and reservations of a cluster with their last deployment."""

from typing import Any, Callable, Dict, Iterator, List, NoReturn, Optional, Tuple

from programs.api.aliases import Json
from programs.api.definitions.comparison import NotCompared
from programs.api.frameworks.step import read_input
from programs.api.masters.mesos_client import ApiError, MesosClient, RetryableError
from programs.api.masters.setting_change import SettingChange
from programs.api.quota import plan_quota
from programs.api.reservation import Reservation, UnregisteredAgent, reserved_by
from programs.api.role_weight import plan_weight
from programs.cli.drift.comparing import report_comparison

PLANS = {
    "weight": plan_weight,
    "quota": plan_quota,
    "reservation": lambda mesos, params: Reservation(mesos, params).plan(),
}  # type: Dict[str, Callable[..., List[SettingChange]]]


class ReadingClient(MesosClient):
    """Asks each question once, because the list of agents can be large. An error affects only one setting."""

    def __init__(self, params):
        # type: (Json) -> None
        MesosClient.__init__(self, params)
        self.answers = {}  # type: Dict[str, Any]

    def fail(self, text):
        # type: (str) -> NoReturn
        raise NotCompared(text)

    def call_leader(self, method, path, body=None, form=None):
        # type: (str, str, Any, Any) -> Any
        question = repr((method, path, body))
        if question not in self.answers:
            try:
                self.answers[question] = MesosClient.call_leader(self, method, path, body, form)
            except ApiError as error:
                raise NotCompared(error.describe())
            except RetryableError as error:
                raise NotCompared(error.args[0])
        return self.answers[question]


def reservations_of(agent):
    # type: (Json) -> Iterator[Tuple[str, Optional[str]]]
    """The role of each dynamic reservation, and the stack that made it. Marathon manages those of its resident tasks."""
    for resources in agent.get("reserved_resources_full", {}).values():
        for owner in filter(None, map(reserved_by, resources)):
            labels = {each["key"]: each.get("value") for each in owner["reservation"].get("labels", {}).get("labels", [])}
            if "marathon_framework_id" not in labels:
                yield owner["role"], labels.get("mesos-constructs")


def unmanaged_settings(mesos, known):
    # type: (MesosClient, List[Json]) -> Iterator[Tuple[str, str]]
    keys = {(each["kind"], each["role"], each.get("agent"), each.get("label")) for each in known}
    weights = [info["role"] for info in mesos.call_leader("GET", "/weights") if info["weight"] != 1]
    status = mesos.call_leader("POST", "/api/v1", {"type": "GET_QUOTA"}).get("get_quota", {}).get("status", {})
    quotas = [each["role"] for each in status.get("configs", []) + status.get("infos", [])]
    for kind, roles in (("weight", weights), ("quota", quotas)):
        for role in roles:
            if (kind, role, None, None) not in keys:
                yield kind, "of role " + role
    for agent in mesos.call_leader("GET", "/slaves")["slaves"]:
        for role, label in reservations_of(agent):
            if ("reservation", role, agent["hostname"].lower(), label) not in keys:
                yield "reservation", "for role %s at %s" % (role, agent["hostname"])


def main():
    # type: () -> None
    config = read_input()
    mesos = ReadingClient(dict(config, acls=["viewRoles", "toGetQuotas"]))

    def compare(setting):
        # type: (Json) -> List[str]
        try:
            return [change.difference for change in PLANS[setting["kind"]](mesos, setting)]
        except UnregisteredAgent as error:
            raise NotCompared(error.problem)
        except RetryableError as error:
            raise NotCompared(error.args[0])

    def effect_of(setting):
        # type: (Json) -> Optional[str]
        return "shrinks-volume" if any(change.shrinks_volume for change in PLANS[setting["kind"]](mesos, setting)) else None

    try:
        unmanaged, unlisted = list(unmanaged_settings(mesos, config["definitions"] + config["unfinished"])), None
    except NotCompared as error:
        unmanaged, unlisted = [], error.args[0]
    report_comparison(config["definitions"], compare, unmanaged, unlisted, effect_of)


if __name__ == "__main__":
    main()
