"""What mesos-execute says to the leading master."""
import secrets

from . import resources
from .httpd import Answer
from .master import ACTIVE


def handle(operator, request, now):
    master, body = operator.master, request.json() if request.body else {}
    if request.path == "/simulated/frameworks":
        return _register(master, body, now)
    if request.path == "/simulated/tasks":
        return _launch(operator, master, body, now)
    if request.path == "/simulated/task":
        task = master.tasks.get(request.query.get("id"))
        return Answer(200, {"state": task["state"], "statuses": task["statuses"]}) if task else Answer(404)
    if request.path == "/simulated/done":
        framework = master.frameworks.get(body.get("framework"))
        if framework and framework["key"] == body.get("key"):
            framework["active"] = False
            for task in [t for t in master.tasks.values() if t["framework"] == framework["id"] and t["state"] in ACTIVE]:
                operator.kill(task)
        return Answer(200, {})
    raise Answer(404, "")


def _register(master, body, now):
    claim, principal = body.get("claim"), body.get("principal")
    if claim is not None:
        principal = master.auth.proven(claim)
        if principal is None:
            raise Answer(401, {"error": "authentication failed"})
    elif master.flags.authenticate_frameworks:
        raise Answer(403, {"error": "the framework is not authenticated"})
    role, user = body.get("role", "*"), body.get("user", "root")
    try:
        resources.check_role(role)
    except Exception as error:
        raise Answer(400, {"error": str(error)}) from None
    if master.flags.roles and role != "*" and role not in master.flags.roles.split(","):
        raise Answer(403, {"error": f"role '{role}' is not among the master's roles"})
    if user == "root" and not master.flags.root_submissions:
        raise Answer(403, {"error": "frameworks must not run as root here"})
    if not master.allows("register_frameworks", principal, role):
        raise Answer(403, {"error": f"not authorized to register with role '{role}'"})
    framework = {"id": master.next_id("F"), "name": body.get("name", ""), "role": role, "user": user, "principal": principal, "active": True, "registered": now,
                 "hostname": body.get("hostname", ""), "key": secrets.token_hex(16)}
    master.frameworks[framework["id"]] = framework
    return Answer(200, {"framework": framework["id"], "key": framework["key"]})


def _launch(operator, master, body, now):
    framework = master.frameworks.get(body.get("framework"))
    if framework is None or framework["key"] != body.get("key") or not framework["active"]:
        raise Answer(403, {"error": "no such framework"})
    wanted = resources.from_text(body["resources"], framework["role"])
    user = body.get("task_user") or framework["user"]
    task = {"id": body["name"], "name": body["name"], "framework": framework["id"], "framework_name": framework["name"], "command": body["command"],
            "environment": body.get("environment", {}), "user": user, "role": framework["role"], "resources": wanted, "state": "TASK_STAGING", "statuses": []}
    if not master.allows("run_tasks", framework["principal"], user):
        master.tasks[task["id"]] = {**task, "agent": ""}
        master.update(task["id"], "TASK_ERROR", f"not authorized to run as user '{user}'")
        return Answer(200, {"agent": ""})
    with master.lock:
        agent = master.place(wanted, framework["role"])
        if agent is None:
            return Answer(202, {})
        master.tasks[task["id"]] = {**task, "agent": agent["id"]}
    try:
        status, _ = master.tell(agent, "/simulated/run", task)
        if status != 200:
            master.update(task["id"], "TASK_FAILED", "the agent refused the task")
    except OSError as error:
        master.update(task["id"], "TASK_LOST", f"no connection to the agent: {error}")
    return Answer(200, {"agent": agent["id"]})
