"""network ACTION < INPUT: tests the connections between old and new machines.

- `open` reports which of the `ports` have a server. With `seconds`, a process accepts connections on the other ones for that time
- `close` ends that process
- `connect` reports the `targets` that this machine cannot resolve or reach
"""

import errno
import json
import os
import select
import socket
import sys
import time
from typing import Any, Dict, List, Optional

from programs.cli.report import in_parallel, report
from programs.cli.start_times import read_or_empty
from programs.update.checks.check_errors import describe_error

# The process ends when this file is gone.
LISTENING = "/run/mesos-constructs-move.listening"
CONNECT_SECONDS = 10


def has_server(port):
    # type: (int) -> bool
    rows = [line.split() for name in ("tcp", "tcp6") for line in read_or_empty("/proc/net/" + name).decode("ascii").splitlines()]
    return any(row[1].endswith(":%04X" % port) and row[3] == "0A" for row in rows)


def accept_in_background(ports, seconds):
    # type: (List[int], int) -> None
    servers = [socket.socket() for _ in ports]
    for server, port in zip(servers, ports):
        server.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        server.bind(("", port))
        server.listen(64)
    open(LISTENING, "w").close()
    if os.fork() != 0:
        return
    os.setsid()
    # The session would wait for its streams.
    for stream in range(3):
        os.dup2(os.open(os.devnull, os.O_RDWR), stream)
    end = time.time() + seconds
    while time.time() < end and os.path.exists(LISTENING):
        for server in select.select(servers, [], [], 0.2)[0]:
            server.accept()[0].close()
    os._exit(0)


def close_ports():
    # type: () -> None
    if os.path.exists(LISTENING):
        os.remove(LISTENING)
        time.sleep(1)


def obstacle_to(target):
    # type: (Dict[str, Any]) -> Optional[str]
    try:
        addresses = socket.gethostbyname_ex(target["name"])[2]
    except EnvironmentError:
        return "cannot resolve %(name)s" % target
    if target["address"] not in addresses:
        return "resolves %s to %s instead of %s" % (target["name"], ", ".join(addresses), target["address"])
    try:
        socket.create_connection((target["address"], target["port"]), CONNECT_SECONDS).close()
    except EnvironmentError as error:
        # Only leaders listen on some ports. A refusal then shows that the packets arrive.
        if target["listens"] or error.errno != errno.ECONNREFUSED:
            return "cannot reach %s:%d (%s)" % (target["name"], target["port"], describe_error(error))
    return None


def main():
    # type: () -> None
    params = json.load(sys.stdin)
    if sys.argv[1] == "connect":
        targets = params["targets"]
        found = in_parallel(lambda index: obstacle_to(targets[index]), range(len(targets)), params["seconds"])
        problems = [found.get(index, "did not finish its test of %(name)s" % each) for index, each in enumerate(targets)]
        report({"problems": sorted({each for each in problems if each})})
        return
    close_ports()
    if sys.argv[1] == "open":
        if "seconds" in params:
            accept_in_background([port for port in params["ports"] if not has_server(port)], params["seconds"])
        report({"listening": list(filter(has_server, params["ports"]))})


if __name__ == "__main__":
    main()
