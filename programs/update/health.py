# health COMMAND SERVICE [SECONDS [FILE]] < CHECKS. Runs with Python 2.7 and 3.
import base64, glob, json, os, re, socket, ssl, subprocess, sys, time

# A misconfigured process exits within this time.
MIN_UPTIME_SECONDS = 10
TIMEOUT_SECONDS = 10
MAX_EXITS = 5
MAX_RESPONSE_BYTES = 1 << 26
# Exit statuses for a missing library (127) and a missing program (203).
CANNOT_RUN = ["127", "203"]

class CheckError(Exception): pass
class AccessDenied(CheckError): pass
class PermanentError(CheckError): pass
class StartError(PermanentError): pass

def describe(error):
  text = getattr(error, "strerror", None) or str(error) or type(error).__name__
  if isinstance(error, CheckError): return text
  if "timed out" in text: return "no answer within %d seconds" % TIMEOUT_SECONDS
  text = re.sub(r"\[SSL.*?\] | \(_ssl\.c:\d+\)", "", text)
  file = getattr(error, "filename", None)
  return (file + ": " if file else "") + text[:1].lower() + text[1:]

def lines(command):
  return subprocess.Popen(command, stdout=subprocess.PIPE).communicate()[0].decode("utf-8", "replace").split("\n")

def listens(host, port):
  try: return not socket.create_connection((host, port), TIMEOUT_SECONDS).close()
  except Exception: return False

def host(url): return re.sub(r".*//|:\d+$", "", url)

def first_line(response):
  line = response.decode("latin-1").strip().split("\n")[0].strip()
  return re.sub("[^ -~]", "?", line)[:100] or "an empty answer"

def wrap_tls(connection, host, tls):
  for name in ("authority", "certificate", "key"):
    if name in tls: open(tls[name]).close()
  context = ssl.create_default_context(cafile=tls.get("authority"))
  # Mesos' default list contains only old ciphers.
  context.set_ciphers("DEFAULT")
  if not tls["verify"]: context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
  if "certificate" in tls: context.load_cert_chain(tls["certificate"], tls.get("key"))
  return context.wrap_socket(connection, server_hostname=host)

# Sends the data, and reads until the server closes the connection.
def exchange(host, port, data, tls=None):
  end, response, connection = time.time() + TIMEOUT_SECONDS, bytearray(), None
  try:
    connection = socket.create_connection((host, port), TIMEOUT_SECONDS)
    if tls: connection = wrap_tls(connection, host, tls)
    connection.sendall(data)
    while len(response) < MAX_RESPONSE_BYTES:
      connection.settimeout(max(end - time.time(), 0.001))
      chunk = connection.recv(1 << 16)
      if not chunk: break
      response += chunk
    return bytes(response)
  finally:
    if connection: connection.close()

def four_letter_word(host, port, word):
  prefix = "%s at %s:%d: " % (word, host, port)
  try: return prefix, exchange(host, port, word.encode("ascii"))
  except Exception as error: raise CheckError(prefix + describe(error))

def http(check, url, path, body=""):
  method = "POST" if body else "GET"
  prefix = "%s %s%s: " % (method, url, path)
  scheme, host, port = re.match(r"(\w+)://([^/:]+):(\d+)$", url).groups()
  head = ["%s %s HTTP/1.0" % (method, path), "Host: %s:%s" % (host, port), "Accept: application/json", "Connection: close"]
  # While a cluster switches to TLS, some members do not have it yet, and this machine can still lack its files.
  switching = check.get("tls", {}).get("downgrade")
  try:
    if "credential" in check and (not switching or os.path.exists(check["credential"])):
      with open(check["credential"], "rb") as file: credential = json.loads(file.read().decode("utf-8"))
      login = "%s:%s" % (credential["principal"], credential["secret"])
      head += ["Authorization: Basic " + base64.b64encode(login.encode("utf-8")).decode("ascii")]
    if body: head += ["Content-Type: application/json", "Content-Length: %d" % len(body)]
    request = "\r\n".join(head + ["", body]).encode("ascii")
    response = exchange(host, int(port), request, check.get("tls") if scheme == "https" else None)
  except Exception as error:
    if switching and scheme == "https": return http(check, "http://%s:%s" % (host, port), path, body)
    raise CheckError(prefix + describe(error))
  head, _, body = response.partition(b"\r\n\r\n")
  status = re.match(br"HTTP/\d\.\d (\d{3}.*)", head)
  if not status: raise CheckError(prefix + "expected HTTP, got " + first_line(response))
  return prefix + first_line(status.group(1)), int(status.group(1)[:3]), head.decode("latin-1"), body

