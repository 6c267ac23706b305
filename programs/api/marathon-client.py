# Shared by the programs that deploy and remove applications, groups, and pods. `kind` is "apps", "groups", or "pods". Requires marathon-counts.py.

kind, resource_id = config["kind"], config["id"]
resource_path = "/v2/%s%s" % (kind, resource_id)
# The IDs of the applications and pods whose deployment this program has canceled.
interrupted = set()  # type: set

# Returns the application, the group, or the status of the pod. Returns None if it does not exist.
def read(embed=("counts", "deployments", "lastTaskFailure", "taskStats")):
  names = ["app." + name for name in embed] if kind == "apps" else ["group.groups", "group.apps"] + ["group.apps." + name for name in embed]
  status, response = call_api("GET", resource_path + ("::status" if kind == "pods" else "?embed=" + "&embed=".join(names)))
  if status == 404: return None
  if status != 200: fail("cannot read %s from Marathon: %s" % (resource_id, error_text(status, response)))
  if ("app" if kind == "apps" else "id") not in response: fail("Marathon's API reserves the path %s; use a different ID" % resource_path)
  return response["app"] if kind == "apps" else response

def running_deployments():
  # type: () -> list
  status, response = call_api("GET", "/v2/deployments")
  return response if status == 200 else []

def affects_others(deployment):
  # type: (dict) -> bool
  return any(name != resource_id and not (kind == "groups" and name.startswith(resource_id.rstrip("/") + "/")) for name in affected(deployment))

def lock_text(deployments):
  # type: (list) -> str
  return " and ".join(item["id"] + (" of " + ", ".join(affected(item)) if affected(item) else "") for item in deployments)

# Sends a change, and returns the status and the response. Returns None after a pause if the caller must read again and retry.
# The change replaces deployments that affect nothing else, because a release that never becomes healthy would block its own repair.
def send_change(method, query="", body=None, must_finish=lambda deployment: False):
  # type: (str, str, dict, object) -> tuple
  request = lambda force: call_api(method, "%s?force=%s%s" % (resource_path, "true" if force else "false", query), body)
  try:
    status, response = request(config.get("force"))
    if status == 409 and response.get("deployments"):
      running = dict((item["id"], item) for item in running_deployments())
      locks = [running.get(item["id"], item) for item in response["deployments"]]
      if any(item["id"] not in running or affects_others(item) or must_finish(item) for item in locks):
        return wait_for("%s is locked by the deployment %s; wait for it, or %s" % (resource_id, lock_text(locks),
          "cancel it with DELETE /v2/deployments/<id>" if method == "DELETE" else "set force: true to cancel it"))
      log_once("replacing the unfinished deployment " + " and ".join(item["id"] for item in locks))
      interrupted.update(name for item in locks for name in affected(item))
      status, response = request(True)
  except Unavailable as reason:
    return wait_or_fail(str(reason))
  if status == 403 and "deployments" in response.get("message", ""):
    return wait_for("Marathon has too many deployments to start one for %s: %s" % (resource_id, hide_secrets(response["message"])))
  return status, response

def wait_for(reason):
  # type: (str) -> None
  log_once(reason)
  wait_or_fail(reason)

# Waits until `pending` returns no lines twice in a row, because older versions of Marathon list a new deployment late.
# Prints only changed lines, and at most after every fifth poll.
def wait_until_done(pending):
  done, printed, next_report = 0, [], 0
  while done < 2:
    timed_out = time.time() >= deadline
    lines = pending()
    done = 0 if lines else done + 1
    if lines and next_report <= time.time() < deadline:
      for line in lines:
        if line not in printed: log(line)
      printed, next_report = lines, time.time() + 4.5 * PAUSE
    # A poll that starts after the deadline has more details.
    if lines and timed_out: wait_or_fail("\n  ".join(lines))
    elif done < 2: time.sleep(PAUSE)
