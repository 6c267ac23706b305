# Removes an application, a group, or a pod, and waits until its instances have stopped.

def remove():
  while read() is not None:
    answer = send_change("DELETE")
    if answer is None: continue
    status, response = answer
    if status in (200, 202):
      deployment = response.get("deploymentId")
      line = "%s: stopping instances (deployment %s)" % (resource_id, deployment)
      wait_until_done(lambda: [line for item in running_deployments() if item["id"] == deployment])
      log("removed " + resource_id)
      return
    if status != 404: fail("Marathon refused to remove %s: %s" % (resource_id, error_text(status, response)))
  log("%s is already removed" % resource_id)

if config.get("retain"): log("keeping %s, because its removal policy is RETAIN" % resource_id)
else: remove()
