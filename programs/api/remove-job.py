# Removes a job. Waits for active runs, or stops them if `stopCurrentJobRuns` is set. `dependents` has the jobs of the same stack that
# depended on it at the last apply. `imported` has the current stack's dependents of each job that it does not deploy. Its key is empty
# for IDs that are known only after apply.

resource_id = config["id"]
resource_path = "/v1/jobs/" + resource_id

def read(job_id):
  # type: (str) -> dict
  status, response = call_api("GET", "/v1/jobs/%s?embed=schedules" % job_id)
  if status not in (200, 404): fail("cannot read %s from Metronome: %s" % (job_id, error_text(status, response)))
  return response if status == 200 else None

def remove_schedules(job):
  # type: (dict) -> None
  for schedule in job.get("schedules") or []:
    status, response = call_api("DELETE", "%s/schedules/%s" % (resource_path, schedule["id"]))
    if status not in (200, 404): fail("Metronome refused to remove the schedule of %s: %s" % (resource_id, error_text(status, response)))
    log("removed the schedule %s of %s" % (schedule["id"], resource_id))

def remove_dependencies(job, is_removed):
  # type: (dict, object) -> None
  old = job.get("dependencies") or []
  kept = [item for item in old if not is_removed(item["id"])]
  if kept == old: return
  fields = dict((name, job[name]) for name in ("id", "description", "labels", "run") if name in job)
  status, _ = call_api("PUT", "/v1/jobs/" + job["id"], dict(fields, dependencies=kept))
  # An error's text could quote the job's secrets.
  if status != 200: log_once("cannot change the dependencies of %s (HTTP %d)" % (job["id"], status))
  else: log("%s no longer depends on %s" % (job["id"], ", ".join(item["id"] for item in old if item not in kept)))

# Returns why the job is still there, or None.
def try_to_remove(job, dependents):
  # type: (dict, list) -> str
  # If runs overlap, there is no moment without one until nothing starts new runs.
  remove_schedules(job)
  status, response = call_api("DELETE", "%s?stopCurrentJobRuns=%s" % (resource_path, "true" if config["stopCurrentJobRuns"] else "false"))
  if status in (200, 404): return None
  if status != 409: fail("Metronome refused to remove %s: %s" % (resource_id, error_text(status, response)))
  remove_dependencies(job, lambda _: True)
  # Terraform updates the dependents only after this removal, which Metronome refuses until then.
  for dependent in filter(None, map(read, dependents)): remove_dependencies(dependent, lambda name: name == resource_id)
  log_once(error_text(status, response))
  return "cannot remove %s, which starts no new runs: %s" % (resource_id, error_text(status, response))

def remove(imported):
  # type: (dict) -> None
  if config.get("retain"): return log("keeping %s, because its removal policy is RETAIN" % resource_id)
  job = read(resource_id)
  if job is None: return log("%s is already removed" % resource_id)
  if imported.get(resource_id):
    fail("cannot remove %s, because the stack still has it in the dependencies of %s; remove it there, or deploy %s with RemovalPolicy.RETAIN before you import it"
      % (resource_id, ", ".join(imported[resource_id]), resource_id))
  dependents = [name for name in config.get("dependents", []) if name not in imported.get("", [])]
  while job is not None:
    try: reason = try_to_remove(job, dependents)
    except Unavailable as error: reason = str(error)
    if reason is None: break
    wait_or_fail(reason)
    job = read(resource_id)
  log("removed " + resource_id)
