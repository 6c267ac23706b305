"""mesos-keep-alive PID: turns on TCP keep-alive for all connections of a running process, each minute until it ends.

An option that is set on a copy of a socket also applies to the original. Needs Linux 5.6.
"""

import ctypes
import os
import socket
import sys
import time

PIDFD_OPEN = 434
PIDFD_GETFD = 438
IDLE_SECONDS = 120


def keep_alive(libc, fd):
    # type: (ctypes.CDLL, int) -> None
    """The first option fails for everything but a TCP socket."""
    if libc.setsockopt(fd, socket.SOL_TCP, socket.TCP_KEEPIDLE, ctypes.byref(ctypes.c_int(IDLE_SECONDS)), 4) == 0:
        libc.setsockopt(fd, socket.SOL_SOCKET, socket.SO_KEEPALIVE, ctypes.byref(ctypes.c_int(1)), 4)


def main():
    # type: () -> None
    pid = int(sys.argv[1])
    libc = ctypes.CDLL(None)
    process = libc.syscall(PIDFD_OPEN, pid, 0)
    if libc.syscall(PIDFD_GETFD, process, 0, 0) < 0:
        sys.exit("cannot keep idle connections alive")
    # systemd waits for the parent.
    if os.fork():
        return
    folder = "/proc/%d/fd" % pid
    while os.path.exists(folder):
        for name in os.listdir(folder):
            copy = libc.syscall(PIDFD_GETFD, process, int(name), 0)
            if copy >= 0:
                keep_alive(libc, copy)
                os.close(copy)
        time.sleep(60)


if __name__ == "__main__":
    main()