def get_json(check, url, path, body=""):
  summary, status, _, response = http(check, url, path, body)
  if status in (401, 403): raise AccessDenied(summary)
  if status != 200: raise CheckError(summary)
  try: found = json.loads(response.decode("utf-8"))
  except ValueError: found = None
  if not isinstance(found, dict): raise CheckError(summary + ", expected JSON, got " + first_line(response))
  return found

# A local service. By default, it is healthy if its unit stays active.
class Service(object):
  def __init__(self, name, check):
    self.name, self.check, self.others = name, check, check.get("others", [])
    # If the quorum needs every member, accept a short outage. Otherwise, no member could ever restart.
    self.minimum = min(check.get("quorum", 1), len(self.others))

  def unit(self):
    names = ["ActiveState", "SubState", "ExecMainStatus", "ExecMainStartTimestampMonotonic"]
    command = ["systemctl", "show"] + ["--property=" + name for name in names] + [self.name + ".service"]
    return dict(line.split("=", 1) for line in lines(command) if "=" in line)

  def active(self):
    unit = self.unit()
    if unit["ActiveState"] != "active" and unit["ExecMainStatus"] in CANNOT_RUN:
      log = lines(["journalctl", "-b", "-o", "cat", "-n", "1", "_SYSTEMD_UNIT=%s.service" % self.name])
      raise StartError(re.sub("[^ -~]", "?", log[0]))
    if unit["ActiveState"] != "active": raise CheckError("its unit is %(ActiveState)s (%(SubState)s)" % unit)
    return unit

  def check_uptime(self):
    with open("/proc/uptime") as file: now = float(file.read().split()[0])
    age = now - int(self.active()["ExecMainStartTimestampMonotonic"]) / 1e6
    if age < MIN_UPTIME_SECONDS: raise CheckError("its unit was started only %d seconds ago" % age)

  def healthy(self): self.check_uptime()
  def ready(self): self.healthy()
  # Checks that the service contributes to its cluster.
  def serves(self): pass
  # Checks that the cluster has a quorum without this service.
  def check_can_restart(self): pass
  # Checks that the change from the previous members is safe.
  def change(self, before): pass

  # Whether another member is running, healthy or not.
  def runs(self, other): return True

  # Whether too few members are running for a quorum, even with this one.
  def quorum_impossible(self):
    return bool(self.others) and 1 + len([other for other in self.others if self.runs(other)]) < self.check.get("quorum", 1)

  # The addresses of removed members. A member with a new scheme or port is the same member.
  def removed(self, before):
    return [other for other in before["others"] if host(other) not in map(host, self.others)]

  # Probes the other members and returns the results. Fails unless a quorum passes.
  def check_quorum(self, probe, members, words):
    passed, failures = {}, []
    for other in self.others:
      try: passed[other] = probe(other)
      except CheckError as error: failures.append(str(error))
    if self.others and len(passed) < self.minimum:
      names = sorted(host(other) for other in passed)
      who = ("only " + " and ".join(names) if names else "none") + " " + words[len(names) > 1]
      raise CheckError("of the other %s, %s (%s), but the quorum is %d" % (members, who, "; ".join(failures), self.minimum))
    return passed

