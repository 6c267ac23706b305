# Drains agents that will get new IDs with their next configuration, or that would lose tasks otherwise, see ended-tasks.py. Mesos 1.9 and
# later can drain agents. With older masters, an immediate maintenance window asks frameworks to move their tasks. After the update, `undrain`
# reactivates the agents and removes the window. Both wait for Marathon's applications, see recovery.py.
#
# Masters report an agent's registered port, domain, and attributes. Only the agent's flags distinguish configured from auto-detected
# resources. The program also drains an agent if it cannot read these flags, or if earlier additive changes hide the original registration.

# After a leader change, running agents reregister within about a minute.
REREGISTER_SECONDS = 120
# How long to retry requests to a registered agent.
AGENT_RETRY_SECONDS = 10
# Long enough for a framework to fail over, and for the masters to drop the old ID of an agent.
ACKNOWLEDGE_SECONDS = 120

started = time.time()

class AgentQueryError(Exception):
  """A request to an agent failed."""

def query_agent(agent, path):
  """Queries an agent at the host name that the stack uses for it."""
  def on_tls_error(reason): raise AgentQueryError(reason)
  port = address(agent)[1]
  request = "GET %s://%s:%s%s" % (scheme, agent["hostname"], port, path)
  try: response, text = send(agent["hostname"], port, "GET", path, on_tls_error=on_tls_error)
  except RetryableError as error:
    if time.time() < started + AGENT_RETRY_SECONDS: raise
    raise AgentQueryError(str(error))
  if response.status != 200: raise AgentQueryError("%s: %s %s" % (request, response.status, text))
  try: return json.loads(text)
  except ValueError: raise AgentQueryError("%s: the response is not JSON" % request)

def registered(agent):
  """The parts of an agent's registration that masters report."""
  typed = lambda raw: scalar(raw) if isinstance(raw, (int, float)) else value(raw)
  attributes = dict((name, typed(raw)) for name, raw in agent["attributes"].items())
  # Before Mesos 1.2, only the PID contains the port.
  return {"port": str(agent.get("port", address(agent)[1])), "domain": agent.get("domain"), "attributes": attributes}

def identity_of(agent):
  # type: (dict) -> dict
  """The next settings of an agent. With `zoneAware`, they contain its zone."""
  if "zones" not in params: return params["identity"]
  zone = params["zones"].split(" ")[params["agents"].split().index(agent["hostname"])]
  return json.loads(json.dumps(params["identity"]).replace("<zone>", zone))

def drain_reason(agent, may_differ):
  """The reason why an agent may get a new ID, or None. Doubts count only with `may_differ`.

  The command `replace` drains all agents, with its own `reason`. `rotate` changes no `identity`."""
  if "identity" not in params: return params.get("reason")
  desired, additive = configured(identity_of(agent)), params["identity"]["additive"]
  reason = conflict(dict(desired, **registered(agent)), desired, additive)
  if reason: return reason
  try: own = query_agent(agent, "/flags")["flags"]
  except AgentQueryError as error: return "cannot determine which resources it auto-detected: %s" % error if may_differ else None
  reason = conflict(dict(desired, resources=resources(own.get("resources"), own.get("default_role") or "*")), desired, additive)
  if not reason and may_differ and own.get("reconfiguration_policy") == "additive" and not additive: reason = "cannot determine its additive changes since it registered"
  return reason

def of_batch(agents):
  return [agent for agent in agents if agent["hostname"] in params["agents"].split()]

def wait_for_registration(missing, since):
  """Gives agents of the previous leader a limited time to register."""
  if missing and time.time() < since.setdefault("election", time.time()) + REREGISTER_SECONDS:
    raise RetryableError("%s has not registered with the leading master yet" % ", ".join(sorted(agent["hostname"] for agent in missing)))

def drain_state(agent):
  return agent.get("drain_info", {}).get("state")

