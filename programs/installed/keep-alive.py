# Turns on TCP keep-alive for all connections of a running process, each minute until it ends. Its argument is the ID of the process.
# An option that is set on a copy of a socket also applies to the original. Needs Linux 5.6.

import ctypes, os, socket, sys, time

PIDFD_OPEN, PIDFD_GETFD = 434, 438
libc = ctypes.CDLL(None)
folder = "/proc/%s/fd" % sys.argv[1]
process = libc.syscall(PIDFD_OPEN, int(sys.argv[1]), 0)
if libc.syscall(PIDFD_GETFD, process, 0, 0) < 0: sys.exit("cannot keep idle connections alive")
if os.fork(): sys.exit()
while os.path.exists(folder):
  for name in os.listdir(folder):
    copy = libc.syscall(PIDFD_GETFD, process, int(name), 0)
    if copy < 0: continue
    if libc.setsockopt(copy, socket.SOL_TCP, socket.TCP_KEEPIDLE, ctypes.byref(ctypes.c_int(120)), 4) == 0:
      libc.setsockopt(copy, socket.SOL_SOCKET, socket.SO_KEEPALIVE, ctypes.byref(ctypes.c_int(1)), 4)
    os.close(copy)
  time.sleep(60)
