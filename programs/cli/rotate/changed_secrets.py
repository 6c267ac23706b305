"""changed_secrets DESCRIPTION WRITE_SECRETS STATE [PATH...]: reports which secret files differ from AWS.

It replaces the listed files. The report has names, and no values.
"""

import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
from typing import Any, Dict, List, Set, Tuple

from programs.cli.pem import certificates_in
from programs.cli.report import report
from programs.cli.start_times import executor_starts, read_or_empty, service_start
from programs.shared.secret_file import replace_secret_file

Json = Dict[str, Any]


EXECUTOR_TLS = "/etc/mesos/tls/mesos-executor/"


def read_file(path):
    # type: (str) -> bytes
    """Fails for a missing file, which would otherwise become an empty secret, or a secret without readers."""
    with open(path, "rb") as file:
        return file.read()


def names_in(piece):
    # type: (Json) -> List[str]
    return [piece["secret"]] if "secret" in piece else [name for part in piece.get("base64", []) for name in names_in(part)]


def unit_environment():
    # type: () -> Dict[str, str]
    """The unit has the variables for a proxy."""
    shown = subprocess.check_output(["systemctl", "show", "--property=Environment", "secrets.service"]).decode("utf-8")
    assignments = re.search("(?m)^Environment=(.*)", shown)
    words = shlex.split(str(assignments.group(1))) if assignments else []
    return dict(os.environ, **dict(word.split("=", 1) for word in words))


def fetch_pieces(files, script):
    # type: (List[Json], str) -> List[List[bytes]]
    """Returns the current pieces of each file. The machine's own script writes them to a private folder in memory."""
    folder = tempfile.mkdtemp(dir="/run")
    try:
        staged = [
            [
                {"path": "%s/%d-%d" % (folder, i, j), "mode": "0600", "owner": "root", "content": [piece]}
                for j, piece in enumerate(file["content"])
            ]
            for i, file in enumerate(files)
        ]  # type: List[List[Json]]
        with open(folder + "/description", "w") as out:
            json.dump([piece for pieces in staged for piece in pieces], out)
        if subprocess.call([script, folder + "/description"], env=unit_environment()):
            sys.exit(1)
        return [[read_file(piece["path"]) for piece in pieces] for pieces in staged]
    finally:
        shutil.rmtree(folder)


def secrets_of(pieces, values, old):
    # type: (List[Json], List[bytes], bytes) -> List[Json]
    """Describes the secrets in a file. A value is unchanged if the old content has it between the same texts."""
    found = []  # type: List[Json]
    for index, piece in enumerate(pieces):
        around = [i for i in (index - 1, index, index + 1) if i == index or 0 <= i < len(pieces) and not names_in(pieces[i])]
        text = b"".join(values[i] for i in around)
        is_same = old == text if len(around) == len(pieces) else text in old
        kind = "pem" if b"-----BEGIN " in values[index] else piece.get("escape")
        found += [{"name": name, "kind": kind, "changed": not is_same} for name in names_in(piece)]
    if old != b"".join(values) and not any(secret["changed"] for secret in found):
        return [dict(secret, changed=True) for secret in found]
    return found


def describe_file(file, values, inputs):
    # type: (Json, List[bytes], List[List[str]]) -> Json
    old, new = read_or_empty(file["path"]), b"".join(values)
    before, after = set(certificates_in(old)), set(certificates_in(new))
    return {
        "path": file["path"],
        "readers": sorted(set(service for service, name in inputs if name == "secret " + file["path"])),
        "secrets": secrets_of(file["content"], values, old),
        "changed": old != new,
        "disjoint": bool(before) and not before & after,
    }


def outdated_readers(described, data):
    # type: (Json, bytes) -> List[str]
    if described["changed"]:
        return described["readers"]
    if b"-----BEGIN " not in data:
        return []
    # A deployment that fetches one secret writes all files, but does not restart all their readers.
    return [service for service in described["readers"] if service_start(service) + 2 < os.path.getmtime(described["path"])]


def replace_files(changed, expected, services, state):
    # type: (List[Tuple[Json, bytes]], List[str], Set[str], str) -> None
    for file, _ in changed:
        if file["path"] not in expected:
            sys.exit("the secret of %s has changed since the plan" % file["path"])
    # The marks come first, so that the next run or deployment completes an interrupted one.
    for service in services:
        with open("%s/restart/%s" % (state, service), "a") as mark:
            mark.write(os.environ["MARK"])
    for file, data in changed:
        replace_secret_file(file, data)


def started_before(starts, path):
    # type: (Dict[str, float], str) -> List[str]
    return sorted(name for name in starts if os.path.exists(path) and starts[name] < os.path.getmtime(path) + 1)[:20]


def main():
    # type: () -> None
    description, script, state = sys.argv[1:4]
    expected = sys.argv[4:]
    files = json.loads(read_file(description).decode("utf-8"))
    inputs = [line.split(" ", 1) for line in read_file(state + "/inputs").decode("utf-8").splitlines()]
    described, changed = [], []
    services = set()  # type: Set[str]
    for file, values in zip(files, fetch_pieces(files, script)):
        entry, data = describe_file(file, values, inputs), b"".join(values)
        described.append(entry)
        services.update(outdated_readers(entry, data))
        if entry["changed"]:
            changed.append((file, data))
    if expected:
        replace_files(changed, expected, services, state)
    marks = {service: read_or_empty("%s/restart/%s" % (state, service)) for service in os.listdir(state + "/restart")}
    starts = executor_starts()
    report(
        {
            "files": described,
            "services": sorted(services | set(service for service, _ in inputs if service in marks)),
            "isInterrupted": any(marks.values()),
            "withOldAuthority": started_before(starts, EXECUTOR_TLS + "authority.pem"),
            "withOldCertificate": started_before(starts, EXECUTOR_TLS + "certificate.pem"),
        }
    )


if __name__ == "__main__":
    main()
