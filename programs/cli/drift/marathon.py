"""Compares the applications, groups, and pods of a Marathon with their last deployment."""

from typing import Dict, Iterator, List, Tuple

from programs.api.aliases import Json
from programs.api.definitions.marathon_comparison import changes_by_id, definition_changes, group_dependencies, groups_of
from programs.api.definitions.secret_env import ComparingStep
from programs.api.frameworks.framework_client import FrameworkClient
from programs.api.frameworks.step import Step, read_input
from programs.cli.drift.comparing import MISSING, report_comparison
from programs.cli.drift.frameworks import changes_of

NOUNS = {"apps": "application", "pods": "pod", "groups": "group"}


def read_marathon(client, has_groups):
    # type: (FrameworkClient, bool) -> Dict[str, Dict[str, Json]]
    """Everything in Marathon, by kind and ID."""
    found = {
        "apps": client.get("/v2/apps")["apps"],
        # Marathon has pods since 1.4.
        "pods": client.get("/v2/pods", []),
        "groups": groups_of(client.get("/v2/groups?embed=group.groups")) if has_groups else [],
    }
    return {kind: {each["id"]: each for each in items} for kind, items in found.items()}


def group_changes(definition, groups):
    # type: (Json, Dict[str, Json]) -> List[str]
    """Its applications have their own definitions."""
    if definition["id"] not in groups:
        return [MISSING]
    current, wanted = group_dependencies(groups[definition["id"]]), group_dependencies(definition)
    return changes_by_id({name: current[name] for name in wanted if name in current}, wanted, lambda text: text, "the group ")


def unmanaged_in(running, config):
    # type: (Dict[str, Dict[str, Json]], Json) -> Iterator[Tuple[str, str]]
    """Marathon creates the groups around each application, so only those inside a deployed group count."""
    known = {(each["kind"], each["id"]) for each in config["definitions"] + config["unfinished"]}
    groups = [each["definition"] for each in config["definitions"] if each["kind"] == "groups"]
    known.update(("groups", inner["id"]) for group in groups for inner in groups_of(group))
    deployed = tuple(group["id"] + "/" for group in groups)
    unfinished = tuple(each["id"] + "/" for each in config["unfinished"] if each["kind"] == "groups")
    for kind, items in running.items():
        for name in items:
            if (kind, name) not in known and not name.startswith(unfinished) and (kind != "groups" or name.startswith(deployed)):
                yield NOUNS[kind], name


def main():
    # type: () -> None
    config = read_input()
    running = read_marathon(FrameworkClient(Step(config)), any(each["kind"] == "groups" for each in config["definitions"]))
    step = ComparingStep(config)

    def compare(deployed):
        # type: (Json) -> List[str]
        kind = deployed["kind"]
        if kind == "groups":
            return group_changes(deployed["definition"], running[kind])
        current = running[kind].get(deployed["id"])
        if current is None:
            return [MISSING]
        rules = config["rules"][NOUNS[kind]]
        return changes_of(
            step, deployed, "definition", rules, current, lambda each, hide: definition_changes(each, current, hide)
        )

    report_comparison(config["definitions"], compare, unmanaged_in(running, config))


if __name__ == "__main__":
    main()
