# Client for the Mesos operator API, for Python 2.7 and 3. It runs on a master's machine and reads its parameters as JSON. `masters` has the
# masters' addresses.
#
# The client waits for a leader with a recovered registry, and contacts only machines that the stack names. It reads the state again before
# it repeats a request, because a change can succeed even if its response is lost.

import base64, fcntl, io, json, re, socket, ssl, sys, time
try:
  from http.client import HTTPConnection, HTTPException, HTTPSConnection
  from urllib.parse import urlencode
except ImportError:
  from httplib import HTTPConnection, HTTPException, HTTPSConnection
  from urllib import urlencode

# Before Python 3.7, a host name mismatch is not an SSLError.
CertificateError = getattr(ssl, "CertificateError", ssl.SSLError)

params = json.loads(getattr(sys.stdin, "buffer", sys.stdin).read().decode("utf-8"))
masters, removing = params["masters"], params.get("remove", False)
scheme, tls = masters["scheme"], masters.get("tls")

class RetryableError(Exception):
  """A temporary failure."""

class ApiError(Exception):
  """An error response. The arguments are the request, the status, and the response body."""

def log(text, stream=sys.stdout):
  line = "mesos-constructs: %s\n" % text
  stream.flush()
  getattr(stream, "buffer", stream).write(line if isinstance(line, bytes) else line.encode("utf-8"))
  stream.flush()

def fail(text):
  for line in [text] + ([params["ifLeft"]] if "ifLeft" in params else []): log(line, sys.stderr)
  sys.exit(1)

def tls_context():
  if not tls: return None
  try:
    # Verify the server's name, and offer this machine's certificate to masters that require one.
    context = ssl.create_default_context(cafile=tls["authority"])
    context.load_cert_chain(tls["certificate"], tls["key"])
  except EnvironmentError as error: fail("cannot use the certificates of this machine, %s: %s" % (", ".join(sorted(tls.values())), error))
  return context

def read_credential():
  if "operator" not in masters: return None
  try:
    with io.open(masters["operator"], encoding="utf-8") as stream: return json.load(stream)
  except (EnvironmentError, ValueError) as error:
    fail("cannot read the operator's credential: %s; see systemctl status secrets.service on %s" % (error, socket.gethostname()))

context, credential = tls_context(), read_credential()
principal = "the principal %s" % credential["principal"] if credential else "an unauthenticated client"

def headers(host):
  # type: (str) -> dict
  result = {"Accept": "application/json"}
  if credential:
    # Agents of a closed cluster have their own login, and must not learn the operator's secret.
    login = credential if host.lower() in masters["hosts"] else credential.get("agents", credential)
    result["Authorization"] = "Basic " + str(base64.b64encode(("%s:%s" % (login["principal"], login["secret"])).encode("utf-8")).decode("ascii"))
  return result

def send(host, port, method, path, body=None, kind=None, timeout=10, on_tls_error=fail, context=context):
  """Returns the response and its body. Does not follow redirects."""
  reason, connection = "%s %s://%s:%s%s" % (method, scheme, host, port, path), None
  try:
    connection = HTTPSConnection(str(host), port, timeout=timeout, context=context) if context else HTTPConnection(str(host), port, timeout=timeout)
    connection.request(method, str(path), body, dict(headers(host), **({"Content-Type": kind} if kind else {})))
    response = connection.getresponse()
    return response, response.read().decode("utf-8", "replace").strip()
  except (EnvironmentError, HTTPException, CertificateError) as error:
    reason = "%s: %s" % (reason, error if str(error) else type(error).__name__)
    # Retrying cannot fix a certificate error.
    if context and (isinstance(error, CertificateError) or "certificate" in reason.lower()): on_tls_error("%s; its certificate must match that host name and be signed by the CA in %s" % (reason, tls["authority"]))
    # While a cluster switches to TLS, some daemons do not have it yet.
    if context and masters.get("downgrade") and method == "GET": return send(host, port, method, path, timeout=timeout, context=None)
    raise RetryableError(reason)
  finally:
    if connection: connection.close()

def fail_unauthorized(request):
  fail("%s: Mesos rejected %s; set authentication.operator to a credential that the running masters accept" % (request, principal))

