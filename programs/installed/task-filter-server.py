# The second part of the filter: Marathon's API for Traefik, on the loopback address. It has no login of its own, and passes on Traefik's.
#
# The JSON file in its argument has these fields:
# - `port`: its own port
# - `endpoints`: the URLs of Marathon's instances
# - `ca`, `verify`: a file with further authorities or null, and whether to verify Marathon's certificate
# - `dialerTimeout`, `TLSHandshakeTimeout`, `responseHeaderTimeout`, `keepAlive`: Traefik's options, in seconds
# - `readiness`: whether Traefik respects readiness checks
# - `unavailable`: Traefik's service for applications without healthy tasks, or null
#
# HTTP/1.0 keeps Marathon from sending chunks, which Python 2.7 cannot read by line.

tls = ssl.create_default_context() if config["verify"] else ssl._create_unverified_context()
if config["ca"]: tls.load_verify_locations(config["ca"])
# OpenSSL's flags TRUSTED_FIRST and PARTIAL_CHAIN. Like Traefik, they accept an authority that is not a root.
tls.verify_flags = 0x88000
endpoints, streams, stale = config["endpoints"], set(), threading.Event()

def announce():
  # type: () -> None
  # Traefik needs only the type of an event, and then reads the applications again.
  for stream in list(streams):
    try: stream.sendall(b'event: status_update_event\ndata: {"eventType":"status_update_event"}\n\n')
    except EnvironmentError: pass

def request(url, headers, redirects=3):
  # type: (str, str, int) -> tuple
  scheme, authority, host, port, path = re.match(r"(\w+)://(([^/]+?)(?::(\d+))?)(/.*)", url).groups()
  marathon = socket.create_connection((host.strip("[]"), int(port or (443 if scheme == "https" else 80))), config["dialerTimeout"])
  marathon.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
  for option in socket.TCP_KEEPIDLE, socket.TCP_KEEPINTVL: marathon.setsockopt(socket.IPPROTO_TCP, option, int(config["keepAlive"] or 15) or 1)
  marathon.setsockopt(socket.IPPROTO_TCP, socket.TCP_KEEPCNT, 2)
  marathon.settimeout(config["TLSHandshakeTimeout"])
  if scheme == "https": marathon = tls.wrap_socket(marathon, server_hostname=host)
  marathon.settimeout(config["responseHeaderTimeout"])
  marathon.sendall(("GET %s HTTP/1.0\r\nHost: %s\r\n%s\r\n" % (path, authority, headers)).encode())
  lines = marathon.makefile("rb")
  status = int(lines.readline()[9:12])
  head = b"".join(iter(lambda: lines.readline().lstrip(), b"")).decode("latin-1")
  # A follower redirects the event stream to the leader.
  location = re.search(r"(?im)^location: *(%s://[^/\s]+/\S*)" % scheme, head)
  if status // 100 == 3 and location and redirects: return request(location.group(1), headers, redirects - 1)
  if status != 200: raise ValueError("status %d" % status)
  return marathon, lines

def from_any(path, headers, read):
  # type: (str, str, object) -> object
  global endpoints
  errors, order = [], endpoints
  for index, endpoint in enumerate(order):
    try:
      result = read(*request(endpoint + path, headers))
      endpoints = order[index:] + order[:index]
      return result
    except (EnvironmentError, ValueError) as error:
      errors.append("%s: %s" % (endpoint, error))
      # Traefik reads again only after an event, even if it has given up on this request.
      if not path.endswith("/events"): stale.set()
  raise ValueError("; ".join(errors))

class Handler(BaseHTTPRequestHandler):
  timeout, log_message = 60, lambda *_: None

  def answer(self, status, body, kind="application/json"):
    # type: (int, str, str) -> None
    self.connection.sendall(("HTTP/1.0 %d -\r\nContent-Type: %s\r\n\r\n%s" % (status, kind, body)).encode())

  def do_GET(self):
    # type: () -> None
    headers = "".join("%s: %s\r\n" % (name, self.headers[name]) for name in ("Accept", "Authorization") if name in self.headers)
    if self.path.endswith("/ping"): return self.answer(200, "pong", "text/plain")
    if self.path.endswith("/events"): return self.follow(headers)
    try: document = from_any(self.path, headers, lambda _, lines: json.loads(lines.read().decode("utf-8")))
    # Traefik logs this message and keeps its routes. After a status from 500 on, it would avoid the filter for five seconds.
    except ValueError as error: return self.answer(424, json.dumps({"message": str(error)}))
    # Marathon omits an empty list of tasks.
    if "apps.tasks" in self.path:
      apps = [dict(app, tasks=app.get("tasks") or []) for app in document["apps"]]
      with lock: keep_healthy(apps)
      document["apps"] = [unavailable(app) if config["unavailable"] and not app["tasks"] else app for app in apps]
    self.answer(200, json.dumps(document))

  def follow(self, headers):
    # type: (str) -> None
    self.answer(200, "", "text/event-stream")
    streams.add(self.connection)
    try:
      while True:
        try:
          marathon, lines = from_any(self.path, headers, lambda *both: both)
          marathon.settimeout(3600)
          # Events can have been lost.
          announce()
          for line in iter(lines.readline, b""):
            event = re.match(br"event: ?(\w+)", line)
            self.connection.sendall(event.expand(br'event: \1\ndata: {"eventType":"\1"}\n\n') if event else b"\n")
        except (EnvironmentError, ValueError):
          stale.set()
        time.sleep(1)
        # This fails if Traefik has closed the connection.
        self.connection.sendall(b"\n")
    finally:
      streams.remove(self.connection)

class Server(ThreadingTCPServer):
  allow_reuse_address = daemon_threads = True
  handle_error = lambda *_: sys.stderr.write("a request ended with %r\n" % sys.exc_info()[1])

background(Server(("127.0.0.1", config["port"]), Handler).serve_forever)
# systemd starts Traefik after this message.
if "NOTIFY_SOCKET" in os.environ:
  socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM).sendto(b"READY=1", re.sub("^@", "\0", os.environ["NOTIFY_SOCKET"]))
while True:
  time.sleep(6)
  if stale.is_set():
    stale.clear()
    announce()
