"""POST /api/v1/scheduler in JSON, for frameworks with one role that run commands with scalar resources."""
import base64
import json
import time
import uuid

from .. import resources
from ..errors import FlagError
from ..httpd import Answer, Stream, bad
from . import frameworks

# Mesos announces 15 seconds. Schedulers wait for several heartbeats, which would only slow the tests of a failover.
HEARTBEAT_SECONDS = 2
RESEND_SECONDS = 10


class SchedulerApi:
    def __init__(self, operator):
        self.operator, self.master = operator, operator.master
        self.sessions, self.reconciliations = {}, 0

    @bad
    def call(self, request):
        master = self.master
        principal = master.auth.http(request, "mesos-master-scheduler", master.flags.authenticate_http_frameworks)
        if not master.registry.recovered:
            raise Answer(503, "the master is not recovered")
        if request.headers.get("content-type") != "application/json":
            raise Answer(415, "only application/json here")
        body = request.json()
        kind = body.get("type", "").lower()
        if kind == "subscribe":
            return self._subscribe(body["subscribe"]["framework_info"], principal)
        session = self.sessions.get(body.get("framework_id", {}).get("value"))
        if session is None or session.id != request.headers.get("mesos-stream-id"):
            raise FlagError("the framework has no subscription with this Mesos-Stream-Id")
        if not hasattr(session, "do_" + kind):
            raise FlagError(f"the call '{kind}' is not simulated")
        self.reconciliations += kind == "reconcile"
        getattr(session, "do_" + kind)(body.get(kind, {}))
        return Answer(202)

    def _subscribe(self, info, principal):
        if principal and info.get("principal", principal) != principal:
            raise FlagError("the framework's principal is not the authenticated one")
        try:
            framework = frameworks.register(self.master, {"principal": principal, **info}, info.get("id", {}).get("value"))
        except FlagError as error:
            return _events([{"type": "ERROR", "error": {"message": str(error)}}], str(uuid.uuid4()))
        session = self.sessions[framework["id"]] = Session(self, framework)
        return _events(session.events(), session.id)


class Session:
    """One subscription. Offers reserve nothing, so a launch fails if a different framework took the resources."""

    def __init__(self, api, framework):
        self.api, self.master, self.framework, self.id = api, api.master, framework, str(uuid.uuid4())
        self.offers, self.refused_until, self.sent_at, self.replies, self.suppressed = {}, {}, {}, [], False

    def _is_current(self):
        return self.api.sessions.get(self.framework["id"]) is self

    def events(self):
        try:
            yield {"type": "SUBSCRIBED", "subscribed": {"framework_id": {"value": self.framework["id"]}, "heartbeat_interval_seconds": HEARTBEAT_SECONDS}}
            heartbeat = 0
            while self._is_current() and not self.framework["removed"]:
                if time.time() > heartbeat + HEARTBEAT_SECONDS:
                    heartbeat = time.time()
                    yield {"type": "HEARTBEAT"}
                while self.replies:
                    yield self.replies.pop(0)
                yield from self._updates()
                yield from self._offers()
                time.sleep(0.2)
        finally:
            if self._is_current():
                self.framework["active"] = False

    def _tasks(self):
        return {t["id"]: t for t in list(self.master.tasks.values()) if t["framework"] == self.framework["id"] and self.master.holds(t)}

    def _updates(self):
        """The oldest unacknowledged update of each task."""
        for task in self._tasks().values():
            position = task["acknowledged"]
            identity = _uuid(task["id"], position)
            if position < len(task["statuses"]) and time.time() > self.sent_at.get(identity, 0) + RESEND_SECONDS:
                self.sent_at[identity] = time.time()
                yield _update(task["id"], agent_id={"value": task["agent"]}, uuid=identity, **task["statuses"][position])

    def _offers(self):
        for agent_id, agent in list(self.master.agents.items()):
            if self.suppressed or agent_id in self.offers.values() or time.time() < self.refused_until.get(agent_id, 0):
                continue
            free = self.master.free(agent_id, self.framework["role"])
            items = [resources.to_json({"name": name, "kind": "scalar", "value": value, "role": "*"}) for name, value in free.items() if value > 0]
            if items:
                offer_id = str(uuid.uuid4())
                self.offers[offer_id] = agent_id
                offer = {"id": {"value": offer_id}, "framework_id": {"value": self.framework["id"]}, "agent_id": {"value": agent_id},
                         "hostname": agent["info"]["hostname"], "resources": items}
                yield {"type": "OFFERS", "offers": {"offers": [offer]}}

    def _take_offers(self, call):
        """The IDs of the offers' agents."""
        agent_ids = [self.offers[each["value"]] for each in call["offer_ids"] if each["value"] in self.offers]
        self.refused_until.update(dict.fromkeys(agent_ids, time.time() + call.get("filters", {}).get("refuse_seconds", 5)))
        for each in call["offer_ids"]:
            self.offers.pop(each["value"], None)
        return agent_ids

    def do_accept(self, call):
        agent_ids = self._take_offers(call)
        for info in (info for operation in call.get("operations", []) for info in operation["launch"]["task_infos"]):
            variables = info["command"].get("environment", {}).get("variables", [])
            task = {"id": info["task_id"]["value"], "name": info["name"], "command": info["command"]["value"],
                    "environment": {each["name"]: each["value"] for each in variables}, "resources": resources.from_json(info["resources"], "*")}
            if "health_check" in info:
                if info["health_check"]["type"] not in ("HTTP", "TCP"):
                    raise FlagError("only health checks of the types HTTP and TCP are simulated")
                task["health_check"] = info["health_check"]
            if frameworks.launch(self.master, self.framework, task, agent_ids) is None:
                self.replies.append(_update(task["id"], state="TASK_LOST", reason="REASON_INVALID_OFFERS"))

    def do_decline(self, call):
        self._take_offers(call)

    def do_suppress(self, call):
        self.suppressed = True

    def do_revive(self, call):
        self.suppressed = False
        self.refused_until.clear()

    def do_acknowledge(self, call):
        task = self._tasks().get(call["task_id"]["value"])
        if task and call["uuid"] == _uuid(task["id"], task["acknowledged"]):
            self.master.acknowledge(task, task["acknowledged"] + 1)

    def do_kill(self, call):
        task = self._tasks().get(call["task_id"]["value"])
        if task:
            self.master.kill(task)
        else:
            self.do_reconcile({"tasks": [call]})

    def do_reconcile(self, call):
        known = self._tasks()
        # A new leader says nothing about unknown tasks until all agents are back.
        complete = self.master.registry.data["slaves"].keys() <= self.master.agents.keys()
        for task_id in [each["task_id"]["value"] for each in call.get("tasks", [])] or known:
            if task_id in known or complete:
                self.replies.append(_update(task_id, state=known.get(task_id, {}).get("state", "TASK_LOST"), reason="REASON_RECONCILIATION"))

    def do_teardown(self, call):
        self.api.operator.remove(self.framework)


def _update(task_id, **status):
    return {"type": "UPDATE", "update": {"status": {"task_id": {"value": task_id}, **status}}}


def _uuid(task_id, position):
    return base64.b64encode(uuid.uuid5(uuid.NAMESPACE_OID, f"{task_id}/{position}").bytes).decode()


def _events(events, stream_id):
    """A response in RecordIO."""
    records = (json.dumps(event).encode() for event in events)
    return Stream((b"%d\n%s" % (len(record), record) for record in records), {"Content-Type": "application/json", "Mesos-Stream-Id": stream_id})
