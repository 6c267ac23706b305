#!/usr/bin/python3 -ISs
"""Replaces the machine's cloud-init command with a faster way to run the same code.

A boot spends most of its CPU time importing cloud-init, once for each stage. Here, the first call leaves a server process that
has imported it. A fork of that process handles each later call, with the caller's arguments, environment, files, and control
groups.

Half of the remaining time goes into parsing the same few files 80 times. Here, a process parses each text only once.
"""

import _socket
import marshal
import os
import sys

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any, NoReturn

ADDRESS = "/run/cloud-init-imported"
SOCKET = (_socket.AF_UNIX, _socket.SOCK_SEQPACKET)
FILES = 3 * 4


def ask(server: _socket.socket) -> int:
    """Lets the process that has imported cloud-init do the work, and returns the exit status."""
    request = marshal.dumps((sys.argv, dict(os.environ), os.getcwd(), os.getpid()))
    files = memoryview(b"".join(number.to_bytes(4, sys.byteorder) for number in range(3)))
    server.sendmsg([request], [(_socket.SOL_SOCKET, _socket.SCM_RIGHTS, files)])
    # An empty response means that the other process was killed.
    return int(server.recv(8) or 1)


def serve(listener: _socket.socket) -> "NoReturn":
    import signal

    os.setsid()
    # Leave the control group of the calling service, which would otherwise be slow to stop.
    join_control_groups(1)
    null = os.open(os.devnull, os.O_RDWR)
    for number in range(3):
        os.dup2(null, number)
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)
    while True:
        descriptor, _ = listener._accept()
        client = _socket.socket(*SOCKET, 0, descriptor)
        if os.fork() == 0:
            signal.signal(signal.SIGCHLD, signal.SIG_DFL)
            client.send(str(answer(client)).encode())
            os._exit(0)
        client.close()


def answer(client: _socket.socket) -> int:
    request, control, *_ = client.recvmsg(1 << 16, _socket.CMSG_SPACE(FILES))
    sys.argv, environment, folder, process = marshal.loads(request)
    for number in range(3):
        os.dup2(int.from_bytes(control[0][2][number * 4 : number * 4 + 4], sys.byteorder), number)
    os.environ.clear()
    os.environ.update(environment)
    os.chdir(folder)
    join_control_groups(process)
    return run()


def join_control_groups(process: int) -> None:
    """Joins the control groups of a process, because systemd uses them to stop a service's processes."""
    with open("/proc/self/mountinfo") as lines:
        mounts = [line.split() for line in lines if " - cgroup" in line]
    with open("/proc/%d/cgroup" % process) as lines:
        groups = [line.rstrip("\n").split(":", 2) for line in lines]
    for _, names, path in groups:
        # A process that was started from outside the machine belongs to no service.
        if path.startswith("/.."):
            continue
        kind = "cgroup" if names else "cgroup2"
        for mount in mounts:
            root = mount[3].rstrip("/")
            if mount[-3] == kind and set(filter(None, names.split(","))) <= set(mount[-1].split(",")) and path.startswith(root):
                with open(mount[4] + path[len(root) :] + "/cgroup.procs", "w") as group:
                    group.write(str(os.getpid()))


def run() -> int:
    import traceback

    from cloudinit.cmd.main import main

    try:
        status: Any = main()
    except SystemExit as end:
        status = end.code
    except BaseException:
        traceback.print_exc()
        status = 1
    sys.stdout.flush()
    sys.stderr.flush()
    return status if isinstance(status, int) else int(status is not None)


def parse_texts_once() -> None:
    import glob
    import pickle

    from cloudinit import safeyaml

    load = safeyaml.load
    known: dict[str, bytes] = {}

    def load_once(text: str) -> "Any":
        if text not in known:
            known[text] = pickle.dumps(load(text))
        return pickle.loads(known[text])

    safeyaml.load = load_once
    for path in glob.glob("/etc/cloud/cloud.cfg*/*.cfg") + ["/etc/cloud/cloud.cfg"]:
        with open(path) as configuration:
            load_once(configuration.read())


def connected(client: _socket.socket) -> bool:
    try:
        client.connect(ADDRESS)
    except OSError:
        return False
    return True


def main() -> int:
    server = _socket.socket(*SOCKET)
    if connected(server):
        return ask(server)
    import site

    site.main()
    import cloudinit.cmd.main  # noqa: F401

    parse_texts_once()
    server.bind(ADDRESS)
    server.listen(8)
    if os.fork() == 0:
        serve(server)
    return run()


if __name__ == "__main__":
    sys.exit(main())
