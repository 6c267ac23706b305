# Reports the agents and the frameworks of the leading master. Requires mesos-client.py and report.py. The input has three more fields:
#
# - `inspect`: whether to ask all agents for their disk and their certificate
# - `checkpoints`: whether to list the frameworks whose tasks end when their agent restarts
# - `new`: host names of new agents, separated by spaces. The master can take the old machine for connected, so the agents must confirm it

EC2_NAME = re.compile(r"ip-(\d+)-(\d+)-(\d+)-(\d+)\.(.+)")

def ranges(names):
  # type: (list) -> list
  """Pairs of a host name, and the number of names in its pool that follow it without a gap."""
  found, expected = [], None
  for name in sorted(names):
    if name == expected: found[-1][1] += 1
    else: found.append([name, 0])
    expected = re.sub(r"^([^.]*-)(\d{4})\.", lambda match: "%s%04d." % (match.group(1), int(match.group(2)) + 1), name)
  return found

def distances(names):
  # type: (list) -> dict
  """For each domain of EC2's names, the differences between the sorted addresses. The names of 10,000 agents would be too long."""
  found, last = {}, {}
  matches = [EC2_NAME.match(name).groups() for name in names]
  for value, domain in sorted((sum(int(part) << 8 * (3 - index) for index, part in enumerate(match[:4])), match[4]) for match in matches):
    found.setdefault(domain, []).append(value - last.get(domain, 0))
    last[domain] = value
  return found

def ask(agent, path):
  # type: (dict, str) -> dict
  def on_tls_error(reason): raise RetryableError(reason)
  return json.loads(send(agent["hostname"], address(agent)[1], "GET", path, timeout=5, on_tls_error=on_tls_error)[1])

def disk_percent(agent):
  # type: (dict) -> int
  """Agents have no metric for the file system of their work_dir, but log its usage every minute."""
  path = "/files/read?path=/slave/log&offset=%d"
  size = ask(agent, path % -1)["offset"]
  for start, length in [(size - 4096, 4096)] + [(size - 60000 * count, 60100) for count in range(1, 9)]:
    found = re.findall(r"Current disk usage ([\d.]+)%", ask(agent, path % max(start, 0) + "&length=%d" % length)["data"])
    if found: return int(float(found[-1]))
    if start <= 0: break

def expiry(agent):
  # type: (dict) -> int
  connection = context.wrap_socket(socket.create_connection((agent["hostname"], address(agent)[1]), 5), server_hostname=agent["hostname"])
  try: return ssl.cert_time_to_seconds(connection.getpeercert()["notAfter"])
  finally: connection.close()

def without_checkpoints():
  # type: () -> list
  """The names of those that use resources. /state-summary lacks this setting, and /frameworks has every task."""
  frameworks = call_leader("POST", "/api/v1", {"type": "GET_FRAMEWORKS"})["get_frameworks"].get("frameworks", [])
  busy = [each["framework_info"] for each in frameworks if each.get("allocated_resources")]
  return sorted(set(info["name"] for info in busy if not info.get("checkpoint")))[:MAX_LISTED]

def state(agent):
  # type: (dict) -> str
  if agent["active"]: return "active"
  return {"DRAINING": "draining", "DRAINED": "drained"}.get(agent.get("drain_info", {}).get("state"), "inactive")

def cluster():
  # type: () -> dict
  # The last entry of a host counts. It can have an old ID too.
  agents = dict((agent["hostname"], agent) for agent in sorted(call_leader("GET", "/slaves")["slaves"], key=lambda agent: agent["active"]))
  frameworks = call_leader("GET", "/state-summary").get("frameworks", [])
  from_agents = lambda question, names: in_parallel(lambda name: question(agents[name]), [name for name in names if name in agents], 30)

  new = params["new"].split()
  registered = from_agents(lambda agent: ask(agent, "/metrics/snapshot")["slave/registered"], new)
  for name in new:
    if not registered.get(name): agents.pop(name, None)
  inspected = [name for name in agents if params["inspect"] and state(agents[name]) != "inactive"]
  disks, certificates = from_agents(disk_percent, inspected), from_agents(expiry, inspected if context else [])
  by_state = lambda shorten, of_ec2: dict(
    (each, shorten([name for name in agents if state(agents[name]) == each and bool(EC2_NAME.match(name)) == of_ec2]))
    for each in ("active", "draining", "drained", "inactive"))
  return {
    "agents": by_state(ranges, False),
    "addresses": by_state(distances, True),
    "frameworks": [{"name": each["name"], "id": each["id"], "connected": each.get("connected", each["active"])} for each in frameworks[:MAX_LISTED]],
    "withoutCheckpoints": without_checkpoints() if params["checkpoints"] else [],
    "disks": sorted([pair for pair in disks.items() if pair[1] is not None], key=lambda pair: -pair[1])[:MAX_LISTED],
    "certificates": sorted(certificates.items(), key=lambda pair: pair[1])[:MAX_LISTED],
    "silent": len([name for name in inspected if name not in disks or (context and name not in certificates)]),
  }

try: report(cluster())
except RetryableError as error: fail(str(error))
except ApiError as error: fail("%s: Mesos returned %s: %s" % error.args)
