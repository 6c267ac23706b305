# Reports the progress of a deployment, and the addresses of its instances. The optional input `addresses` has more URLs, by application ID.

MAX_LISTED = 10
DECLINE_REASONS = {
  "AgentMaintenance": "agent in maintenance",
  "DeclinedScarceResources": "agent kept free for tasks with GPUs",
  "InsufficientCpus": "not enough CPUs",
  "InsufficientDisk": "not enough disk space",
  "InsufficientGpus": "not enough GPUs",
  "InsufficientMemory": "not enough memory",
  "InsufficientPorts": "host ports in use or not offered",
  "NoCorrespondingReservationFound": "agent lacks the instance's reservation",
  "UnfulfilledConstraint": "constraints not met",
  "UnfulfilledRole": "no resources in the accepted roles",
}

def applications(group):
  result = dict((app["id"], app) for app in group.get("apps") or [])
  for child in group.get("groups") or []: result.update(applications(child))
  return result

def statuses(current):
  # type: (dict) -> list
  if kind == "groups": return [app for _, app in sorted(applications(current).items())]
  return [pod_as_application(current, running_deployments()) if kind == "pods" else current]

def is_ready(app):
  return counts(app) == (app["instances"], app["instances"], 0) and not app.get("tasksStaged") and not app.get("deployments")

def offer_status(summary):
  # type: (dict) -> str
  # This list has the last offer of each agent, so its numbers do not grow with every poll.
  steps = summary.get("rejectSummaryLastOffers") or []
  reasons = ["%s (%d of %d agents)" % (DECLINE_REASONS.get(step["reason"], step["reason"]), step["declined"], steps[0]["processed"])
             for step in steps if step["declined"]]
  return "offers declined: " + ", ".join(reasons) if reasons else "waiting for offers"

def status_lines(app, queued):
  # type: (dict, dict) -> list
  running, healthy, outdated = counts(app)
  lines = ["%d of %d instances started, %d healthy%s" % (running, app["instances"], healthy, ", and %d of an older version" % outdated if outdated else "")]
  timed_out, delay, failure = time.time() >= deadline, queued.get("delay", {}).get("timeLeftSeconds", 0), app.get("lastTaskFailure")
  if timed_out or healthy >= app["instances"]: lines += ["deployment %s is still running" % item["id"] for item in app.get("deployments") or []]
  # Without a delay, the failure can be from an earlier deployment.
  if failure and (timed_out or delay > 0):
    host = " on " + failure["host"] if failure.get("host") else ""
    lines.append("last failure%s: %s" % (host, " ".join(hide_secrets(failure[name]) for name in ("state", "message") if failure.get(name))))
  if delay > 0: lines.append("instances failed, so Marathon delays the next start" + (" by %d s" % delay if timed_out else ""))
  elif queued.get("count"): lines.append(offer_status(queued.get("processedOffersSummary", {})))
  return ["%s: %s" % (app["id"], line) for line in lines]

def pending_lines(pending):
  # type: (list) -> list
  items = call_api("GET", "/v2/queue")[1].get("queue", [])
  queue = dict(((item.get("app") or item["pod"])["id"], item) for item in items)
  # List queued applications first, because the others may only be waiting for them.
  pending.sort(key=lambda app: app["id"] not in queue)
  lines = [line for app in pending[:MAX_LISTED] for line in status_lines(app, queue.get(app["id"], {}))]
  if pending[MAX_LISTED:]: lines.append("and %d more applications" % (len(pending) - MAX_LISTED))
  if time.time() >= deadline and any(app.get("deployments") for app in pending):
    lines.append("the new instances stay, and Marathon keeps trying; to go back, restore the last good definition and apply again")
  return lines

def log_addresses():
  # type: () -> None
  current = read(["tasks"])
  for app in statuses(current) if current else []:
    tasks = [task for task in app.get("tasks") or [] if task.get("state", "TASK_RUNNING") == "TASK_RUNNING"]
    addresses = sorted(", ".join("%s:%d" % (task["host"], port) for port in task.get("ports") or []) or task["host"] for task in tasks)
    for address in addresses[:MAX_LISTED]: log("%s runs on %s" % (app["id"], address))
    if addresses[MAX_LISTED:]: log("%s has %d more instances" % (app["id"], len(addresses) - MAX_LISTED))
    for url in config.get("addresses", {}).get(app["id"], []): log("%s is available at %s" % (app["id"], url))
