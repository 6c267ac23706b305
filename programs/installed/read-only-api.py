# Shows Traefik only the fields that routing needs. It reads the JSON file in its argument, and further files in that folder.
# Runs with Python 2.7 and 3, and is terse to fit into user data.
#
# - `port`: its own port
# - `marathon`: address, port, and host name of the local instance
# - `tls`: whether both use TLS, with certificate.pem and key.pem
# - `login`: whether a file of this name has Marathon's login in base64. Otherwise, Marathon gets the client's login
# - `users`: whether a file of this name has a login that clients must send
#
# HTTP/1.0 keeps Marathon from sending chunks, which Python 2.7 cannot read by line.

import hmac, json, os, re, socket, ssl, sys
try:
  from http.server import BaseHTTPRequestHandler
  from socketserver import ThreadingTCPServer
except ImportError:
  from BaseHTTPServer import BaseHTTPRequestHandler
  from SocketServer import ThreadingTCPServer

FIELDS = """alive appId apps consecutiveFailures constraints container containerPort deployments discovery docker healthCheckResults healthChecks host
hostPort httpStatusCodesForReady id instances ipAddress ipAddresses labels lastConfigChangeAt mode name network networks number path port
portDefinitions portIndex portMappings portName ports protocol readinessCheckResults readinessChecks ready servicePort startedAt state taskId
tasks timeoutSeconds version versionInfo""".split()
os.chdir(os.path.dirname(sys.argv[1]))
config = json.load(open(sys.argv[1]))
login, users = [config[name] and "Basic " + open(name).read() for name in ("login", "users")]

def allowed(value):
  # type: (object) -> object
  if isinstance(value, list): return [allowed(item) for item in value]
  if not isinstance(value, dict): return value
  return {name: item if name == "labels" else allowed(item) for name, item in value.items() if name in FIELDS}

class Handler(BaseHTTPRequestHandler):
  timeout, log_message = 60, lambda *_: None

  def answer(self, status, kind="text/plain", body=""):
    # type: (int, str, str) -> None
    self.wfile.write(("HTTP/1.0 %d -\r\nContent-Type: %s\r\n\r\n%s" % (status, kind, body)).encode())

  def do_GET(self):
    # type: () -> None
    path, given = self.path.split("?")[0], " ".join(self.headers.get("Authorization", "").split())
    if users and not hmac.compare_digest(given.encode(), users.encode()): return self.answer(401)
    if path not in ("/ping", "/v2/apps", "/v2/tasks", "/v2/events"): return self.answer(403)
    events, (address, port, host) = path == "/v2/events", config["marathon"]
    kind = "text/event-stream" if events else "*/*" if path == "/ping" else "application/json"
    # Filters such as `cmd` would reveal hidden fields.
    query = "&".join(re.findall(r"[?&]((?:embed|status)=[a-zA-Z.]+)", self.path))
    request = "GET %s HTTP/1.0\nHost: %s:%d\nAccept: %s\n" % ((path + "?" + query).rstrip("?"), host, port, kind)
    if login or given: request += "Authorization: %s\n" % (login or given)
    try:
      marathon = socket.create_connection((address, port), 3600 if events else 60)
      if config["tls"]: marathon = ssl._create_unverified_context().wrap_socket(marathon)
      marathon.sendall((request + "\n").replace("\n", "\r\n").encode())
      lines = marathon.makefile("rb")
      status = int(lines.readline()[9:12])
      while lines.readline().strip(): pass
      # Followers redirect the event stream to the leader's full API. After an error, clients try the next instance.
      if status != 200: return self.answer(status if status >= 400 else 503)
      if not events: return self.answer(200, kind, "pong" if path == "/ping" else json.dumps(allowed(json.loads(lines.read().decode("utf-8")))))
    except (EnvironmentError, ValueError):
      return self.answer(502)
    self.answer(200, kind)
    # Traefik needs only the type of an event, and then reads the applications again. Empty lines detect closed connections.
    for line in iter(lines.readline, b""):
      event = re.match(br"event: ?(\w+)", line)
      self.wfile.write(event.expand(br'event: \1\ndata: {"eventType":"\1"}\n\n') if event else b"\n")

class Server(ThreadingTCPServer):
  allow_reuse_address = daemon_threads = True
  handle_error = lambda *_: sys.stderr.write("a request ended with %s\n" % sys.exc_info()[0].__name__)

server = Server(("", config["port"]), Handler)
if config["tls"]:
  tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
  tls.load_cert_chain("certificate.pem", "key.pem")
  # A slow handshake must not block other clients.
  server.socket = tls.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
server.serve_forever()
