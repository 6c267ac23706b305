# Lets Metronome's jobs finish before a drain. A run that a drain kills counts as failed, and Metronome does not repeat it by default.

class JobsRunning(Exception):
  """Runs of jobs are active on agents that must be drained. The argument lists them."""

def job_runs(agents, frameworks):
  # type: (list, dict) -> list
  hostnames, runs = dict((agent["id"], agent["hostname"]) for agent in agents), []
  for framework, task in running_tasks(frameworks):
    match = MARATHON_TASK.match(task["id"])
    if match and METRONOME_RUN.search(match.group(1)) and task["slave_id"] in hostnames:
      job = METRONOME_RUN.sub("", match.group(1)).replace("_", ".")
      runs.append("%s of %s on %s" % (job, framework["name"], hostnames[task["slave_id"]]))
  return runs

def check_jobs(runs, since):
  # type: (list, dict) -> None
  """Raises JobsRunning for at most the grace period. Then it warns once about each run."""
  if runs and time.time() < since.setdefault("jobs", time.time()) + params["grace"]: raise JobsRunning(listing(runs))
  unnamed = set(runs) - since.setdefault("named jobs", set())
  if unnamed: log("warning: the drain has waited %d seconds, and now ends these jobs: %s. To let them finish, raise maxGracePeriod" % (params["grace"], listing(unnamed)))
  since["named jobs"] |= unnamed

def wait_for_jobs(attempt):
  """Repeats a function while it raises JobsRunning."""
  logged = None
  while True:
    try: return attempt()
    except JobsRunning as error: runs = error.args[0]
    if runs != logged: log("waiting for jobs to finish: " + runs)
    logged = runs
    time.sleep(3)