class ZooKeeper(Service):
  def mode(self, host):
    summary, response = four_letter_word(host, self.check["port"], "srvr")
    found = re.search(br"(?m)^Mode: (\w+)", response)
    mode = found.group(1).decode("ascii") if found else ""
    if mode not in (["leader", "follower"] if self.others else ["leader", "standalone"]):
      raise CheckError(summary + ("Mode: " + mode if mode else first_line(response)))
    return mode

  def leader(self, modes):
    modes[self.check["host"]] = self.serves()
    leaders = [host for host in modes if modes[host] != "follower"]
    if len(leaders) != 1: raise CheckError(", ".join(sorted(leaders) or ["no member"]) + " lead%s" % ("" if leaders else "s"))
    return leaders[0]

  # Checks that the leader has enough synchronized followers.
  def followers(self, leader, minimum):
    if not self.others or "mntr" not in self.check["words"]: return
    summary, response = four_letter_word(leader, self.check["port"], "mntr")
    found = re.search(br"(?m)^zk_synced_followers\s+(\d+)", response)
    if not found: raise CheckError(summary + "expected zk_synced_followers, got " + first_line(response))
    if int(found.group(1)) < minimum: raise CheckError("%szk_synced_followers is %d and must be %d" % (summary, int(found.group(1)), minimum))

  def serves(self): return self.mode(self.check["host"])

  def healthy(self):
    self.active()
    if self.serves() == "leader": self.followers(self.check["host"], self.check["quorum"] - 1)

  def check_can_restart(self):
    # The count of followers can include this member.
    self.followers(self.leader(self.check_quorum(self.mode, "members", ["is serving", "are serving"])), self.minimum)

  def runs(self, host): return listens(host, self.check["port"])

  def leads(self):
    # type: () -> bool
    return self.serves() == "leader"

  # Without a volume, the data does not follow dataDir. A copy would be outdated.
  def check_data_dir(self, before):
    # type: (dict) -> None
    old, new = [check.get("dataDir", "/var/lib/zookeeper") for check in (before, self.check)]
    if os.path.realpath(old) != os.path.realpath(new) and os.path.isdir(old + "/version-2"):
      raise PermanentError("dataDir cannot change from %s to %s, because the data would stay behind; on one member at a time, "
        "stop zookeeper, move the directory, link the old path to the new one, and start zookeeper" % (old, new))

  # Consecutive quorums must overlap.
  def change(self, before):
    self.check_data_dir(before)
    old, new = set(before["members"]), set(self.check["members"])
    ids, now = dict(member.split() for member in old), [member.split() for member in self.check["members"]]
    if any(ids.get(name, number) != number for name, number in now):
      free = (str(number) for number in range(1, 256) if str(number) not in list(ids.values()) + [each for _, each in now])
      kept = [ids.get(name) or (next(free) if number in ids.values() else number) for name, number in now]
      advice = "give %s the IDs %s in `myIds`" % (", ".join(name for name, _ in now), ", ".join(kept)) if self.check.get("leaving") else "set `myIds: [%s]`" % ", ".join(kept)
      raise PermanentError("cannot change members, because running members would get different IDs; %s to keep them" % advice)
    if len(old ^ new) > 1:
      names = [", ".join(sorted(members)) for members in (old, new)]
      raise PermanentError("cannot change members from %s to %s in one apply; add or remove one member at a time" % tuple(names))
    # Members that still count a removed voter could wait for it forever.
    for other in self.removed(before):
      if other not in before.get("leaving", []) and self.runs(other):
        raise CheckError("%s is still a voting member; add it to `leaving` and apply before you remove it" % other)

  def ready(self):
    self.active()
    self.followers(self.leader(dict((other, self.mode(other)) for other in self.others)), len(self.others))

# Finds the URL of the leading master through any master.
def leader(check, urls):
  names = check.get("names") or [host(url) for url in urls]
  for url in urls:
    try:
      summary, _, head, _ = http(check, url, "/redirect")
      found = re.search(r"(?im)^location: *(?:https?:)?//([^/:\s]+):(\d+)", head)
      if not found: raise CheckError(summary)
      if found.group(1) not in names: raise CheckError("%s to %s, which is not a configured master" % (summary, found.group(1)))
      return "%s://%s:%s" % (url.split(":")[0], found.group(1), found.group(2))
    except CheckError as error: failure = error
  raise failure

