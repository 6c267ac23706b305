"""Registration of frameworks and launches of tasks, and the requests that mesos-execute sends for them."""
import secrets
import time

from .. import resources
from ..errors import FlagError
from ..httpd import Answer

# Agents keep these with each task, so that a new leader learns about the framework.
INFO = ("name", "role", "user", "principal", "checkpoint", "key")


def register(master, info, framework_id=None):
    """The registered framework. Raises a FlagError with the reason for a refusal."""
    role, user, principal = info.get("role", "*"), info["user"], info.get("principal")
    resources.check_role(role)
    if master.flags.roles and role != "*" and role not in master.flags.roles.split(","):
        raise FlagError(f"role '{role}' is not among the master's roles")
    if user == "root" and not master.flags.root_submissions:
        raise FlagError("frameworks must not run as root here")
    # Schedulers recognize this refusal and the next one by their text.
    if not master.allows("register_frameworks", principal, role):
        raise FlagError(f"Not authorized to register with role '{role}'")
    new = {"id": framework_id or master.next_id("F"), "user": user, "principal": principal, "checkpoint": info.get("checkpoint", False),
           "removed": False, "registered": time.time(), "key": secrets.token_hex(16)}
    framework = master.frameworks.setdefault(new["id"], new)
    if framework["removed"]:
        raise FlagError("Framework has been removed")
    if framework["principal"] != principal:
        raise FlagError("the principal of a framework cannot change")
    framework.update(name=info["name"], role=role, hostname=info.get("hostname", ""), webui_url=info.get("webui_url", ""), active=True)
    return framework


def launch(master, framework, task, agent_ids):
    """Starts a task on the first agent with enough resources. Returns the agent's ID, or None."""
    task = {**task, "framework": framework["id"], "framework_info": {name: framework[name] for name in INFO}, "state": "TASK_STAGING",
            **{name: framework[name] for name in ("user", "role", "checkpoint")}}
    with master.lock:
        agent_id = next((each for each in agent_ids if each in master.agents and master.fits(each, task["resources"], framework["role"])), None)
        if agent_id is None:
            return None
        master.tasks[task["id"]] = {**task, "agent": agent_id, "statuses": [], "acknowledged": 0}
    if not master.allows("run_tasks", framework["principal"], task["user"]):
        master.update(task["id"], "TASK_ERROR", f"not authorized to run as user '{task['user']}'")
        return agent_id
    try:
        if master.tell(master.agents[agent_id], "/simulated/run", task)[0] != 200:
            master.update(task["id"], "TASK_FAILED", "the agent refused the task")
    except OSError as error:
        master.update(task["id"], "TASK_LOST", f"no connection to the agent: {error}")
    return agent_id


def handle(operator, request):
    master, body = operator.master, request.json()
    if request.path == "/simulated/frameworks":
        return _subscribe(master, body)
    framework = master.frameworks.get(body["framework"])
    if framework is None:
        raise Answer(404, {"error": "no such framework"})
    if framework["key"] != body["key"] or framework["removed"]:
        raise Answer(403, {"error": "the framework is removed"})
    framework["active"] = True
    if request.path == "/simulated/tasks":
        task = {"id": body["name"], "name": body["name"], "command": body["command"], "environment": body["environment"],
                "resources": resources.from_text(body["resources"], framework["role"])}
        agent_id = launch(master, framework, task, list(master.agents))
        return Answer(200 if agent_id else 202, {"agent": agent_id})
    if request.path == "/simulated/updates":
        task = master.tasks[body["name"]]
        updates = task["statuses"][task["acknowledged"]:]
        master.acknowledge(task, task["acknowledged"] + len(updates))
        return Answer(200, {"updates": updates})
    if request.path == "/simulated/done":
        operator.remove(framework)
        return Answer(200, {})
    raise Answer(404, "")


def _subscribe(master, body):
    if "claim" in body:
        if master.auth.proven(body["claim"]) is None:
            raise Answer(401, {"error": "authentication failed"})
    elif master.flags.authenticate_frameworks:
        raise Answer(403, {"error": "the framework is not authenticated"})
    try:
        framework = register(master, body)
    except FlagError as error:
        raise Answer(403, {"error": str(error)}) from None
    return Answer(200, {"framework": framework["id"], "key": framework["key"]})
