"""Operator endpoints and their validation: weights, quota, maintenance, reservations, volumes, frameworks."""
import json
import threading

from .. import resources, shapes
from ..errors import FlagError
from ..httpd import Answer, bad
from .master import ACTIVE


class Operator:
    def __init__(self, master, demand):
        self.master, self.demand = master, demand

    @property
    def data(self):
        return self.master.registry.data

    # Weights.
    def weights(self, request, principal):
        return Answer(200, self.weight_list())

    def weight_list(self):
        return [{"role": r, "weight": w} for r, w in self.data["weights"].items()]

    @bad
    def put_weights(self, request, principal):
        body = request.json()
        if not isinstance(body, list):
            raise FlagError("a list of role and weight is expected")
        return self.update_weights(body, principal)

    @bad
    def update_weights(self, items, principal):
        found = shapes.convert([shapes.WEIGHT], items, "weights")
        for item in found:
            resources.check_role(item.get("role", ""))
            if item["weight"] <= 0:
                raise FlagError("a weight must be positive")
        for item in found:
            self.demand("update_weights", principal, item["role"])
        before = dict(self.data["weights"])
        self.data["weights"].update({i["role"]: i["weight"] for i in found})
        if not self.master.try_to_save():
            self.data["weights"] = before
            return Answer(500, "Failed to update registry")
        return Answer(200)

    # Quota.
    def quota(self, request, principal):
        infos = [{"role": r, "guarantee": [{"name": n, "type": "SCALAR", "scalar": {"value": v}} for n, v in q["guarantees"].items()]}
                 for r, q in self.data["quotas"].items() if q["guarantees"]]
        return Answer(200, {"infos": infos} if infos else {})

    @bad
    def post_quota(self, request, principal):
        body = request.json()
        if not isinstance(body, dict) or not isinstance(body.get("role"), str) or not body.get("guarantee"):
            raise FlagError("role and guarantee are expected")
        role, wanted = body["role"], shapes.convert([shapes.RESOURCE], body["guarantee"], "guarantee")
        self._quota_role(role)
        names = [item["name"] for item in wanted]
        if any(i["type"] != "SCALAR" or "role" in i or "reservations" in i or "disk" in i for i in wanted) or len(set(names)) != len(names):
            raise FlagError("guarantees are scalars without role, each once")
        if role in self.data["quotas"] and self.data["quotas"][role]["guarantees"]:
            raise FlagError(f"'{role}' has a quota already")
        self.demand("update_quotas", principal, role)
        values = {i["name"]: i["scalar"]["value"] for i in wanted}
        if not body.get("force"):
            self._capacity(role, values)
        self.data["quotas"][role] = {"guarantees": values, "limits": dict(values)}
        self.master.save()
        return Answer(200)

    def _capacity(self, role, values):
        total = {}
        for agent in self.master.agents.values():
            for item in agent["info"]["resources"]:
                if item["kind"] == "scalar":
                    total[item["name"]] = total.get(item["name"], 0) + item["value"]
        for quota in {**self.data["quotas"], role: {"guarantees": values}}.values():
            for name, value in quota["guarantees"].items():
                total[name] = total.get(name, 0) - value
        if any(value < 0 for value in total.values()):
            raise Answer(409, "the cluster is smaller than its guarantees")

    def _quota_role(self, role):
        resources.check_role(role)
        if "/" in role:
            raise FlagError("no quota for nested roles")

    def delete_quota(self, request, principal):
        role = request.path.rpartition("/")[2]
        if role not in self.data["quotas"]:
            raise Answer(400, f"'{role}' has no quota")
        self.demand("update_quotas", principal, role)
        del self.data["quotas"][role]
        self.master.save()
        return Answer(200)

    def bad_path(self, request, principal):
        raise Answer(400, "a role is expected in the path")

    @bad
    def update_quota(self, body, principal):
        number = {"value!": float}
        schema = {"force": bool, "quota_configs": [{"role!": str}]}
        found = []
        shapes.convert(schema, body, "update_quota")
        for item in body.get("quota_configs", []):
            role, parts = item["role"], {}
            for part in ("guarantees", "limits"):
                parts[part] = {n: shapes.convert(number, v, f"{part}.{n}")["value"] for n, v in item.get(part, {}).items()}
                if any(v < 0 for v in parts[part].values()):
                    raise FlagError(f"{part} must not be negative")
            self._quota_role(role)
            if any(v > parts["limits"].get(n, float("inf")) for n, v in parts["guarantees"].items()):
                raise FlagError("a guarantee is above its limit")
            found.append((role, parts))
        for role, parts in found:
            self.demand("update_quotas", principal, role)
            if not body.get("force"):
                self._capacity(role, parts["guarantees"])
        self.data["quotas"].update(dict(found))
        self.master.save()
        return Answer(200)

    def quota_configs(self):
        def wrap(values):
            # Mesos lists them in any order, so clients must not get the order that they sent.
            return {n: {"value": v} for n, v in reversed(values.items())}

        return [{"role": r, **{part: wrap(q[part]) for part in ("guarantees", "limits") if q[part]}} for r, q in self.data["quotas"].items()]

    # Maintenance.
    @staticmethod
    def _key(machine):
        return f"{machine.get('hostname', '').lower()}|{machine.get('ip', '')}"

    @staticmethod
    def _machine(key):
        name, _, ip = key.partition("|")
        return {**({"hostname": name} if name else {}), **({"ip": ip} if ip else {})}

    def schedule(self, request, principal):
        windows = self.data["schedule"].get("windows", [])
        return Answer(200, {"windows": windows} if windows else {})

    @bad
    def post_schedule(self, request, principal):
        return self.update_schedule(request.json(), principal)

    @bad
    def update_schedule(self, body, principal):
        plan = shapes.convert(shapes.SCHEDULE, body, "schedule")
        keys = []
        for window in plan.get("windows", []):
            if not window.get("machine_ids"):
                raise FlagError("a window without machines")
            if window["unavailability"].get("duration", {}).get("nanoseconds", 0) < 0:
                raise FlagError("the duration must not be negative")
            for machine in window["machine_ids"]:
                self._valid(machine)
                keys.append(self._key(machine))
        if len(set(keys)) != len(keys):
            raise FlagError("a machine stands twice")
        if any(mode == "DOWN" and key not in keys for key, mode in self.data["machines"].items()):
            raise FlagError("a machine that is down cannot leave the schedule")
        # Mesos authorizes each machine of the new schedule, so every principal can post an empty one.
        if keys:
            self.demand("update_maintenance_schedules", principal)
        self.data["schedule"] = {"windows": plan.get("windows", [])}
        self.data["machines"] = {key: self.data["machines"].get(key, "DRAINING") for key in keys}
        self.master.save()
        return Answer(200)

    @staticmethod
    def _valid(machine):
        if not machine.get("hostname") and not machine.get("ip"):
            raise FlagError("a machine needs hostname or ip")
        if machine.get("ip"):
            parts = machine["ip"].split(".")
            if len(parts) != 4 or not all(p.isdigit() and int(p) < 256 for p in parts):
                raise FlagError(f"'{machine['ip']}' is no address")

    def status_body(self):
        found = {"draining_machines": [{"id": self._machine(k)} for k, m in self.data["machines"].items() if m == "DRAINING"],
                 "down_machines": [self._machine(k) for k, m in self.data["machines"].items() if m == "DOWN"]}
        return {name: value for name, value in found.items() if value}

    def status(self, request, principal):
        return Answer(200, self.status_body())

    def machine_down(self, request, principal):
        return self.switch(request.json(), principal, "DRAINING", "DOWN")

    def machine_up(self, request, principal):
        return self.switch(request.json(), principal, "DOWN", None)

    @bad
    def switch(self, body, principal, before, after):
        if not isinstance(body, list) or not body:
            raise FlagError("a list of machines is expected")
        machines = shapes.convert([shapes.MACHINE], body, "machines")
        for machine in machines:
            self._valid(machine)
            if self.data["machines"].get(self._key(machine)) != before:
                raise FlagError(f"machine {machine} is not {before} by the schedule")
        self.demand("start_maintenances" if after else "stop_maintenances", principal)
        for key in map(self._key, machines):
            if after:
                self.data["machines"][key] = after
                for agent_id in [i for i, a in self.master.agents.items() if self._key(a["info"]) == key]:
                    threading.Thread(target=self.shut, args=(agent_id, "the machine goes down"), daemon=True).start()
            else:
                del self.data["machines"][key]
                for window in self.data["schedule"]["windows"]:
                    window["machine_ids"] = [m for m in window["machine_ids"] if self._key(m) != key]
        self.data["schedule"]["windows"] = [w for w in self.data["schedule"]["windows"] if w["machine_ids"]]
        self.master.save()
        return Answer(200)

    def shut(self, agent_id, why):
        try:
            self.master.tell(self.master.agents[agent_id], "/simulated/shutdown", {"why": why})
        except (OSError, KeyError):
            pass
        self.master.remove_agent(agent_id, why)

    # Reservations and volumes: 202 means that the agent was asked.
    def _operation(self, request, field):
        form = request.form()
        if "slaveId" not in form or field not in form:
            raise FlagError(f"slaveId and {field} are expected")
        try:
            items = json.loads(form[field])
        except ValueError:
            raise FlagError(f"{field} is not JSON") from None
        if form["slaveId"] not in self.master.agents:
            raise FlagError(f"no agent {form['slaveId']}")
        return form["slaveId"], items

    def reserve(self, request, principal):
        return self.apply("reserve", *self._parsed(request, "resources"), principal)

    def unreserve(self, request, principal):
        return self.apply("unreserve", *self._parsed(request, "resources"), principal)

    def create_volumes(self, request, principal):
        return self.apply("create", *self._parsed(request, "volumes"), principal)

    def destroy_volumes(self, request, principal):
        return self.apply("destroy", *self._parsed(request, "volumes"), principal)

    @bad
    def _parsed(self, request, field):
        return self._operation(request, field)

    @bad
    def apply(self, kind, agent_id, items, principal):
        from .operations import change
        if agent_id not in self.master.agents:
            raise FlagError(f"no agent {agent_id}")
        agent = self.master.agents[agent_id]
        with self.master.lock:
            agent["info"]["resources"] = change(kind, agent["info"]["resources"], self.master.used(agent_id), items, principal, self.demand)
            self.data["slaves"][agent_id] = agent["info"]
            self.master.save()
        try:
            self.master.tell(agent, "/simulated/resources", {"resources": agent["info"]["resources"]})
        except OSError:
            pass
        return Answer(202)

    # Frameworks.
    @bad
    def teardown(self, request, principal):
        return self.end(request.form().get("frameworkId"), principal)

    def end(self, framework_id, principal):
        framework = self.master.frameworks.get(framework_id)
        if framework is None or framework["removed"]:
            raise FlagError(f"no framework '{framework_id}'")
        self.demand("teardown_frameworks", principal, framework["principal"])
        self.remove(framework)
        return Answer(200)

    def remove(self, framework):
        framework.update(active=False, removed=True)
        for task in [t for t in self.master.tasks.values() if t["framework"] == framework["id"] and t["state"] in ACTIVE]:
            self.master.kill(task)