# Returns a message for each agent that the master does not list as active.
def inactive(agents, master, hostnames):
  known, active = [set(a["hostname"] for a in agents if a["active"] >= minimum) for minimum in (False, True)]
  return ["%s is %s %s" % (name, "inactive on" if name in known else "not registered with", master) for name in hostnames if name not in active]

class Master(Service):
  def recovered(self, url):
    path, name = "/metrics/snapshot", "registrar/log/recovered"
    value = get_json(self.check, url, path).get(name)
    if value != 1: raise CheckError("GET %s%s: %s is %s" % (url, path, name, json.dumps(value)))

  def leader(self):
    url = leader(self.check, [self.check["url"]] + self.others)
    get_json(self.check, url, "/api/v1", '{"type":"GET_HEALTH"}')
    return url

  def serves(self): self.recovered(self.check["url"])

  def healthy(self):
    self.active()
    self.serves()
    self.leader()

  def check_can_restart(self):
    self.check_quorum(self.recovered, "masters", ["has recovered", "have recovered"])
    if self.others: self.leader()

  def runs(self, url): return listens(host(url), int(url.split(":")[-1]))

  def leads(self):
    # type: () -> bool
    return get_json(self.check, self.check["url"], "/metrics/snapshot").get("master/elected") == 1

  # Old and new masters all hold replicas of the log during a change.
  def change(self, before):
    quorum, all_members = min(before["quorum"], self.check["quorum"]), set(before["members"]) | set(self.check["members"])
    if len(all_members) > 2 * quorum - 1:
      details = (quorum, 2 * quorum - 1, len(all_members), ", ".join(sorted(all_members)))
      raise PermanentError("a quorum of %d allows at most %d old and new masters together, got %d: %s; change `quorum` and the masters in separate applies" % details)
    for url in self.removed(before):
      if self.runs(url): raise CheckError("%s was removed from the masters but is still running; stop its Mesos master" % url)

  def ready(self):
    self.active()
    for url in [self.check["url"]] + self.others: self.recovered(url)
    self.leader()

  def agents(self, hostnames):
    master = self.leader()
    missing = inactive(get_json(self.check, master, "/slaves")["slaves"], master, hostnames)
    if missing: raise CheckError("%d of %d agents: %s" % (len(missing), len(hostnames), "; ".join(missing[:10])))

class Agent(Service):
  def healthy(self):
    self.active()
    summary, status = http(self.check, self.check["url"], "/health")[:2]
    if status != 200: raise CheckError(summary)
    try:
      if not self.check["masters"]: raise AccessDenied
      master, name = leader(self.check, self.check["masters"]), self.check["hostname"]
      agents = get_json(self.check, master, "/slaves")["slaves"]
      missing = inactive(agents, master, [name])
      # A drained agent that keeps its ID is reactivated only after this check.
      if missing and any(agent["hostname"] == name and "drain_info" in agent for agent in agents): return self.check_uptime()
      if missing: raise CheckError(missing[0])
    # Agents cannot query masters that require authentication.
    except AccessDenied: self.check_uptime()

  # An agent that detects a different disk gets a new ID. Masters cannot see the file system, so the update has not drained it for that.
  def check_can_restart(self):
    # type: () -> None
    folder = self.check.get("detectedDisk")
    if folder is None or not os.path.exists(folder + "/identity.json"): return
    with open(folder + "/identity.json") as file: before = json.load(file).get("disk")
    size = os.statvfs(folder)
    now = size.f_blocks * size.f_frsize >> 20
    # Mesos writes the sentinel when an executor has ended.
    runs = glob.glob(folder + "/meta/slaves/latest/frameworks/*/executors/*/runs/latest")
    if before not in (None, now) and not all(os.path.exists(run + "/executor.sentinel") for run in runs):
      raise CheckError("its file system changed from %d MB to %d MB, so it would get a new ID and lose its tasks; "
        "drain it with DRAIN_AGENT, or run `npx --no-install mesos-constructs replace %s`" % (before, now, self.check["hostname"].split(".")[0]))

