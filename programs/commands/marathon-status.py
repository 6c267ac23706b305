# Reports the leader of Marathon, its running deployments, and its applications and pods with fewer healthy instances of their current version
# than it wants. Requires api-client.py, marathon-counts.py, and report.py.

import calendar

MAX_DEPLOYMENTS = 20

def get(path):
  # type: (str) -> object
  status, document = call_api("GET", path)
  if status != 200: fail("GET %s: %s" % (path, error_text(status, document)))
  return document

def health(app):
  # type: (dict) -> dict
  _, healthy, outdated = counts(app)
  return {"id": app["id"], "healthy": healthy, "wanted": app["instances"], "outdated": outdated}

# The version of a deployment is the time of its start.
def summary(deployment):
  # type: (dict) -> dict
  started = calendar.timegm(time.strptime(deployment["version"][:19], "%Y-%m-%dT%H:%M:%S"))
  return {"first": affected(deployment)[0], "count": len(affected(deployment)), "minutes": max(int(time.time() - started) // 60, 0)}

deployments = [item for item in get("/v2/deployments") if affected(item)]
apps = get("/v2/apps?embed=apps.counts&embed=apps.taskStats")["apps"]
# Marathon has pods since 1.4.
status, pods = call_api("GET", "/v2/pods/::status")
if status == 200: apps += [pod_as_application(pod, deployments) for pod in pods]
unhealthy = sorted((item for item in map(health, apps) if item["healthy"] < item["wanted"]), key=lambda item: item["id"])
report({
  "leader": get("/v2/leader")["leader"].split(":")[0],
  "applications": len(apps),
  "unhealthy": unhealthy[:MAX_LISTED],
  "unhealthyCount": len(unhealthy),
  "deployments": [summary(item) for item in sorted(deployments, key=lambda item: item["version"])[:MAX_DEPLOYMENTS]],
})
