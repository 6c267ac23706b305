"""Starts a shell beside the process of a task in the Mesos containerizer: with its namespaces, root directory, user, and variables.

The arguments are the process ID of the task's executor, and the task's ID. The task controls its files and variables, so this program
gives up its privileges before it uses them.
"""

import ctypes
import os
import signal
import sys

MYPY = False
if MYPY:
    from typing import Dict, List  # noqa: F401

PR_CAPBSET_DROP = 24
PR_SET_NO_NEW_PRIVS = 38


def process_file(pid, name):
    # type: (int, str) -> bytes
    """Empty if the process has ended."""
    try:
        with open("/proc/%d/%s" % (pid, name), "rb") as stream:
            return stream.read()
    except EnvironmentError:
        return b""


def variables_of(pid):
    # type: (int) -> Dict[bytes, bytes]
    pairs = [entry.partition(b"=") for entry in process_file(pid, "environ").split(b"\0")]
    return dict((name, value) for name, separator, value in pairs if name and separator)


def task_process(executor, task_id):
    # type: (int, str) -> int
    """The oldest descendant that has the task's variables, and is no part of Mesos. Health checks are younger."""
    stats = dict((int(name), process_file(int(name), "stat")) for name in os.listdir("/proc") if name.isdigit())
    fields = dict((pid, text.rpartition(b")")[2].split()) for pid, text in stats.items() if text)
    family = [executor]
    for parent in family:
        family += [pid for pid in fields if int(fields[pid][1]) == parent]
    found = [
        (int(fields[pid][19]), pid)
        for pid in family[1:]
        if not process_file(pid, "comm").startswith(b"mesos-")
        and variables_of(pid).get(b"MESOS_TASK_ID") == task_id.encode("ascii")
    ]
    if not found:
        sys.exit("mesos-constructs: found no process of %s on this machine; run the command again" % task_id)
    return min(found)[1]


def check_call(result):
    # type: (int) -> None
    if result != 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))


def join_process(pid):
    # type: (int) -> None
    libc = ctypes.CDLL(None, use_errno=True)
    lines = [line.split() for line in process_file(pid, "status").decode("ascii", "replace").splitlines()]
    status = dict((words[0], words[1:]) for words in lines if words)
    paths = ["/proc/%d/ns/%s" % (pid, name) for name in ("ipc", "uts", "net", "pid", "mnt")]
    differs = [
        path
        for path in paths
        if os.path.exists(path) and os.readlink(path) != os.readlink("/proc/self/ns/" + path.split("/")[-1])
    ]
    namespaces = [os.open(path, os.O_RDONLY) for path in differs]
    root, folder = [os.open("/proc/%d/%s" % (pid, name), os.O_RDONLY) for name in ("root", "cwd")]
    for namespace in namespaces:
        check_call(libc.setns(namespace, 0))
    if os.getuid() == 0:
        os.fchdir(root)
        os.chroot(".")
        for capability in range(64):
            if not int(status["CapBnd:"][0], 16) >> capability & 1:
                # It fails for the numbers that the kernel does not have.
                libc.prctl(PR_CAPBSET_DROP, capability, 0, 0, 0)
        os.setgroups([int(group) for group in status["Groups:"]])
    os.fchdir(folder)
    for descriptor in namespaces + [root, folder]:
        os.close(descriptor)
    os.setgid(int(status["Gid:"][0]))
    os.setuid(int(status["Uid:"][0]))
    if status.get("NoNewPrivs:") == ["1"]:
        check_call(libc.prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0))


def main():
    # type: () -> None
    pid = task_process(int(sys.argv[1]), sys.argv[2])
    variables = variables_of(pid)
    variables[b"TERM"] = os.environ.get("TERM", "dumb").encode("ascii")
    join_process(pid)
    # Only a child is in the task's PID namespace.
    child = os.fork()
    if child == 0:
        signal.signal(signal.SIGPIPE, signal.SIG_DFL)
        shells = [path for path in ("/bin/bash", "/bin/sh") if os.path.exists(path)]
        if not shells:
            sys.exit("mesos-constructs: the task's image has no /bin/sh; open a shell on its machine instead")
        os.execve(shells[0], shells[:1], variables)
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    result = os.waitpid(child, 0)[1]
    sys.exit(os.WEXITSTATUS(result) if os.WIFEXITED(result) else 128 + os.WTERMSIG(result))


if __name__ == "__main__":
    main()