class Http(Service):
  def check_url(self, url):
    summary, status = http(self.check, url, self.check["path"])[:2]
    if status == 404 or status >= 500: raise CheckError(summary)

  def healthy(self):
    self.active()
    self.check_url(self.check["url"])

  def ready(self):
    self.active()
    for url in [self.check["url"]] + self.others: self.check_url(url)

class Port(Service):
  def healthy(self):
    self.active()
    try: socket.create_connection((self.check["host"], self.check["port"]), TIMEOUT_SECONDS).close()
    except Exception as error: raise CheckError("%s:%d: %s" % (self.check["host"], self.check["port"], describe(error)))

KINDS = {"zookeeper": ZooKeeper, "mesos-master": Master, "mesos-agent": Agent, "http": Http, "port": Port}
FAILURE_MESSAGES = {
  "wait": "is not healthy after %s seconds",
  "can-restart": "must not be restarted now",
  "ready": "is not healthy on every machine after %s seconds",
  "agents": "is still missing agents after %s seconds",
  "change": "must not be changed",
}

# The service's checks at the last update. Empty before the first update.
def recorded(file, name):
  if not os.path.exists(file): return []
  with open(file) as text: return [check for check in json.load(text)["checks"] if check["service"] == name]

# Whether a leader's machine can be updated last. The other members could wait for a broken voter on it, or for its new list of members.
def goes_last(service, checks, record):
  # type: (Service, list, str) -> bool
  try:
    for check in [each for each in checks if "members" in each]:
      KINDS[check["kind"]](check["service"], check).serves()
      if any(before.get(key) != check.get(key) for before in recorded(record, check["service"]) for key in ("members", "leaving", "quorum")): return False
    return service.leads()
  except CheckError: return False

def main(command, name, seconds="300", record=None):
  params = json.load(sys.stdin)
  check = ([check for check in params["checks"] if check["service"] == name] or [{}])[0]
  service = KINDS.get(check.get("kind"), Service)(name, check)
  if command == "goes-last": return sys.stdout.write("yes\n" if goes_last(service, params["checks"], record) else "no\n")
  if command == "wait" and record and "registration" in check:
    if check["registration"] not in [before.get("registration") for before in recorded(record, name)]:
      sys.stdout.write("mesos-constructs: checking %s later, when all masters know its role and credential\n" % name)
      return
  idle, starts, end = 0, set(), time.time() + int(seconds)
  while True:
    try:
      if command == "wait": return service.healthy()
      if command == "ready": return service.ready()
      if command == "agents": return service.agents(params["agents"].split())
      if command == "change": return [service.change(before) for before in recorded(record, name)]
      # Restarting a service that is not serving cannot harm its cluster.
      if service.unit()["ActiveState"] != "active": return
      try: service.serves()
      except AccessDenied: raise
      except CheckError:
        idle += 1
        if idle == 3: return
        raise
      idle = 0
      return service.check_can_restart()
    except StartError as error: sys.exit("%s on %s cannot start: %s" % (name, params["hostname"], error))
    except Exception as error: failure, permanent = describe(error), isinstance(error, PermanentError)
    if command == "wait": starts.add(service.unit()["ExecMainStartTimestampMonotonic"])
    # systemd would restart the service forever.
    if len(starts) > MAX_EXITS: sys.exit("%s on %s is not healthy and has exited %d times: %s" % (name, params["hostname"], MAX_EXITS, failure))
    if permanent or time.time() > end:
      line = "%s on %s %s: %s" % (name, params["hostname"], FAILURE_MESSAGES[command].replace("%s", seconds), failure)
      if command != "wait" or not service.quorum_impossible(): sys.exit(line)
      # Failing here would prevent the update from starting the other members.
      sys.stdout.write("mesos-constructs: %s; continuing, because too few other members are running for a quorum\n" % line)
      return
    time.sleep(1)
