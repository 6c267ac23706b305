# Keeps Marathon's applications available while agents are drained.
#
# Before an agent is drained, a file on this master records each application that has healthy instances there. The entry stays until the
# application has as many healthy instances as before. The file outlives a failed apply, and all pools share it. An entry has these fields:
#
# - `name`, and `wanted`: the number of healthy instances before the drain
# - `since`: the time of the first drain
# - `hiddenCheck`: see `has_hidden_check`
# - `drained`: host names by agent ID, or the name of their Auto Scaling group. Instances on these agents do not count, unless the ID is also in `back`
# - `changes`: by Auto Scaling group, the configuration whose rollout last ended instances

import contextlib, os

RECORD = "/var/lib/mesos-constructs/recovering-applications.json"

class Recovering(Exception):
  """Applications are not healthy yet. The arguments are their descriptions, and further advice."""

def listing(names):
  # type: (list) -> str
  return "; ".join(sorted(names)[:20]) + ("; and %d more" % (len(names) - 20) if len(names) > 20 else "")

@contextlib.contextmanager
def locked_record(path=RECORD):
  with open("/run/mesos-constructs-recovery.lock", "w") as lock_file:
    fcntl.flock(lock_file, fcntl.LOCK_EX)
    record = {}
    if os.path.exists(path):
      with open(path) as stream: record = json.load(stream)
    yield record
    if record:
      if not os.path.isdir(os.path.dirname(path)): os.makedirs(os.path.dirname(path))
      with open(path + ".new", "w") as stream:
        json.dump(record, stream)
        stream.flush()
        os.fsync(stream.fileno())
      os.rename(path + ".new", path)
    elif os.path.exists(path): os.remove(path)

def serving(application, entry):
  # type: (Application, dict) -> list
  """The agent ID of each healthy instance that no drain will end."""
  if application is None: return []
  return [each for each in application.healthy(entry["since"], entry["hiddenCheck"]) if each not in entry["drained"] or each in entry["back"]]

def progress(application, entry):
  # type: (Application, dict) -> str
  text = "%s has %d of %d healthy instances" % (entry["name"], len(serving(application, entry)), entry["wanted"])
  return text if application is None or application.connected else text + ", and its Marathon is not connected"

def forget_recovered(record, applications, removed_frameworks):
  for key, entry in list(record.items()):
    application = applications.get(key)
    healthy = len(serving(application, entry))
    if healthy >= entry["wanted"]: outcome = "is healthy again"
    elif key.split()[0] in removed_frameworks: outcome = "was removed with its framework"
    elif application and healthy == len(application.instances) and application.was_reduced(entry["since"], entry["drained"]): outcome = "was scaled down or removed"
    else: continue
    log("%s %s" % (record.pop(key)["name"], outcome))

def is_inherited(entry, group, change):
  # type: (dict, str | None, str | None) -> bool
  """Whether an earlier change of the group left the entry. This change may be the repair, so it cannot wait for that recovery."""
  return change is not None and entry.get("changes", {}).get(group, change) != change

def admit(candidates, frameworks, group=None, change=None):
  # type: (list, dict, str | None, str | None) -> tuple
  """Returns the IDs of the agents that can be drained now, and descriptions of the applications that hold the other agents back."""
  admitted, holding, stopping, unchecked = [], set(), [], set()
  with locked_record() as record:
    applications, removed_frameworks, visible = applications_in(frameworks)
    forget_recovered(record, applications, removed_frameworks)
    entries, places = {}, {}
    for key, application in applications.items():
      entries[key] = record.get(key) or {"name": application.name, "wanted": 0, "since": time.time(), "hiddenCheck": application.has_hidden_check(), "drained": {}, "back": []}
      places[key] = serving(application, entries[key])
    for agent in sorted(candidates, key=lambda each: each["hostname"]):
      here = [key for key in places if agent["id"] in places[key]]
      last = [key for key in here if set(places[key]) == set([agent["id"]])]
      # Only an application that has already lost instances can expect new ones on other agents.
      waiting = [key for key in last if len(places[key]) < entries[key]["wanted"]]
      holding.update(waiting)
      if waiting: continue
      admitted.append(agent["id"])
      if agent["id"] not in visible: log("warning: %s sees no tasks on %s, so the update cannot wait for them; check viewFrameworks and viewTasks in the masters' ACLs" % (principal, agent["hostname"]))
      stopping += ["%s (%d on %s)" % (entries[key]["name"], len(places[key]), agent["hostname"]) for key in last]
      for key in here:
        entry = record[key] = entries[key]
        entry["wanted"] = max(0 if is_inherited(entry, group, change) else entry["wanted"], len(places[key]))
        if change: entry.setdefault("changes", {})[group] = change
        entry["drained"][agent["id"]] = group or agent["hostname"]
        entry["back"] = [each for each in entry["back"] if each != agent["id"]]
        places[key] = [each for each in places[key] if each != agent["id"]]
        if not applications[key].has_check(): unchecked.add(entry["name"])
  if stopping: log("warning: these applications stop until Marathon replaces their instances, because one agent runs all healthy ones: %s. To avoid this, run two or more with the constraint hostname:UNIQUE" % listing(stopping))
  if unchecked: log("Mesos runs no health check for these applications, so new instances count as healthy after %d seconds: %s" % (SETTLE_SECONDS, listing(unchecked)))
  return admitted, [progress(applications[key], entries[key]) for key in holding]

def check_recovery(active, change=None):
  # type: (list, str | None) -> None
  """Raises Recovering for the applications that lost instances in this batch. `active` has the IDs of its updated agents. With `change`, it skips inherited entries."""
  names = set(params["agents"].split())
  with locked_record() as record:
    own = [key for key, entry in record.items() if set(entry["drained"].values()) & names]
    if not own: return
    for entry in map(record.get, own): entry["back"] = sorted(set(entry["back"] + [each for each in active if entry["drained"].get(each) in names]))
    applications, removed_frameworks, _ = applications_in(read_frameworks())
    forget_recovered(record, applications, removed_frameworks)
    waiting = [progress(applications.get(key), record[key]) for key in own if key in record and not is_inherited(record[key], params["agents"], change)]
  if waiting: raise Recovering(waiting, "")

def wait_for_applications(attempt, stage=lambda: None):
  """Repeats a function while it raises Recovering. The timeout starts again when stage() changes."""
  starts, logged, waiting, advice = {}, None, [], ""
  while True:
    try: return attempt()
    except Recovering as error:
      waiting, advice = error.args
      reason = listing(waiting)
    except RetryableError as error: reason = listing(waiting + [str(error)])
    except ApiError as error: fail("%s: Mesos returned %s: %s; see the log of the leading master" % error.args)
    if reason != logged: log("waiting: " + reason)
    logged = reason
    if time.time() > starts.setdefault(stage(), time.time()) + params["healthSeconds"]:
      fix = "Repair the applications or raise healthTimeout of the agents' access, and apply again. To continue without them, first run `sudo rm %s` on %s"
      fail("%s; timed out after %d seconds. %s%s" % (reason, params["healthSeconds"], advice, params.get("advice") or fix % (RECORD, socket.gethostname())))
    time.sleep(3)