def leader():
  """Returns the leading master's name and port, once it has recovered its registry."""
  reasons = []
  for host in masters["hosts"]:
    try: response, _ = send(host, masters["port"], "GET", "/redirect")
    except RetryableError as error:
      reasons.append(str(error))
      continue
    if response.status != 307:
      reasons.append("%s reports no leader" % host)
      continue
    location = response.getheader("Location", "")
    match = re.match(r"(?:%s:)?//([^/:]+):(\d+)/?$" % scheme, location)
    if not match or match.group(1).lower() not in masters["hosts"]:
      fail("%s redirects to %s, which is not a configured master; expected one of %s" % (host, location, ", ".join(masters["hosts"])))
    name, port = match.group(1), int(match.group(2))
    response, text = send(name, port, "POST", "/api/v1", '{"type":"GET_HEALTH"}', "application/json")
    if response.status == 401: fail_unauthorized("POST %s://%s:%s/api/v1" % (scheme, name, port))
    if response.status != 200: raise RetryableError("the leading master %s is not healthy: %s %s" % (name, response.status, text))
    return name, port
  raise RetryableError("found no leading master: %s" % "; ".join(reasons))

cached_leader = []

def call_leader(method, path, body=None, form=None):
  """Sends a request to the leading master. Parses the response if it is JSON."""
  if not cached_leader: cached_leader.append(leader())
  host, port = cached_leader[0]
  kind, data = (None, None) if body is None else ("application/json", json.dumps(body, sort_keys=True))
  if form:
    # Mesos expects JSON in all fields except slaveId.
    form = [(field, value if field == "slaveId" else json.dumps(value, sort_keys=True)) for field, value in form]
    kind, data = "application/x-www-form-urlencoded", urlencode(form)
  request = "%s %s://%s:%s%s%s" % (method, scheme, host, port, path, " %s" % (" ".join("%s=%s" % field for field in form) if form else data) if data else "")
  try: response, text = send(host, port, method, path, data, kind)
  except RetryableError:
    del cached_leader[:]
    raise
  status = response.status
  if status in (307, 503):
    del cached_leader[:]
    raise RetryableError("%s: %s %s" % (request, status, text or "this master is no longer the leader"))
  if status == 401: fail_unauthorized(request)
  if status == 403: fail("%s: Mesos denied access to %s; the masters' ACLs must allow %s" % (request, principal, " and ".join(params["acls"])))
  if status not in (200, 202): raise ApiError(request, status, text)
  try: return json.loads(text)
  except ValueError: return text

def reconcile(plan, advice=lambda status: "see the log of the leading master", lock_file=None):
  """Applies the changes from plan(), each a description and a function, until none remain.

  Without a lock file, an accepted change is sent only once, even if Mesos is slow to show it. With a lock file, local programs cannot
  interfere between reading and writing. A missing change was then overwritten, and is sent again."""
  end, logged, sent, conflicts = time.time() + params["seconds"], [], [], 0
  while True:
    try:
      if lock_file: fcntl.flock(lock_file, fcntl.LOCK_EX)
      changes = plan()
      if not changes: break
      wait = any(text in sent for text, _ in changes) if lock_file else all(text in sent for text, _ in changes)
      for text, apply_change in changes:
        if text in sent and not lock_file: continue
        if text not in logged: log(text)
        logged.append(text)
        apply_change()
        sent.append(text)
      reason = "Mesos accepted the change, but it is not visible to %s: %s" % (principal, "; ".join(text for text, _ in changes))
    except RetryableError as error: reason, wait = str(error), True
    except ApiError as error:
      reason, wait, conflicts = "%s: Mesos returned %s: %s; %s" % (error.args + (advice(error.args[1]),)), True, conflicts + 1
      # Retry conflicts, because resources in an offer can become available soon. In a destroy, their tasks can still be ending.
      if error.args[1] != 409 or (conflicts > 4 and not removing): fail(reason)
    finally:
      if lock_file: fcntl.flock(lock_file, fcntl.LOCK_UN)
    if time.time() > end: fail("%s; timed out after %s seconds%s" % (reason, params["seconds"], "" if removing else "; apply again to retry"))
    if wait: time.sleep(2)
  if not logged: log("%s: nothing to change" % params["what"])

def address(agent):
  """Returns the address and port from an agent's PID."""
  host, port = re.search(r"@\[?(.*?)\]?:(\d+)$", agent["pid"]).groups()
  return host, int(port)

def used_resources(agent):
  """Returns the resources that an agent's tasks use."""
  return sorted((name, amount) for name, amount in agent.get("used_resources", {}).items() if amount not in (0, "", "[]"))

def number(value):
  return ("%.3f" % value).rstrip("0").rstrip(".")
