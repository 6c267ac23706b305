"""aws-cli.py FOLDER OWNER ARGUMENT...: runs the real AWS CLI, without loading it again for each call.

The first call in a network namespace leaves a server that has loaded the CLI. A fork of it handles each call, with the caller's
arguments, environment, and files. The server exits with the process OWNER, or when FOLDER is deleted.
"""

import fcntl
import marshal
import os
import socket
import sys

SERVICES = ["autoscaling", "ec2", "iam", "s3", "ssm", "sts"]


def load() -> None:
    import functools
    import gc
    import site

    site.main()
    import awscli.clidriver  # noqa: F401
    import awscli.handlers  # noqa: F401
    from botocore.loaders import JSONFileLoader, Loader

    # Each session would search and parse the descriptions of the services again.
    services = functools.cache(Loader().list_available_services)
    services("service-2")
    services("endpoint-rule-set-1")
    Loader.list_available_services = lambda _, type_name: services(type_name)
    JSONFileLoader.load_file = staticmethod(functools.cache(JSONFileLoader().load_file))
    Loader().load_data("endpoints")
    for service in SERVICES:
        Loader().load_service_model(service, "service-2")
    gc.freeze()


def serve(listener: socket.socket, owner: int) -> None:
    import signal

    os.setsid()
    os.chdir("/")
    null = os.open(os.devnull, os.O_RDWR)
    for number in range(3):
        os.dup2(null, number)
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)
    listener.settimeout(2)
    while os.path.exists(listener.getsockname()) and os.path.exists(f"/proc/{owner}"):
        try:
            client, _ = listener.accept()
        except TimeoutError:
            continue
        with client:
            if os.fork() == 0:
                signal.signal(signal.SIGCHLD, signal.SIG_DFL)
                client.send(str(answer(client)).encode())
                return


def answer(client: socket.socket) -> int:
    import threading

    from awscli.clidriver import main

    _, files, *_ = socket.recv_fds(client, 1, 3)
    for number, file in enumerate(files):
        os.dup2(file, number)
        os.close(file)
    sys.argv[1:], environment, folder = marshal.load(client.makefile("rb"))
    # The import of the CLI has set this variable.
    environment["AWS_DATA_PATH"] = os.environ["AWS_DATA_PATH"]
    os.environ.clear()
    os.environ.update(environment)
    os.chdir(folder)
    sys.stdin, sys.stdout, sys.stderr = (open(number, mode, encoding="utf-8") for number, mode in enumerate("rww"))
    # If the caller is killed, its call must end too.
    threading.Thread(target=lambda: client.recv(1) or os._exit(1), daemon=True).start()
    try:
        return main()
    except SystemExit as end:
        return end.code or 0
    finally:
        sys.stdout.flush()
        sys.stderr.flush()


def start_server(address: str, owner: int) -> None:
    with open(f"{address}.lock", "w") as lock, socket.socket(socket.AF_UNIX) as listener:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not os.path.exists(address):
            load()
            listener.bind(address)
            listener.listen(100)
            if os.fork() == 0:
                try:
                    lock.close()
                    serve(listener, owner)
                except BaseException:
                    sys.excepthook(*sys.exc_info())
                finally:
                    sys.stderr.flush()
                    os._exit(0)


def ask(folder: str, owner: str, *arguments: str) -> int:
    address = f"{folder}/aws-{os.stat('/proc/self/ns/net').st_ino}"
    start_server(address, int(owner))
    with socket.socket(socket.AF_UNIX) as server:
        server.connect(address)
        socket.send_fds(server, [b"."], range(3))
        server.sendall(marshal.dumps((arguments, dict(os.environ), os.getcwd())))
        # An empty answer means that the CLI has crashed.
        return int(server.recv(8) or 1)


sys.exit(ask(*sys.argv[1:]))
