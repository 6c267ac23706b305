# Counts the instances of Marathon's applications and pods. During a release, only those of the new version count.

def affected(deployment):
  # type: (dict) -> list
  return sorted(deployment.get("affectedApps", []) + deployment.get("affectedPods", []))

def restarts_pod(deployment, pod_id):
  # type: (dict, str) -> bool
  if pod_id not in deployment.get("affectedPods", []): return False
  return any(action.get("pod") == pod_id and action["action"] == "RestartPod" for step in deployment["steps"] for action in step["actions"])

# Marathon writes the time of a version with and without trailing zeros.
def version_digits(text):
  # type: (str) -> str
  return re.sub(r"\D", "", text.split("::versions/")[-1]).rstrip("0")

# Converts the status of a pod to the fields of an application's status.
def pod_as_application(pod, deployments):
  # type: (dict, list) -> dict
  running = [item for item in pod.get("instances", []) if item["status"] in ("STABLE", "DEGRADED")]
  stable = lambda instances: len([item for item in instances if item["status"] == "STABLE"])
  ports = lambda instance: [endpoint["allocatedHostPort"] for container in instance.get("containers", [])
                            for endpoint in container.get("endpoints", []) if "allocatedHostPort" in endpoint]
  own = [item for item in deployments if pod["id"] in item.get("affectedPods", [])]
  # Scaling also changes the version of a pod, but keeps its instances.
  is_restarting = any(restarts_pod(item, pod["id"]) for item in own)
  old = [item for item in running if is_restarting and version_digits(item["specReference"]) != version_digits(pod["spec"]["version"])]
  history = pod.get("terminationHistory")
  return {
    "id": pod["id"],
    "instances": pod["spec"]["scaling"]["instances"],
    "healthChecks": True,
    "tasksRunning": len(running),
    "tasksHealthy": stable(running),
    "tasksStats": {"withOutdatedConfig": {"stats": {"counts": {"running": len(old), "healthy": stable(old)}}}},
    "tasks": [{"host": item.get("agentHostname"), "ports": ports(item)} for item in running],
    "deployments": own,
    "lastTaskFailure": history and max(history, key=lambda item: item["terminatedAt"]),
  }

# Returns how many instances of the current version run, how many of those are healthy, and how many of older versions run.
def counts(app):
  # type: (dict) -> tuple
  # Marathon 1.9 renamed this field, but not the value of `embed` that requests it.
  old = app.get("tasksStats", app.get("taskStats", {})).get("withOutdatedConfig", {}).get("stats", {}).get("counts", {})
  running = app.get("tasksRunning", 0) - old.get("running", 0)
  return running, app.get("tasksHealthy", 0) - old.get("healthy", 0) if app.get("healthChecks") else running, old.get("running", 0)