def has_tasks(agent):
  """Whether tasks still run. DRAINED cannot tell: it needs the frameworks to acknowledge the end of each task."""
  if drain_state(agent) == "DRAINED" or not used_resources(agent): return False
  # Masters also count idle executors. And behind an unacknowledged update, they learn of a task's end up to ten minutes late.
  try: metrics = query_agent(agent, "/metrics/snapshot")
  except AgentQueryError: return True
  return metrics.get("slave/registered") != 1 or any(metrics.get("slave/tasks_" + state) != 0 for state in ("staging", "starting", "running", "killing"))

def send_drain(agent):
  # Unlike maintenance, this call takes a google.protobuf.Duration. With other fields, Mesos would kill tasks immediately.
  call = {"agent_id": {"value": agent["id"]}, "max_grace_period": {"seconds": params["grace"]}}
  call_leader("POST", "/api/v1", {"type": "DRAIN_AGENT", "drain_agent": call})

def plan_drain(changing):
  """Returns the remaining changes that drain the agents."""
  changes = [("draining %s: %s" % (agent["hostname"], reason), lambda agent=agent: send_drain(agent)) for agent, reason in changing if not drain_state(agent)]
  pending = sorted(agent["hostname"] for agent, _ in changing if drain_state(agent) and has_tasks(agent))
  if pending and not changes: raise RetryableError("tasks are still draining on %s" % ", ".join(pending))
  return changes

def plan_maintenance(changing, since):
  """Like plan_drain, for masters that cannot drain. Tasks that remain after the grace period are lost."""
  windows = schedule()
  begins = dict((each.get("hostname", "").lower(), begin(window)) for window in windows for each in window["machine_ids"])
  now, grace = time.time(), params["grace"]
  changes, pending, added = [], [], []
  for agent, reason in sorted(changing, key=lambda each: each[0]["hostname"]):
    name = agent["hostname"]
    busy = used_resources(agent)
    start = begins.get(name.lower())
    if start is None:
      changes.append(("maintenance of %s: %s" % (name, reason), lambda: None))
      machine = {"hostname": name, "ip": address(agent)[0]}
      span = {"start": {"nanoseconds": int(now) * 10 ** 9 + UPDATE_MARK * 1000}, "duration": {"nanoseconds": (grace + 3600) * 10 ** 9}}
      added.append({"machine_ids": [machine], "unavailability": span})
    elif busy and start > (now + grace) * 10 ** 9:
      fail("%s must be drained (%s), but it already has a maintenance window from %s; remove it from that window until it is updated" % (name, reason, format_time(start)))
    elif busy and now < since.setdefault(agent["id"], now) + grace: pending.append(name)
  if changes: changes[-1] = changes[-1][0], lambda: call_leader("POST", "/maintenance/schedule", {"windows": windows + added})
  elif pending: raise RetryableError("tasks are still running on %s" % ", ".join(pending))
  return changes

def drain():
  reasons, since, admitted, updates = {}, {}, set(), last_updates()

  def may_change(agent, *fields):
    return any(differs(updates[agent["hostname"]], field) for field in fields)

  def plan():
    listed = call_leader("GET", "/slaves")
    known, missing, holding = of_batch(listed["slaves"]), listed.get("recovered_slaves", []), []
    if not missing: since.pop("election", None)
    wait_for_registration([agent for agent in of_batch(missing) if may_change(agent, "identity", "docker")], since)
    present = [agent for agent in known if agent["active"] or "drain_info" in agent]
    for agent in present:
      if agent["id"] not in reasons: reasons[agent["id"]] = drain_reason(agent, may_change(agent, "identity"))
    undecided, frameworks = [agent for agent in present if not reasons[agent["id"]] and may_change(agent, "agent", "docker")], None
    if undecided:
      frameworks = read_frameworks()
      reasons.update(restart_reasons(undecided, updates, frameworks))
    changing = [(agent, reasons[agent["id"]]) for agent in known if reasons.get(agent["id"])]
    admitted.update(agent["id"] for agent, _ in changing if drain_state(agent) or not used_resources(agent))
    candidates = [agent for agent, _ in changing if agent["id"] not in admitted]
    if candidates:
      # The master knows only the tasks of registered agents.
      wait_for_registration(missing, since)
      frameworks = frameworks or read_frameworks()
      check_jobs(job_runs(candidates, frameworks), since)
      free, holding = admit(candidates, frameworks)
      admitted.update(free)
    changing = [(agent, reason) for agent, reason in changing if agent["id"] in admitted]
    changes = plan_drain(changing) if params["drains"] else plan_maintenance(changing, since)
    if holding and not changes:
      held = listing([agent["hostname"] for agent in candidates if agent["id"] not in admitted])
      raise Recovering(holding, "Draining %s would stop the last healthy instances; if no other agent can run new ones, lower batchSize. " % held)
    return changes

  wait_for_jobs(lambda: wait_for_applications(lambda: reconcile(plan, lock_file=lock()), lambda: len(admitted)))
  record_update(False)

