# HTTP client for the API of a framework. It runs on one of the framework's machines, and reads JSON from standard input:
#
# - `endpoints`: URLs of the instances
# - `seconds`: timeout of the whole program
# - `certificate` (optional): file with the instances' certificate
# - `credentials` (optional): `file` and `variable` that contain the user and the password
# - `path` (optional): construct path for error messages
# - `ifLeft` (optional): advice to print if a removal fails

import base64, io, json, re, ssl, sys, time
try:
  from http.client import HTTPException
  from urllib.error import HTTPError
  from urllib.request import HTTPSHandler, ProxyHandler, Request, build_opener
except ImportError:
  from httplib import HTTPException
  from urllib2 import HTTPError, HTTPSHandler, ProxyHandler, Request, build_opener

PAUSE = 2
config = json.loads(getattr(sys.stdin, "buffer", sys.stdin).read().decode("utf-8"))
deadline = time.time() + config["seconds"]
endpoints = list(config["endpoints"])

def log(text, out=sys.stdout):
  out.write(text.encode("ascii", "backslashreplace").decode("ascii") + "\n")
  out.flush()

logged = set()
def log_once(text):
  if text not in logged: log(text)
  logged.add(text)

def fail(text):
  log("mesos-constructs: %s%s" % ("[%s] " % config["path"] if config.get("path") else "", text), sys.stderr)
  if "ifLeft" in config: log("mesos-constructs: " + config["ifLeft"], sys.stderr)
  sys.exit(1)

# Text from the framework must not show these. secret-env.py adds them.
secret_parts = set()  # type: set

def hide_secrets(text):
  # type: (str) -> str
  if not secret_parts: return text
  hidden = set()
  for size in set(map(len, secret_parts)):
    for start in range(len(text)):
      if text[start:start + size] in secret_parts: hidden.update(range(start, start + size))
  return "".join(letter if at not in hidden else "" if at - 1 in hidden else "(secret)" for at, letter in enumerate(text))

class Unavailable(Exception):
  pass

def headers(data):
  # type: (bytes) -> dict
  result = {"Accept": "application/json"}
  # A follower of Metronome forwards a missing body as an empty one, which its leader would parse as JSON and reject.
  if data is not None: result["Content-Type"] = "application/json"
  if config.get("credentials"):
    path, variable = config["credentials"]["file"], config["credentials"]["variable"]
    with io.open(path, encoding="utf-8") as lines:
      value = re.search('^%s="(.*)"$' % variable, lines.read(), re.M)
    if value is None: fail("%s does not set %s" % (path, variable))
    credentials = re.sub(r"\\(.)", r"\1", value.group(1)).encode("utf-8")
    result["Authorization"] = "Basic " + base64.b64encode(credentials).decode("ascii")
  return result

def opener():
  handlers = [ProxyHandler({})]
  if config.get("certificate"):
    context = ssl.create_default_context()
    context.load_verify_locations(config["certificate"])
    # X509_V_FLAG_PARTIAL_CHAIN: trust the certificate even if its issuer is unknown.
    context.verify_flags |= 0x80000
    handlers.append(HTTPSHandler(context=context))
  return build_opener(*handlers)

failed_writes = []
def send(endpoint, method, path, body):
  try:
    data = None if body is None else json.dumps(body).encode("utf-8")
    request = Request(endpoint + path, data, headers(data))
    request.get_method = lambda: method
    response = opener().open(request, timeout=30)
    status, text, deployment = response.getcode(), response.read(), response.info().get("Marathon-Deployment-Id")
  except HTTPError as error:
    status, text, deployment = error.code, error.read(), None
  except (EnvironmentError, HTTPException, ssl.CertificateError) as error:
    cause = error if isinstance(error, ssl.SSLError) else getattr(error, "reason", error)
    if isinstance(cause, (ssl.SSLError, ssl.CertificateError)) and re.search("certificate|match", str(cause)):
      fail("cannot verify the certificate of %s with %s: %s" % (endpoint, config.get("certificate"), cause))
    raise Unavailable("%s: %s" % (endpoint, error or type(error).__name__))
  try:
    document = json.loads(text.decode("utf-8"))
  except ValueError:
    document = {"message": text.decode("utf-8", "replace").strip()[:200]}
  if status == 401:
    fail("%s rejected the credentials (HTTP 401)" % endpoint)
  # Both frameworks return 500 for some invalid definitions, but also while their leader changes.
  is_failed_write = status == 500 and method in ("POST", "PUT")
  if is_failed_write: failed_writes.append(path)
  if status >= 500 and not (is_failed_write and failed_writes.count(path) >= 5):
    raise Unavailable("%s returned HTTP %d: %s" % (endpoint, status, hide_secrets(document.get("message") or "")))
  # For pods, only a header names the deployment.
  if deployment: document["deploymentId"] = deployment
  return status, document

# Retries only GET. A write can succeed although its response is lost, so the caller must read again first.
def call_api(method, path, body=None):
  while True:
    reasons = []
    for _ in range(len(endpoints)):
      try:
        return send(endpoints[0], method, path, body)
      except Unavailable as reason:
        reasons.append(str(reason))
        endpoints.append(endpoints.pop(0))
        if method != "GET": raise
    wait_or_fail("no instance is available: " + "; ".join(reasons))

def wait_or_fail(reason):
  if time.time() >= deadline: fail("timed out after %d s: %s" % (config["seconds"], reason))
  time.sleep(PAUSE)

def detail_lines(detail):
  # type: (object) -> list
  if isinstance(detail, list): return [line for item in detail for line in detail_lines(item)]
  if not isinstance(detail, dict): return ["%s" % detail]
  if "errors" not in detail: return [json.dumps(detail, sort_keys=True)]
  return ["%s: %s" % (detail.get("path") or "/", line) for line in detail_lines(detail["errors"])]

def error_text(status, response):
  # Marathon quotes the object that lacks a field, including the values of its variables.
  details = set(line.split(" on object: {")[0] for line in detail_lines(response.get("details") or []))
  return "\n  ".join(["%s (HTTP %d)" % (hide_secrets(response.get("message") or "no reason given"), status)] + sorted(map(hide_secrets, details)))
