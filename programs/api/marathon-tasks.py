# The applications and pods of all Marathons, as the leading master sees them. This needs no connection to Marathon and no credential for it.
#
# Masters know the results of the health checks that Mesos runs. They know neither Marathon's own checks, nor the number of instances that
# it wants.

# The path with underscores, and a time-based UUID. Only pods, and applications since Marathon 1.8, have a prefix before it.
MARATHON_TASK = re.compile(r"(.+)\.(instance-|marathon-)?([0-9a-f]{8}-[0-9a-f]{4}-1[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12})(\..+)?$")
# Metronome names its tasks like Marathon, with the start of the run at the end of the path. It does not replace them.
METRONOME_RUN = re.compile(r"_\d{14}[A-Za-z0-9]{5}$")
ENDED = ["TASK_" + state for state in ("FINISHED", "FAILED", "KILLED", "ERROR", "LOST", "DROPPED", "GONE", "GONE_BY_OPERATOR")]
# How long a task without a visible health check must run to count as healthy.
SETTLE_SECONDS = min(60, params["healthSeconds"] // 2)

def last_status(task):
  return (task.get("statuses") or [{}])[-1]

def changed_at(task):
  return last_status(task).get("timestamp", 0)

class Application(object):
  """The tasks of an application or a pod."""

  def __init__(self, framework, path):
    # type: (dict, str) -> None
    self.name = "%s of %s" % (path, framework["name"])
    self.connected = framework.get("connected", framework["active"])
    self.instances, self.ended = {}, []

  def has_hidden_check(self):
    """Whether results show a health check that the master does not list. Old masters list none."""
    return any("healthy" in last_status(task) and "health_check" not in task for tasks in self.instances.values() for task in tasks)

  def has_check(self):
    return self.has_hidden_check() or any("health_check" in task for tasks in self.instances.values() for task in tasks)

  def healthy(self, since, hidden_check=False):
    # type: (float, bool) -> list
    """The agent ID of each healthy instance. Tasks without a check that started before `since` need not settle, unless others have crashed."""
    crashes = any(task["state"] in ("TASK_FAILED", "TASK_FINISHED") for task in self.ended)

    def is_healthy(tasks):
      if any(task["state"] != "TASK_RUNNING" for task in tasks): return False
      results = [last_status(task).get("healthy") for task in tasks if "health_check" in task or "healthy" in last_status(task)]
      if results or hidden_check: return bool(results) and all(results)
      start = max(changed_at(task) for task in tasks)
      return time.time() >= start + SETTLE_SECONDS or (start < since and not crashes)

    return [tasks[0]["slave_id"] for tasks in self.instances.values() if is_healthy(tasks)]

  def was_reduced(self, since, drained):
    # type: (float, dict) -> bool
    """Whether the last task that ended was one that Marathon no longer wanted, and has had time to replace."""
    task = max(self.ended, key=changed_at) if self.ended else {}
    if task.get("state") != "TASK_KILLED" or task["slave_id"] in drained or not since < changed_at(task) <= time.time() - SETTLE_SECONDS: return False
    # Marathon also kills tasks that are unhealthy, or that never start.
    return any(each["state"] == "TASK_RUNNING" for each in task["statuses"]) and all(each.get("healthy", True) for each in task["statuses"])

def read_frameworks():
  # type: () -> dict
  return call_leader("GET", "/frameworks")

def running_tasks(listed):
  # type: (dict) -> list
  """Each task that has not ended, with its framework."""
  return [(framework, task) for framework in listed.get("frameworks", []) for task in framework.get("tasks", []) if task["state"] not in ENDED]

def applications_in(listed):
  # type: (dict) -> tuple
  """Returns the applications by framework ID and path, the IDs of removed frameworks, and the IDs of agents with visible tasks."""
  applications, visible = {}, set()
  for framework in listed.get("frameworks", []):
    for task in framework.get("tasks", []) + framework.get("completed_tasks", []):
      if task["state"] not in ENDED: visible.add(task["slave_id"])
      match = MARATHON_TASK.match(task["id"])
      if not match or METRONOME_RUN.search(match.group(1)): continue
      parts = match.group(1).split("_")
      if not match.group(2) and task["name"] != ".".join(reversed(parts)): continue
      path = "/" + "/".join(parts)
      application = applications.setdefault("%s %s" % (framework["id"], path), Application(framework, path))
      if task["state"] in ENDED: application.ended.append(task)
      else: application.instances.setdefault((match.group(3), task["slave_id"]), []).append(task)
  return applications, [framework["id"] for framework in listed.get("completed_frameworks", [])], visible
