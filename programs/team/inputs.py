"""Builds the input of the programs in `programs/api` from an accepted request, and adds what the platform decides."""

import copy

from programs.api.aliases import Json

COPIED_OPTIONS = ("id", "seconds", "maxSeconds", "path", "ifLeft", "rollback", "schedule")
REGION_VARIABLES = ("AWS_REGION", "AWS_DEFAULT_REGION")

DEFAULT_MEM = 128
# Mesos gives a container at least this much, but places it by its request. Small requests would overfill an agent.
LEAST_MEM = 32

# The kernel allows eight threads for each MiB of the machine, so containers with this limit leave some for the agent.
PROCESSES_PER_MIB = 4
MOST_PROCESSES = 2**20


def add_needs(share, asked, task, docker):
    # type: (Json, Json, Json, Json) -> None
    """Adds the role, the least memory, and Docker's options for logs and limits."""
    if "taskRole" in asked:
        own, added = task.get("env", {}), dict(share["taskRoles"][asked["taskRole"]])
        # SDKs disagree about the name, so both variables get the team's region.
        regions = [own[name] for name in REGION_VARIABLES if name in own]
        if regions:
            added.update((name, own.get(name, regions[0])) for name in REGION_VARIABLES)
        task["env"] = dict(own, **added)

    for amounts in (task, task.get("resourceLimits", {})):
        if "mem" in amounts:
            amounts["mem"] = max(amounts["mem"], LEAST_MEM)
    processes = min(PROCESSES_PER_MIB * task.get("mem", DEFAULT_MEM), MOST_PROCESSES)
    docker["parameters"] = share["dockerParameters"] + [{"key": "pids-limit", "value": "%d" % processes}]


def complete_application(share, asked):
    # type: (Json, Json) -> Json
    definition = copy.deepcopy(asked["definition"])
    add_needs(share, asked, definition, definition["container"]["docker"])

    constraints, instances = definition.setdefault("constraints", []), definition.get("instances", 1)
    # The agents that the team selects can all be in one zone.
    selects_agents = any(each[1] not in ("UNIQUE", "MAX_PER", "GROUP_BY") for each in constraints)
    if asked.get("spreads") and share["spreads"] and instances > 1 and not selects_agents:
        constraints.append(["zone", "MAX_PER", str((instances + 1) // 2)])
    constraints.extend(share["constraints"])
    return definition


def complete_job(share, asked):
    # type: (Json, Json) -> Json
    job = copy.deepcopy(asked["job"])
    add_needs(share, asked, job["run"], job["run"]["docker"])
    constraints = job["run"].setdefault("placement", {}).setdefault("constraints", [])
    constraints.extend(dict(zip(("attribute", "operator", "value"), each)) for each in share["constraints"])
    return job


def program_input(share, asked):
    # type: (Json, Json) -> Json
    is_job = asked["action"].endswith("-job")
    framework = share["metronome" if is_job else "marathon"]
    built = {name: asked[name] for name in COPIED_OPTIONS if name in asked}
    built.update(framework["client"], comparison=framework["comparison"])
    if is_job:
        built.update(stopCurrentJobRuns=asked.get("stopCurrentJobRuns", False))
    else:
        built.update(kind="apps", force=False, merges=False, isOfTeam=True)

    if "job" in asked:
        built.update(job=complete_job(share, asked))
    if "definition" in asked:
        built.update(
            definition=complete_application(share, asked),
            decided={asked["id"]: framework["decided"]},
            addresses={asked["id"]: asked.get("addresses", [])},
            autoscaled=[asked["id"]] if asked.get("autoscaled") else [],
            mayRefuseMarathon=share.get("mayRefuseMarathon", False),
        )
    return built
