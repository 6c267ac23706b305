"""POST /api/v1: the calls that operators need."""
import threading
import time

from .. import log, resources, shapes, values
from ..errors import FlagError
from ..httpd import Answer, bad

LATE = {"UPDATE_QUOTA": (1, 9), "DRAIN_AGENT": (1, 9), "DEACTIVATE_AGENT": (1, 9), "REACTIVATE_AGENT": (1, 9), "MARK_AGENT_GONE": (1, 5),
        "GET_OPERATIONS": (1, 5), "GROW_VOLUME": (1, 6), "SHRINK_VOLUME": (1, 6)}


class V1:
    def __init__(self, routes, operator):
        self.routes, self.operator, self.master = routes, operator, routes.master

    @bad
    def call(self, request, principal):
        kind = request.headers.get("content-type", "").split(";")[0].strip()
        if not kind:
            raise Answer(400, "Content-Type is expected")
        if kind != "application/json":
            raise Answer(415, "only application/json here")
        if not self.master.registry.recovered:
            raise Answer(503, "the master is not recovered")
        body = request.json()
        name = body.get("type") if isinstance(body, dict) else None
        function = getattr(self, "do_" + str(name).lower(), None)
        here = tuple(int(p) for p in self.master.version.split(".")[:2])
        if function is None or here < LATE.get(name, (0,)):
            raise FlagError(f"unknown call '{name}'")
        argument = body.get(name.lower())
        if not name.startswith("GET_") or name == "GET_METRICS":
            if not isinstance(argument, dict) and name != "GET_METRICS":
                raise FlagError(f"'{name.lower()}' is expected")
        answer = function(argument, principal)
        if isinstance(answer, Answer):
            return answer
        return Answer(200, {"type": name, **({name.lower(): answer} if answer is not None else {})})

    def do_get_health(self, argument, principal):
        return {"healthy": True}

    def do_get_flags(self, argument, principal):
        self.routes.demand("view_flags", principal)
        return {"flags": [{"name": n, "value": v} for n, v in sorted(self.routes.flags.shown.items())]}

    def do_get_version(self, argument, principal):
        return {"version_info": {"version": self.master.version, "build_date": "", "build_time": 0.0, "build_user": "simulated"}}

    def do_get_metrics(self, argument, principal):
        if not isinstance(argument, dict):
            raise FlagError("'get_metrics' is expected")
        return {"metrics": [{"name": n, "value": float(v)} for n, v in sorted(self.routes.metrics().items())]}

    def do_get_logging_level(self, argument, principal):
        return {"level": log.verbosity}

    def do_set_logging_level(self, argument, principal):
        asked = shapes.convert({"level!": int, "duration!": {"nanoseconds!": int}}, argument, "set_logging_level")
        self.routes.demand("set_log_level", principal)
        self.routes.set_level(asked["level"], values.Duration(asked["duration"]["nanoseconds"]))
        return Answer(200)

    def do_get_state(self, argument, principal):
        return {"get_tasks": self.do_get_tasks(None, principal), "get_executors": {}, "get_frameworks": self.do_get_frameworks(None, principal),
                "get_agents": self.do_get_agents(None, principal)}

    def do_get_agents(self, argument, principal):
        agents = [{"agent_info": {"id": {"value": a["id"]}, "hostname": a["info"]["hostname"], "port": a["info"]["port"]}, "active": self.master.usable(a["id"]),
                   "deactivated": a["id"] in self.master.registry.data["deactivated"], "version": a["info"]["version"], "pid": a["info"]["pid"],
                   **self._drain_of(a)} for a in self.master.agents.values()]
        recovered = [{"id": {"value": i}, "hostname": v["hostname"], "port": v["port"]} for i, v in self.master.registry.data["slaves"].items() if i not in self.master.agents]
        return {"agents": agents, "recovered_agents": recovered}

    def _drain_of(self, agent):
        drain, start = self.master.registry.data["drains"].get(agent["id"]), agent["drain_start"]
        if drain is None:
            return {}
        return {"drain_info": drain, **({"estimated_drain_start_time": {"nanoseconds": int(start) * 10**9}} if start else {})}

    def do_get_frameworks(self, argument, principal):
        held = [t for t in self.master.tasks.values() if self.master.holds(t)]
        return {"frameworks": [{"framework_info": {"id": {"value": f["id"]}, **{k: f[k] for k in ("name", "user", "checkpoint")}}, "active": f["active"],
                                "allocated_resources": [resources.to_json(r) for t in held if t["framework"] == f["id"] for r in t["resources"]]}
                               for f in self.master.frameworks.values() if f["active"]]}

    def do_get_tasks(self, argument, principal):
        lists = {}
        for task in list(self.master.tasks.values()):
            ids = {"task_id": {"value": task["id"]}, "framework_id": {"value": task["framework"]}, "agent_id": {"value": task["agent"]}}
            shown = {**ids, "name": task["name"], "state": task["state"], "statuses": task["statuses"]}
            lists.setdefault("tasks" if self.master.holds(task) else "completed_tasks", []).append(shown)
        return lists

    def do_get_executors(self, argument, principal):
        return {}

    def do_get_operations(self, argument, principal):
        return {}

    def do_get_roles(self, argument, principal):
        found = [{"name": r["name"], "weight": r["weight"]} for r in self.routes.roles()["roles"] if r["name"] != "*"]
        return {"roles": found} if found else {}

    def do_get_weights(self, argument, principal):
        weights = self.operator.weight_list()
        return {"weight_infos": weights} if weights else None

    def do_get_master(self, argument, principal):
        return {"master_info": self.master.info, "start_time": self.master.started, "elected_time": self.master.elected}

    def do_get_maintenance_status(self, argument, principal):
        return {"status": self.operator.status_body()}

    def do_get_maintenance_schedule(self, argument, principal):
        return {"schedule": self.master.registry.data["schedule"]}

    def do_get_quota(self, argument, principal):
        return {"status": {"configs": self.operator.quota_configs()}}

    def do_update_weights(self, argument, principal):
        return self.operator.update_weights(argument.get("weight_infos", []), principal)

    def do_update_quota(self, argument, principal):
        return self.operator.update_quota(argument, principal)

    def do_update_maintenance_schedule(self, argument, principal):
        return self.operator.update_schedule(argument.get("schedule"), principal)

    def do_start_maintenance(self, argument, principal):
        return self.operator.switch(argument.get("machines"), principal, "DRAINING", "DOWN")

    def do_stop_maintenance(self, argument, principal):
        return self.operator.switch(argument.get("machines"), principal, "DOWN", None)

    def do_teardown(self, argument, principal):
        return self.operator.end(argument.get("framework_id", {}).get("value"), principal)

    def _agent(self, argument, status=400):
        agent_id = shapes.convert({"agent_id!": shapes.VALUE}, argument)["agent_id"]["value"]
        if not any(agent_id in self.master.registry.data[name] for name in ("slaves", "unreachable")):
            raise Answer(status, f"no agent '{agent_id}'")
        return agent_id

    def do_drain_agent(self, argument, principal):
        agent_id = self._agent(argument)
        # A google.protobuf.Duration. Mesos ignores other fields, so that all tasks are killed at once: refused here.
        grace = argument.get("max_grace_period", {})
        if not isinstance(grace, dict) or grace.keys() - {"seconds", "nanos"} or not all(isinstance(part, int) for part in grace.values()):
            raise Answer(400, f'max_grace_period must look like {{"seconds": 600}}, got {grace}')
        self.routes.demand("drain_agents", principal)
        data = self.master.registry.data
        if argument.get("mark_gone") and agent_id in data["gone"]:
            raise FlagError("the agent is gone")
        config = {"mark_gone": bool(argument.get("mark_gone"))}
        if "max_grace_period" in argument:
            # Kept and shown as a DurationInfo.
            config["max_grace_period"] = {"nanoseconds": grace.get("seconds", 0) * 10**9 + grace.get("nanos", 0)}
        data["drains"][agent_id] = {"state": "DRAINING", "config": config}
        data["deactivated"][agent_id] = True
        self.master.save()
        if agent_id in self.master.agents:
            self.master.agents[agent_id]["drain_start"] = time.time()
            # Mesos answers without waiting for the agent, which can be disconnected. An unreachable one stays DRAINING until it returns.
            threading.Thread(target=self.master.drain, args=(agent_id,), daemon=True).start()
            self.master.check_drain(agent_id)
        if argument.get("mark_gone"):
            return self._gone(agent_id)
        return Answer(200)

    def do_deactivate_agent(self, argument, principal):
        agent_id = self._agent(argument)
        self.routes.demand("deactivate_agents", principal)
        self.master.registry.data["deactivated"][agent_id] = True
        self.master.save()
        return Answer(200)

    def do_reactivate_agent(self, argument, principal):
        agent_id = self._agent(argument)
        self.routes.demand("reactivate_agents", principal)
        data = self.master.registry.data
        if agent_id not in data["deactivated"]:
            raise FlagError("the agent is active")
        if data["drains"].get(agent_id, {}).get("state") == "DRAINING":
            raise FlagError("the agent is still draining")
        self.master.end_drain(agent_id)
        self.master.save()
        if agent_id not in self.master.agents:
            # Mesos has reactivated it all the same.
            return Answer(409, "the agent is not registered")
        self.master.agents[agent_id]["drain_start"] = None
        return Answer(200)

    def do_mark_agent_gone(self, argument, principal):
        agent_id = self._agent(argument, 404)
        self.routes.demand("mark_agents_gone", principal)
        return self._gone(agent_id)

    def _gone(self, agent_id):
        data = self.master.registry.data
        data["gone"][agent_id] = True
        self.master.end_drain(agent_id)
        self.operator.shut(agent_id, "marked gone")
        for name in ("slaves", "unreachable"):
            data[name].pop(agent_id, None)
        self.master.save()
        return Answer(200)

    def do_reserve_resources(self, argument, principal, kind="reserve", field="resources"):
        return self.operator.apply(kind, argument.get("agent_id", {}).get("value"), argument.get(field, []), principal)

    def do_unreserve_resources(self, argument, principal):
        return self.do_reserve_resources(argument, principal, "unreserve")

    def do_create_volumes(self, argument, principal):
        return self.do_reserve_resources(argument, principal, "create", "volumes")

    def do_destroy_volumes(self, argument, principal):
        return self.do_reserve_resources(argument, principal, "destroy", "volumes")

    def do_list_files(self, argument, principal):
        raise Answer(404, "")
