"""Start of a master or an agent."""
import gc
import json
import os
import signal
import sys
import time

from . import flags as flags_module
from . import httpd, leaving, log, net, tls
from .errors import Abort, FlagError


def build():
    """What build-debs wrote: version and layout."""
    with open(os.path.join(os.path.dirname(__file__), "build.json"), encoding="utf-8") as stream:
        return json.load(stream)


def leave(error, logged):
    if logged:
        log.error(f"cannot start: {error}")
    else:
        # As in Mesos, the line starts with "Failed", which the service of agents in Auto Scaling groups looks for.
        print(f"Failed to start: {error}\n\nThe simulation takes the flags of the real daemon only; see --help", file=sys.stderr)
    if isinstance(error, Abort):
        signal.signal(signal.SIGABRT, signal.SIG_DFL)
        os.abort()
    sys.exit(1)


def usage(role, flags):
    print(f"Usage: mesos-{role} [options]\n")
    for name, spec in sorted(flags.specs.items()):
        names = ", ".join("--" + ("[no-]" if spec["type"] == "bool" else "") + n + ("" if spec["type"] == "bool" else "=VALUE") for n in [name, *spec.get("aliases", [])])
        default = "" if spec.get("default") is None else f" (default: {flags_module.show(spec['default'], spec['type'])})"
        print(f"  {names}{default}")


def run(role, program):
    about = build()
    version = tuple(int(part) for part in about["version"].split("."))
    try:
        flags = flags_module.Flags(role, sys.argv[1:], os.environ)
    except FlagError as error:
        leave(error, False)
    if flags.help:
        usage(role, flags)
        sys.exit(0)
    if flags.version:
        print(f"mesos {about['version']}")
        sys.exit(0)
    rename(program)
    started = False
    try:
        server, daemon = start(role, program, flags, version, about["version"])
        started = True
    except FlagError as error:
        leave(error, True)
    except OSError as error:
        leave(Abort(f"cannot listen: {error}"), True)
    if started:
        gc.freeze()
        signal.signal(signal.SIGUSR1, lambda *_: leaving.unregister(daemon) if role == "agent" else None)
        while True:
            time.sleep(3600)


def rename(program):
    """Show up as mesos-master or mesos-slave in ps, top and pgrep."""
    try:
        with open("/proc/self/comm", "w", encoding="utf-8") as stream:
            stream.write(program)
    except OSError:
        pass


def start(role, program, flags, version, text):
    """Everything up to a serving daemon."""
    try:
        log.start(program, flags)
    except FlagError as error:
        leave(error, False)
    for warning in flags.warnings:
        log.warning(warning)
    secure = tls.from_environment()
    address = net.Address(flags)
    address.warn(role)
    if role == "master":
        from . import master_checks as checks
    else:
        from . import agent_checks as checks
    name = address.name(flags, Abort if role == "master" else FlagError)
    ready = checks.check(flags, version)
    if role == "master":
        from .masters.master import Master
        from .masters.master_http import MasterRoutes
        zk, pairs = ready
        while zk and zk.problem():  # the real one does not answer before its ZooKeeper client exists
            log.warning(f"no ZooKeeper client for '{zk.hosts}': {zk.problem()}; retrying")
            time.sleep(1)
        daemon = Master(flags, text, zk, pairs, address, name, secure)
        routes = MasterRoutes(daemon, flags, text)
    else:
        from .agent import Agent
        from .agent_http import AgentRoutes
        daemon = Agent(flags, text, ready, address, name, secure)
        daemon.recover()
        routes = AgentRoutes(daemon, flags, text, ready["users"])
    server = httpd.Server((address.bind, address.port), routes.handle, secure)
    if address.port == 0:
        address.port = address.advertise_port = server.server_address[1]
    server.start()
    log.info(f"simulated {role} {text} listens on {address.bind}:{address.port}, tells {address.ip}:{address.advertise_port} ({name})")
    if role == "agent" and flags.recover == "cleanup":
        leaving.end_tasks_and_exit(daemon)
    else:
        daemon.start()
    return server, daemon
