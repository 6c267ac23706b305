# Creates or updates an application, a group, or a pod, and waits until all instances are healthy. An unchanged definition is a no-op.
# Marathon adds fields to a definition, so the input `comparison` lists the relevant fields with their defaults.

definition = config["definition"]
UNORDERED = ("acceptedResourceRoles", "constraints", "dependencies", "healthChecks", "httpStatusCodesForReady")

def groups(group):
  result = {group["id"]: {"dependencies": without_empty(sorted(group.get("dependencies") or []))}}
  for child in group.get("groups") or []: result.update(groups(child))
  return result

def rules(app_id):
  decided = config["decided"].get(app_id, [])
  return dict((field, rule) for field, rule in config["comparison"].items() if field not in decided)

# Adds the defaults that the catalogue cannot express: objects that Marathon always reports, and values that depend on other fields.
def with_pod_defaults(original):
  # type: (dict) -> dict
  pod = json.loads(json.dumps(original))
  for name in ("executorResources", "scaling", "scheduling"): pod.setdefault(name, {})
  disks = [volume["persistent"] for volume in pod.get("volumes", []) if "persistent" in volume]
  for disk in disks: disk.setdefault("type", "mount" if "profileName" in disk else "root")
  scheduling = pod["scheduling"]
  scheduling.setdefault("backoff", {})
  scheduling.setdefault("upgrade", {"minimumHealthCapacity": 0.5, "maximumOverCapacity": 0} if disks else {})
  if scheduling.setdefault("unreachableStrategy", "disabled" if disks else {}) != "disabled":
    scheduling["unreachableStrategy"] = dict(config["comparison"]["scheduling"]["unreachableStrategy"]["="], **scheduling["unreachableStrategy"])
  pod["networks"] = pod.get("networks") or [{"mode": "host"}]
  for container in pod.get("containers", []):
    # Marathon discards this field.
    container.pop("check", None)
    if pod["networks"][0].get("mode", "container") != "container":
      for endpoint in container.get("endpoints", []): endpoint.setdefault("hostPort", 0)
  return pod

# Returns the applications or the pod of a definition, normalized and by ID.
def comparable(resource):
  # type: (dict) -> dict
  by_id = applications(resource) if kind == "groups" else {resource_id: with_pod_defaults(resource) if kind == "pods" else resource}
  return dict((app_id, normalize(app, rules(app_id))) for app_id, app in by_id.items())

def differences(current, index, noun=""):
  old, new, lines = {} if current is None else index(current), index(definition), []
  for name in sorted(set(old) | set(new)):
    if name not in new: lines.append("removing " + noun + name)
    elif name not in old: lines.append("creating " + noun + name)
    else: lines += changes(name, old[name], new[name])
  return lines

# Before 1.4, an omitted field keeps its value, so the request must contain the default.
def request_body(current):
  body = dict(definition)
  if kind == "apps" and config["merges"] and current is not None:
    for field, rule in rules(resource_id).items():
      if field in body or normalize(current.get(field), rule) == normalize(None, rule): continue
      default = rule.get("=", [] if "*" in rule else None) if isinstance(rule, dict) else rule
      if default is None:
        fail("Marathon before 1.4 cannot unset %s of %s, which is %s; set a value, or use a new ID"
             % (field, resource_id, format_value(without_empty(current[field]))))
      body[field] = default
  return body

# Whether a running deployment does work that the new one would not take over.
def must_finish(current, deployment):
  # type: (dict, dict) -> bool
  # The deployment still stops the instances of a removed definition.
  if current is None: return True
  # A pod that is only scaled keeps its old instances, and Marathon has no request to restart it.
  if not restarts_pod(deployment, resource_id) or definition.get("scaling", {}).get("instances") == 0: return False
  return comparable(dict(current, scaling={})) == comparable(dict(definition, scaling={}))

def deploy():
  while True:
    current = read()
    if current and kind == "pods": current = current["spec"]
    lines = differences(current, comparable) + (differences(current, groups, "the group ") if kind == "groups" else [])
    if not lines:
      log("%s is up to date" % resource_id)
      return
    for line in lines: log_once(line)
    update = "&partialUpdate=false" if kind == "apps" and not config["merges"] else ""
    answer = send_change("PUT", update, request_body(current), lambda deployment, current=current: must_finish(current, deployment))
    if answer is None: continue
    status, response = answer
    if status not in (200, 201): fail("Marathon rejected %s: %s" % (resource_id, error_text(status, response)))
    log("started deployment %s" % response.get("deploymentId"))
    return

# Marathon deploys only what a request changes. After a canceled deployment, the other applications would keep their old instances.
left_behind, restarted = set(), set()
def restart_left_behind(pending):
  # type: (list) -> None
  is_idle = kind != "pods" and not any(app.get("deployments") for app in pending)
  found = set(app["id"] for app in pending if is_idle and (counts(app)[2] or app["id"] in interrupted)) - restarted
  # Two polls must agree, because Marathon reads instances and deployments at different moments.
  for app_id in sorted(found & left_behind):
    try: status, _ = call_api("POST", "/v2/apps%s/restart?force=false" % app_id, {})
    except Unavailable: continue
    if status == 200:
      log("restarting %s, because a canceled deployment did not finish it" % app_id)
      restarted.add(app_id)
  left_behind.clear()
  left_behind.update(found)

def progress():
  # type: () -> list
  current = read()
  if current is None: return ["%s no longer exists in Marathon" % resource_id]
  pending = [app for app in statuses(current) if not is_ready(app)]
  restart_left_behind(pending)
  return pending_lines(pending) if pending else []

deploy()
wait_until_done(progress)
log("%s is deployed and healthy" % resource_id)
log_addresses()