def has_same_id(agent):
  """Whether an agent still has the ID that the master lists."""
  try: return query_agent(agent, "/state").get("id") == agent["id"]
  except AgentQueryError: return True

def reactivation(agent):
  call = {"type": "REACTIVATE_AGENT", "reactivate_agent": {"agent_id": {"value": agent["id"]}}}
  return "reactivating %s" % agent["hostname"], lambda: call_leader("POST", "/api/v1", call)

def finish_drain(agent, since):
  """Moves an agent without tasks from DRAINING to DRAINED. Masters refuse to reactivate it before."""
  if time.time() > since.setdefault(agent["id"], time.time()) + ACKNOWLEDGE_SECONDS:
    frameworks = call_leader("GET", "/state-summary").get("frameworks", [])
    stopped = ["%s (%s)" % (each["name"], each["id"]) for each in frameworks if not each["connected"] and agent["id"] in each["slave_ids"]]
    fail("%s kept its ID, and gets no tasks until %s acknowledges the end of its tasks; start that framework, or remove it with POST /master/teardown, and apply again"
      % (agent["hostname"], "the stopped framework " + " or ".join(sorted(stopped)) if stopped else "a framework"))
  # Masters do not check the agent when they remove a framework, but they do on this call. It would cancel an operator's mark_gone.
  if agent["drain_info"].get("config", {}).get("mark_gone"): return
  try: send_drain(agent)
  except ApiError as error:
    # The masters have just dropped this ID.
    if error.args[1] != 400: raise

def undrain():
  since, active = {}, []

  def plan():
    known, changes, missing, draining = of_batch(call_leader("GET", "/slaves")["slaves"]), [], [], []
    active[:] = [agent["id"] for agent in known if agent["active"]]
    for name in params["agents"].split():
      own = [agent for agent in known if agent["hostname"] == name]
      if any(agent["active"] for agent in own): continue
      missing.append("%s is %s the leading master" % (name, "inactive on" if own else "not registered with"))
      changes += [reactivation(agent) for agent in own if drain_state(agent) == "DRAINED" and has_same_id(agent)]
      draining += [agent for agent in own if drain_state(agent) == "DRAINING" and has_same_id(agent) and not has_tasks(agent)]
    # Reactivate the other agents first, because this can fail.
    if not changes:
      for agent in draining: finish_drain(agent, since)
    if missing and not changes: raise RetryableError(", ".join(missing))
    if not changes and not params["drains"]:
      windows = schedule()
      own = [window for window in windows if mark(window) == UPDATE_MARK and all(each.get("hostname") in params["agents"].split() for each in window["machine_ids"])]
      if own: return [("removing the maintenance window", lambda: call_leader("POST", "/maintenance/schedule", {"windows": [window for window in windows if window not in own]}))]
    return changes

  record_update(True)
  reconcile(plan, lock_file=lock())
  wait_for_applications(lambda: check_recovery(active))

def lock():
  return None if params["drains"] else schedule_lock()
