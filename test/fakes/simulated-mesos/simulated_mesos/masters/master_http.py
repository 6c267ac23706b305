"""The master's endpoints: redirects of a standby, state, and the doors to operator calls and agents."""
import time

from .. import resources
from ..httpd import Answer
from ..routes import Routes
from . import frameworks, operator_calls, operator_v1, scheduler_api
from .master import ACTIVE

LOCAL = ("/health", "/version", "/redirect", "/flags", "/metrics/snapshot", "/logging/toggle", "/files/debug", "/registrar(1)/registry", "/", "/help",
         "/system/stats.json")


class MasterRoutes(Routes):
    def __init__(self, master, flags, version):
        super().__init__("master", flags, master.auth, version, ("/master",))
        self.master = master
        self.operator = operator_calls.Operator(master, self.demand)
        self.v1 = operator_v1.V1(self, self.operator)
        self.schedulers = scheduler_api.SchedulerApi(self.operator)
        op, get = self.operator, lambda body: {"GET": lambda r, p: Answer(200, body())}
        self.table.update({
            "/redirect": (None, {"GET": lambda r, p: self._to_leader("")}),
            "/state": ("readonly", get(self.state)), "/state-summary": ("readonly", get(self.summary)),
            "/slaves": ("readonly", {"GET": lambda r, p: Answer(200, self.slaves(r.query.get("slave_id")))}), "/frameworks": ("readonly", get(self.frameworks)), "/tasks": ("readonly", get(self.tasks)),
            "/roles": ("readonly", get(self.roles)), "/registrar(1)/registry": ("readonly", get(lambda: master.registry.data)),
            "/weights": ("readwrite", {"GET": op.weights, "PUT": op.put_weights}),
            "/quota": ("readwrite", {"GET": op.quota, "POST": op.post_quota, "DELETE": op.bad_path}), "/quota/*": ("readwrite", {"DELETE": op.delete_quota}),
            "/maintenance/schedule": ("readwrite", {"GET": op.schedule, "POST": op.post_schedule}), "/maintenance/status": ("readonly", {"GET": op.status}),
            "/machine/down": ("readwrite", {"POST": op.machine_down}), "/machine/up": ("readwrite", {"POST": op.machine_up}),
            "/reserve": ("readwrite", {"POST": op.reserve}), "/unreserve": ("readwrite", {"POST": op.unreserve}),
            "/create-volumes": ("readwrite", {"POST": op.create_volumes}), "/destroy-volumes": ("readwrite", {"POST": op.destroy_volumes}),
            "/teardown": ("readwrite", {"POST": op.teardown}), "/api/v1": ("readwrite", {"POST": self.v1.call}),
            "/api/v1/scheduler": (None, {"POST": lambda r, p: self.schedulers.call(r)}),
            "/files/browse": ("readonly", {"GET": lambda r, p: Answer(404)})})

    def before(self, request, path):
        if path in LOCAL or self.master.leading:
            return
        query = "?" + request.query_text if request.query_text else ""
        raise self._to_leader("/master" + path + query)

    def _to_leader(self, path):
        leader = self.master.leader
        if leader is None:
            return Answer(503, "No leader elected")
        return Answer(307, "", {"Location": f"//{leader['hostname']}:{leader['port']}{path}"})

    def internal(self, request):
        master, path = self.master, request.path
        if path == "/simulated/log":
            if request.method == "GET":
                return Answer(200, master.registry.read())
            return Answer(200 if master.registry.accept(request.json()) else 409, {})
        if not master.leading or not master.registry.recovered:
            return Answer(503, {"error": "not leading or not recovered"})
        if path == "/simulated/challenge":
            return Answer(200, {"nonce": master.auth.challenge()})
        if path == "/simulated/agents":
            status, body = master.register(request.json(), request.peer)
            return Answer(status, body)
        if path == "/simulated/unregister":
            master.unregister(request.json()["id"])
            return Answer(200, {})
        if path == "/simulated/status":
            body = request.json()
            master.update(body.pop("id"), **body)
            return Answer(200, {})
        return frameworks.handle(self.operator, request)

    def metrics(self):
        master = self.master
        agents = list(master.agents.values())
        states = [t["state"] for t in master.tasks.values()]
        active = sum(a["connected"] and a["id"] not in master.registry.data["deactivated"] for a in agents)
        found = {"master/elected": master.leading, "master/uptime_secs": time.time() - master.started, "master/slaves_active": active,
                 "master/slaves_inactive": len(agents) - active, "master/slaves_connected": sum(a["connected"] for a in agents),
                 "master/slaves_disconnected": sum(not a["connected"] for a in agents), "master/slaves_unreachable": len(master.registry.data["unreachable"]),
                 "master/frameworks_active": sum(f["active"] for f in master.frameworks.values()), "registrar/log/recovered": master.registry.position > 0,
                 "registrar/log/ensemble_size": len(master.masters.replicas()) if master.masters else 1, "registrar/queued_operations": 0,
                 "master/messages_reconcile_tasks": self.schedulers.reconciliations, "system/cpus_total": resources.os.cpu_count() or 1}
        for state in ("running", "staging", "finished", "failed", "killed", "lost", "error", "unreachable"):
            found["master/tasks_" + state] = states.count("TASK_" + state.upper())
        for name in ("cpus", "mem", "disk"):
            total = sum(i["value"] for a in agents for i in a["info"]["resources"] if i["name"] == name)
            used = sum(i["value"] for t in master.tasks.values() if t["state"] in ACTIVE for i in t["resources"] if i["name"] == name)
            found.update({f"master/{name}_total": total, f"master/{name}_used": used, f"master/{name}_percent": used / total if total else 0})
        return found

    def agent(self, agent):
        info, data = agent["info"], self.master.registry.data
        held = info["resources"]
        shown = {"id": agent["id"], "hostname": info["hostname"], "port": info["port"], "pid": info["pid"], "version": info["version"],
                 "attributes": {k: resources.show(kind, v) for k, kind, v in info["attributes"]}, "registered_time": agent["registered"],
                 "resources": resources.summary(held), "used_resources": resources.summary(self.master.used(agent["id"])), "offered_resources": resources.summary([]),
                 "reserved_resources_full": resources.full(held), "reserved_resources": resources.by_role(held), "unreserved_resources": resources.summary([i for i in held if i["role"] == "*"]),
                 "active": agent["connected"] and agent["id"] not in data["deactivated"], "deactivated": agent["id"] in data["deactivated"],
                 "capabilities": info["capabilities"]}
        if agent["id"] in data["drains"]:
            shown["drain_info"] = data["drains"][agent["id"]]
            if agent["drain_start"]:
                shown["estimated_drain_start_time_seconds"] = agent["drain_start"]
        if info.get("domain"):
            shown["domain"] = info["domain"]
        return shown

    def slaves(self, only=None):
        return {"slaves": [self.agent(a) for a in self.master.agents.values() if only in (None, a["id"])],
                "recovered_slaves": [a for a in self._recovered() if only in (None, a["id"])]}

    def _recovered(self):
        return [{"id": i, **{k: v[k] for k in ("hostname", "port", "pid")}} for i, v in self.master.registry.data["slaves"].items() if i not in self.master.agents]

    def task(self, task):
        return {"id": task["id"], "name": task["name"], "framework_id": task["framework"], "executor_id": "", "slave_id": task["agent"], "state": task["state"],
                "resources": resources.summary(task["resources"]), "role": task.get("role", "*"), "statuses": task["statuses"],
                **({"health_check": task["health_check"]} if "health_check" in task else {})}

    def framework(self, framework):
        tasks = [t for t in self.master.tasks.values() if t["framework"] == framework["id"]]
        return {"id": framework["id"], "name": framework["name"], "active": framework["active"], "connected": framework["active"], "user": framework["user"],
                "role": framework["role"], "roles": [framework["role"]], "principal": framework["principal"], "registered_time": framework["registered"],
                "checkpoint": framework["checkpoint"], "hostname": framework.get("hostname", ""), "webui_url": framework.get("webui_url", ""),
                "tasks": [self.task(t) for t in tasks if self.master.holds(t)],
                "slave_ids": sorted({t["agent"] for t in tasks if self.master.holds(t)}), "completed_tasks": [self.task(t) for t in tasks if not self.master.holds(t)]}

    def frameworks(self):
        every = list(self.master.frameworks.values())
        return {"frameworks": [self.framework(f) for f in every if not f["removed"]], "completed_frameworks": [self.framework(f) for f in every if f["removed"]],
                "unregistered_frameworks": []}

    def tasks(self):
        return {"tasks": [self.task(t) for t in self.master.tasks.values()]}

    def roles(self):
        data = self.master.registry.data
        names = sorted(set(data["weights"]) | set(data["quotas"]) | {f["role"] for f in self.master.frameworks.values() if f["active"]} | {"*"})
        return {"roles": [{"name": n, "weight": data["weights"].get(n, 1.0), "resources": resources.summary([]),
                           "frameworks": [f["id"] for f in self.master.frameworks.values() if f["active"] and f["role"] == n]} for n in names]}

    def summary(self):
        return {"hostname": self.master.name, **({"cluster": self.flags.cluster} if self.flags.cluster else {}), "slaves": self.slaves()["slaves"],
                "frameworks": self.frameworks()["frameworks"]}

    def state(self):
        master, info = self.master, self.master.info
        leader = master.leader or {}
        shown = {"version": self.version, "build_date": "", "build_time": 0, "build_user": "simulated", "start_time": master.started, "elected_time": master.elected,
                 "id": master.id, "pid": info["pid"], "hostname": master.name, "capabilities": master.capabilities(),
                 "activated_slaves": self.metrics()["master/slaves_active"], "deactivated_slaves": self.metrics()["master/slaves_inactive"],
                 "unreachable_slaves": len(master.registry.data["unreachable"]), "leader": leader.get("pid"),
                 "leader_info": {k: leader.get(k) for k in ("id", "pid", "port", "hostname")}, "flags": self.flags.shown, **self.slaves(), **self.frameworks(), "orphan_tasks": []}
        for name in ("cluster", "log_dir", "external_log_file"):
            if self.flags.values.get(name):
                shown[name] = self.flags.values[name]
        if self.flags.domain:
            shown["domain"] = self.flags.domain
        return shown
