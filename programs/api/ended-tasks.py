# Finds agents that keep their ID in the next update, but would lose tasks in it.
#
# Masters cannot see the files of an agent. So a file on this master records `restarts` for each agent after its update, and the next update
# compares with it. `restarts` has these fields:
#
# - `identity`, `agent`, and `docker`: digests of the agent's registration, and of everything that restarts the agent and Docker. `docker` is
#   empty without Docker
# - `executorKey`: the key that signs the tokens of HTTP executors, or "none". It is empty if commands use the old executor
# - `requiredKey`: the key that the tokens must match, or empty if the agent checks no tokens
#
# New agents have no record, and neither have any after an upgrade of the library or on a new master. For them, `firstDocker` is the first value
# of `docker` that Terraform has seen.

UPDATED = "/var/lib/mesos-constructs/updated-agents.json"
# Matches no digest. The update can fail halfway, and then going back restarts the services too.
UNFINISHED = "unfinished"

def last_updates():
  # type: () -> dict
  is_first = "firstDocker" in params and params["firstDocker"] == params["restarts"]["docker"]
  unrecorded = {"docker": params["firstDocker"]} if is_first else {}
  with locked_record(UPDATED) as record: return dict((name, record.get(name, unrecorded)) for name in params["agents"].split())

def differs(before, field):
  # type: (dict, str) -> bool
  """Whether the next update can change a field. Without a record, every field can change."""
  return "restarts" not in params or before.get(field) != params["restarts"][field]

def uses_docker(framework, task):
  # type: (dict, dict) -> bool
  executors = [each for each in framework.get("executors", []) if each["executor_id"] == task.get("executor_id")]
  return any(each.get("container", {}).get("type") == "DOCKER" for each in [task] + executors)

def restart_reasons(agents, updates, frameworks):
  # type: (list, dict, dict) -> dict
  """Why the update would end tasks, by agent ID."""
  # The command `rotate` has no `restarts`. It restarts only the agent.
  now, ids, reasons = params.get("restarts"), set(agent["id"] for agent in agents), {}
  tasks = [(framework, task) for framework, task in running_tasks(frameworks) if task["slave_id"] in ids]
  has_docker_tasks, without_checkpoints = any(uses_docker(*each) for each in tasks), {}
  for framework, task in tasks:
    if framework.get("checkpoint") is False: without_checkpoints.setdefault(task["slave_id"], set()).add(framework["name"])
  for agent in agents:
    before, fragile = updates[agent["hostname"]], without_checkpoints.get(agent["id"])
    # An agent without Docker tasks can get some before its update, for example from the other agents of its batch.
    if now and differs(before, "docker") and before.get("docker", has_docker_tasks):
      reasons[agent["id"]] = "the update %s Docker" % ("restarts" if before else "can restart")
    elif now and now["requiredKey"] and before.get("executorKey") and before["executorKey"] != now["requiredKey"]:
      reasons[agent["id"]] = "the agent will reject the tokens of running executors"
    elif fragile and differs(before, "agent"):
      reasons[agent["id"]] = "a restart of the agent ends the tasks of frameworks without checkpoints: %s" % listing(fragile)
  return reasons

def record_update(is_finished):
  # type: (bool) -> None
  if "restarts" not in params: return
  with locked_record(UPDATED) as record:
    for name in params["agents"].split():
      if is_finished: record[name] = params["restarts"]
      elif name in record: record[name].update((field, UNFINISHED) for field in ("identity", "agent", "docker") if differs(record[name], field))
