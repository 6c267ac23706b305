"""mesos-handover PORT: deletes the znodes of this machine's master after its exit, so that the next master leads at once.

A master never closes its sessions. Its two znodes would expire together, and with TLS, the next leader can then lose a message
and abort. After any doubt or failure, this program leaves the znodes to expire.
"""

import errno
import os
import re
import signal
import socket
import sys
import time
from typing import List, Tuple

from programs.shared.daemon_settings import ZooKeeperUrl, without_scheme
from programs.shared.processes import text_in
from programs.shared.zookeeper_client import ZooKeeperSession, open_session  # noqa: F401

LIMIT_SECONDS = 5
# The masters reconnect whenever a replica leaves or joins. That must happen neither just before an election, nor just after it.
PAUSE_SECONDS = 1
# Depending on its version, a master describes itself in JSON, in Protocol Buffers, or only with this text.
PID = r"(?:master|log-replica\(\d+\))@([\d.]+):(\d+)"


def setting(flag):
    # type: (str) -> str
    """Only adopted masters have these variables, or a value in a further file."""
    name = flag.upper()
    value = text_in("/etc/mesos-master/" + flag) or os.getenv("MESOS_" + name) or os.getenv("LIBPROCESS_" + name) or ""
    if value.startswith(("file://", "/")):
        value = text_in(without_scheme(value.strip())) or ""
    return value.strip()


def is_own(ip, port):
    # type: (str, str) -> bool
    if port != (setting("advertise_port") or sys.argv[1]):
        return False

    own_ip = setting("advertise_ip") or setting("ip")
    if own_ip not in ("", "0.0.0.0"):
        return ip == own_ip

    # The master has chosen one of the machine's addresses.
    try:
        socket.socket().bind((ip, 0))
    except EnvironmentError:
        return False
    return True


def own_znodes(session, parent):
    # type: (ZooKeeperSession, str) -> List[Tuple[str, Tuple[str, int]]]
    """At most one path, with the address in its znode."""
    found = []
    for name in session.children(parent or "/"):
        path = parent + "/" + name
        znode = session.get(path) if re.match(r"(json\.)?(info_)?\d+$", name) else None
        pid = re.search(PID, znode.data.decode("latin-1")) if znode else None
        if pid and is_own(*pid.groups()):
            found.append((path, (pid.group(1), int(pid.group(2)))))

    if len(found) > 1:
        raise IOError("several masters have its address")
    return found


def hand_over():
    # type: () -> None
    url = ZooKeeperUrl(setting("zk") or text_in("/etc/mesos/zk") or "")
    top = url.path.rstrip("/")
    session = open_session(url)
    session.sync()
    znodes = own_znodes(session, top + "/log_replicas") + own_znodes(session, top)

    # A master listens before it creates znodes, and ZooKeeper never repeats their names. So a refusal proves that these are stale.
    for _, address in znodes:
        if socket.socket().connect_ex(address) != errno.ECONNREFUSED:
            raise IOError("a master may still run at %s:%d" % address)

    for path, _ in znodes:
        session.delete(path)
        time.sleep(PAUSE_SECONDS)
    session.close()


def give_up(reason):
    # type: (object) -> None
    sys.exit("leaving the master's remaining znodes to expire: %s" % reason)


def main():
    # type: () -> None
    signal.signal(signal.SIGALRM, lambda *_: give_up("not finished after %d seconds" % LIMIT_SECONDS))
    signal.alarm(LIMIT_SECONDS)
    try:
        hand_over()
    except EnvironmentError as error:
        give_up(error)


if __name__ == "__main__":
    main()
