"""Starts a shell beside the process of a task in the Mesos containerizer: with its namespaces, root directory, user, and variables.

The arguments are the process ID of the task's executor, the task's ID, and its user. The task controls its files and variables, so
this program gives up its privileges before it uses them.
"""

import ctypes
import os
import pwd
import signal
import sys
from typing import Dict, List, Tuple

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


def status_of(pid):
    # type: (int) -> Dict[str, List[str]]
    lines = [line.split() for line in process_file(pid, "status").decode("ascii", "replace").splitlines()]
    return dict((words[0], words[1:]) for words in lines if words)


def family_of(executor):
    # type: (int) -> List[int]
    """A process and its descendants, the oldest first."""
    stats = dict((int(name), process_file(int(name), "stat")) for name in os.listdir("/proc") if name.isdigit())
    fields = dict((pid, text.rpartition(b")")[2].split()) for pid, text in stats.items() if text)
    family = [executor] if executor in fields else []
    for parent in family:
        family += [pid for pid in fields if int(fields[pid][1]) == parent]
    return sorted(family, key=lambda pid: int(fields[pid][19]))


def task_process(executor, task_id, user):
    # type: (int, str, str) -> Tuple[int, Dict[str, List[str]], Dict[bytes, bytes]]
    """The oldest process of the task, its status, and its variables.

    Health checks and setuid programs can run as root, so only the task's user counts. A task of root can have changed to any user.
    """
    try:
        uid = str(pwd.getpwnam(user).pw_uid)
    except KeyError:
        sys.exit("mesos-constructs: this machine has no user %s; open a shell on the machine instead" % user)
    family = family_of(executor)
    known = dict((pid, variables_of(pid)) for pid in family)
    marked = [pid for pid in family if known[pid].get(b"MESOS_TASK_ID") == task_id.encode("ascii")]
    for pid in family if marked else []:
        status = status_of(pid)
        uids = set(status.get("Uid:", []))
        is_mesos = pid == executor or process_file(pid, "comm").startswith(b"mesos-")
        if not is_mesos and len(uids) == 1 and (uid == "0" or uid in uids):
            # Servers such as nginx overwrite their variables, but the executor has them too.
            return pid, status, known[pid if pid in marked else marked[0]]
    sys.exit("mesos-constructs: %s has no process of its user %s; open a shell on its machine instead" % (task_id, user))


def check_call(result):
    # type: (int) -> None
    if result != 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))


def join_process(pid, status):
    # type: (int, Dict[str, List[str]]) -> None
    libc = ctypes.CDLL(None, use_errno=True)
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
    pid, status, variables = task_process(int(sys.argv[1]), sys.argv[2], sys.argv[3])
    variables[b"TERM"] = os.environ.get("TERM", "dumb").encode("ascii")
    join_process(pid, status)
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
