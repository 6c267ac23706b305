"""Refuses changes of a daemon's URL of ZooKeeper that would lose its state."""

import socket
from typing import Iterator, Optional

from programs.shared.daemon_settings import ZooKeeperUrl


def address_of(name):
    # type: (str) -> Optional[str]
    try:
        return socket.gethostbyname(name)
    except (EnvironmentError, UnicodeError):
        return None


def zk_url_refusals(running, wanted, compares_login=True):
    # type: (str, str, bool) -> Iterator[str]
    old, new = ZooKeeperUrl(running), ZooKeeperUrl(wanted)
    if not all(url.servers and url.path for url in (old, new)):
        yield "it does not use ZooKeeper now, and would lose its state; move it to ZooKeeper first"
        return
    znodes = old.path.rstrip("/"), new.path.rstrip("/")
    if znodes[0] != znodes[1]:
        yield "its znode would change from %s to %s; set zkPath" % znodes
    if compares_login and old.login != new.login:
        yield "its login to ZooKeeper would change; set zkAuthentication to the one that it uses"
    before, after = ({address_of(name) for name, _ in url.servers} for url in (old, new))
    if None in after and set(new.servers) - set(old.servers):
        yield "this host cannot resolve all names of ZooKeeper's members; set `memberAddresses`"
    elif not before & after and not any(str(address).startswith("127.") for address in before):
        yield "it would use a different ZooKeeper ensemble; set zooKeeper to the one that it uses"
