# changed-secrets DESCRIPTION WRITE_SECRETS STATE [PATH...]: reports which secret files differ from AWS, and replaces the listed ones. The
# report has names, and no values. Requires report.py. Runs with Python 2.7 and 3.

import base64, json, os, pwd, re, shlex, shutil, subprocess, sys, tempfile, time

CERTIFICATE = br"(?s)-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----"
EXECUTOR_TLS = "/etc/mesos/tls/mesos-executor/"

def read(path):
  # type: (str) -> bytes
  try:
    with open(path, "rb") as file: return file.read()
  except EnvironmentError: return b""

def names_in(piece):
  # type: (dict) -> list
  return [piece["secret"]] if "secret" in piece else [name for part in piece.get("base64", []) for name in names_in(part)]

def environment():
  # type: () -> dict
  """The unit has the variables for a proxy."""
  shown = subprocess.check_output(["systemctl", "show", "--property=Environment", "secrets.service"]).decode("utf-8")
  assignments = re.search("(?m)^Environment=(.*)", shown)
  return dict(os.environ, **dict(word.split("=", 1) for word in shlex.split(str(assignments.group(1)) if assignments else "")))

def fetch(files, script):
  # type: (list, str) -> list
  """Returns the current pieces of each file. The machine's own script writes them to a private folder in memory."""
  folder = tempfile.mkdtemp(dir="/run")
  try:
    staged = [
      [{"path": "%s/%d-%d" % (folder, i, j), "mode": "0600", "owner": "root", "content": [piece]} for j, piece in enumerate(file["content"])]
      for i, file in enumerate(files)]
    with open(folder + "/description", "w") as out: json.dump(sum(staged, []), out)
    if subprocess.call([script, folder + "/description"], env=environment()): sys.exit(1)
    return [[read(piece["path"]) for piece in pieces] for pieces in staged]
  finally: shutil.rmtree(folder)

def secrets_of(file, values):
  # type: (dict, list) -> list
  """Describes the secrets in a file. A value is unchanged if the file has it between the same texts."""
  old, pieces, found = read(file["path"]), file["content"], []
  for index, piece in enumerate(pieces):
    around = [i for i in (index - 1, index, index + 1) if i == index or 0 <= i < len(pieces) and not names_in(pieces[i])]
    text = b"".join(values[i] for i in around)
    changed = not (old == text if len(around) == len(pieces) else text in old)
    kind = "pem" if b"-----BEGIN " in values[index] else piece.get("escape")
    found += [{"name": name, "kind": kind, "changed": changed} for name in names_in(piece)]
  if old != b"".join(values) and not any(secret["changed"] for secret in found):
    for secret in found: secret["changed"] = True
  return found

def replace(file, data):
  # type: (dict, bytes) -> None
  path = file["path"]
  folder, name = os.path.split(path)
  # write

def boot_time():
  # type: () -> float
  return time.time() - float(read("/proc/uptime").split()[0])

def start_of(service):
  # type: (str) -> float
  """A service that does not run has read nothing."""
  unit = subprocess.check_output(["systemctl", "show", "--property=ActiveState", "--property=ExecMainStartTimestampMonotonic", service + ".service"])
  start = re.search(br"Monotonic=([1-9]\d*)", unit)
  return boot_time() + int(start.group(1)) / 1e6 if start and b"ActiveState=active" in unit else float("inf")

def executors():
  # type: () -> dict
  """The start of each running executor, by its ID."""
  found = {}
  for pid in filter(str.isdigit, os.listdir("/proc")):
    name, stat = re.search(b"(?:^|\0)MESOS_EXECUTOR_ID=([^\0]*)", read("/proc/%s/environ" % pid)), read("/proc/%s/stat" % pid)
    if name and stat:
      start = boot_time() + float(stat.rpartition(b")")[2].split()[19]) / os.sysconf("SC_CLK_TCK")
      name = name.group(1).decode("ascii", "ignore")
      found[name] = min(start, found.get(name, start))
  return found

def older_than(starts, path):
  # type: (dict, str) -> list
  return sorted(name for name in starts if os.path.exists(path) and starts[name] < os.path.getmtime(path) + 1)[:20]

def main(description, script, state, *expected):
  files = json.loads(read(description).decode("utf-8"))
  inputs = [line.split(" ", 1) for line in read(state + "/inputs").decode("utf-8").splitlines()]
  readers = lambda file: set(service for service, name in inputs if name == "secret " + file["path"])
  described, changed, services = [], [], set()
  for file, values in zip(files, fetch(files, script)):
    old, new = read(file["path"]), b"".join(values)
    if old != new:
      changed.append((file, new))
      services |= readers(file)
    elif b"-----BEGIN " in new:
      # A deployment that fetches one secret writes all files, but does not restart all their readers.
      services |= set(service for service in readers(file) if start_of(service) + 2 < os.path.getmtime(file["path"]))
    before, after = [set(re.findall(CERTIFICATE, b"".join(data.split(b"\r")))) for data in (old, new)]
    described.append({
      "path": file["path"], "readers": sorted(readers(file)), "secrets": secrets_of(file, values),
      "changed": old != new, "disjoint": bool(before) and not before & after})
  if expected:
    for file, _ in changed:
      if file["path"] not in expected: sys.exit("the secret of %s has changed since the plan" % file["path"])
    # The marks come first, so that the next run or deployment completes an interrupted one.
    for service in services:
      with open("%s/restart/%s" % (state, service), "a") as mark: mark.write(os.environ["MARK"])
    for file, data in changed: replace(file, data)
  marks = dict((service, read("%s/restart/%s" % (state, service))) for service in os.listdir(state + "/restart"))
  starts = executors()
  report({
    "files": described,
    "services": sorted(services | set(service for service, _ in inputs if service in marks)),
    "isInterrupted": any(marks.values()),
    "isDrained": os.path.exists(state + "/drained"),
    "withOldAuthority": older_than(starts, EXECUTOR_TLS + "authority.pem"),
    "withOldCertificate": older_than(starts, EXECUTOR_TLS + "certificate.pem"),
  })

main(*sys.argv[1:])
