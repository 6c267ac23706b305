# The first part of the filter between Traefik and Marathon: which tasks get requests. Runs with Python 2.7 and 3.
#
# Marathon stops an old task as soon as a new one is healthy, which can be before Traefik has the new one. So during a rolling deployment, the
# filter runs the checks of new tasks too, and much more often than Marathon does.

import json, os, re, socket, ssl, sys, threading, time
try:
  from http.server import BaseHTTPRequestHandler
  from socketserver import ThreadingTCPServer
except ImportError:
  from BaseHTTPServer import BaseHTTPRequestHandler
  from SocketServer import ThreadingTCPServer

config = json.load(open(sys.argv[1]))
lock = threading.Lock()
# By task ID. Marathon shows only the checks of the newest version, and a new leader has no results at first.
known = None
# By task ID and kind of check: whether the filter's own check passes.
probes = {}

def background(function, *arguments):
  # type: (object, *object) -> None
  thread = threading.Thread(target=function, args=arguments)
  thread.daemon = True
  thread.start()

def is_current(app, task):
  # type: (dict, dict) -> bool
  # Scaling changes the version too, and a rollback returns to an earlier one.
  versions = app.get("versionInfo", {}).get("lastConfigChangeAt") or app.get("version"), task.get("version"), app.get("version")
  first, own, last = [re.sub(r"\D", "", version or "").ljust(17, "0") for version in versions]
  return all(versions) and first <= own <= last

def ports_of(app):
  # type: (dict) -> list
  container = app.get("container") or {}
  return container.get("portMappings") or (container.get("docker") or {}).get("portMappings") or app.get("portDefinitions") or []

def address(app, task, check):
  # type: (dict, dict, dict) -> tuple
  ports = ports_of(app)
  if "portName" in check: index = [port.get("name") for port in ports].index(check["portName"])
  elif check.get("port"): index = [port.get("containerPort", port.get("port")) for port in ports].index(check["port"])
  else: index = check.get("portIndex", 0)
  on_agent = ["hostPort" in port or "containerPort" not in port for port in ports]
  if on_agent[index]: return task["host"], task["ports"][sum(on_agent[:index])]
  return task["ipAddresses"][0]["ipAddress"], ports[index]["containerPort"]

def passes(check, target):
  # type: (dict, tuple) -> bool
  try:
    connection = socket.create_connection(target, check.get("timeoutSeconds", 20))
    if "TCP" in check["protocol"]: return True
    # Marathon and Mesos do not verify the certificates of tasks either.
    if "HTTPS" in check["protocol"]: connection = ssl._create_unverified_context().wrap_socket(connection)
    path = "/" + check.get("path", "").lstrip("/")
    connection.sendall(("GET %s HTTP/1.1\r\nHost: %s:%d\r\nConnection: close\r\n\r\n" % ((path,) + target)).encode("utf-8"))
    # Mesos follows redirects, so a redirect proves nothing.
    return int(connection.makefile("rb").read(65536)[9:12]) in check.get("httpStatusCodesForReady", range(200, 300))
  except (EnvironmentError, ValueError):
    return False

def repeat(key, result, targets):
  # type: (tuple, list, list) -> None
  while probes.get(key) is result:
    passed = all(passes(*each) for each in targets)
    if passed != result[0]:
      result[0] = passed
      announce()
    time.sleep(2 if passed else 0.2)

def probe(app, task, kind, wanted):
  # type: (dict, dict, str, set) -> bool
  key = task["id"], kind
  if key not in probes:
    if any("COMMAND" in check.get("protocol", "COMMAND") for check in app[kind]): return False
    try: targets = [(check, address(app, task, check)) for check in app[kind]]
    except (LookupError, ValueError): return False
    probes[key] = [False]
    background(repeat, key, probes[key], targets)
  wanted.add(key)
  return probes[key][0]

def judge(app, task):
  # type: (dict, dict) -> dict
  # `healthy` is None until Marathon has a verdict. `checks` is None if they are unknown. `doubt` marks a task that may have served before.
  current, checks = is_current(app, task), app.get("healthChecks") or []
  state = (known or {}).get(task["id"]) or {
    "healthy": None, "checks": len(checks) if current else None, "doubt": not current or known is None and not app.get("deployments")}
  results = [result for result in task.get("healthCheckResults") or [] if result]
  failed = [result for result in results if not result["alive"]]
  # During the grace period, Marathon shows failures without counting them.
  if failed and (state["healthy"] or any(result.get("consecutiveFailures", 1) for result in failed)): state["healthy"] = False
  elif not failed and len(results) >= (min(len(checks), 1) if state["checks"] is None else state["checks"]): state["healthy"] = True
  state["doubt"] = state["doubt"] and not failed
  return state

def keep_healthy(apps):
  # type: (list) -> None
  global known
  states, wanted = {}, set()
  for app in apps:
    running = [task for task in app["tasks"] if task.get("state", "TASK_RUNNING") == "TASK_RUNNING"]
    is_rolling = app.get("deployments") and not all(is_current(app, task) for task in running)
    healthy, doubtful = [], []
    for task in running:
      state = states[task["id"]] = judge(app, task)
      is_new = is_rolling and is_current(app, task)
      if state["healthy"] or state["healthy"] is None and is_new and probe(app, task, "healthChecks", wanted): healthy.append(task)
      elif state["healthy"] is None and state["doubt"]: doubtful.append(task)
      # Marathon has no event for a task that becomes ready.
      if is_new and config["readiness"] and app.get("readinessChecks") and probe(app, task, "readinessChecks", wanted):
        app["readinessCheckResults"] = [{"taskId": task["id"], "ready": True}] + (app.get("readinessCheckResults") or [])
    app["tasks"] = healthy or doubtful
    # Traefik before 1.4 would drop the tasks without results.
    for task in app["tasks"]: task["healthCheckResults"] = [{"alive": True}]
  known = states
  for key in set(probes) - wanted: del probes[key]

def unavailable(app):
  # type: (dict) -> dict
  # Traefik 2 drops the routes of an application without tasks, and answers 404. These routes answer 503, and yield to all others.
  labels, prefix = app.get("labels") or {}, "unavailable" + app["id"].replace("/", "_").replace(".", "__")
  own = [name for name in labels if re.match(r"(?i)traefik\.(http|tcp|udp)\.", name)]
  options = [match for match in (re.match(r"(?i)traefik\.http\.routers\.([^.]+)\.(.+)", name) for name in own) if match]
  if not options and (not ports_of(app) or any(re.match(r"(?i)traefik\.(tcp|udp)", name) for name in own)): return app
  result = {name: value for name, value in labels.items() if name not in own}
  result["traefik.http.services.%s.loadbalancer.server.port" % prefix] = "1"
  router = "traefik.http.routers." + prefix + "_%s.%s"
  result.update((router % match.groups(), labels[match.string]) for match in options if re.match(r"(?i)rule|entrypoints|tls", match.group(2)))
  for name in [match.group(1) for match in options] or [""]:
    result.update({router % (name, "service"): config["unavailable"], router % (name, "priority"): "1"})
  return {"id": app["id"], "labels": result, "constraints": app.get("constraints"), "tasks": [{"state": "TASK_RUNNING", "host": "localhost"}]}
