"""Finds the cluster's ZooKeeper from a machine that has a member of it, or a master."""

import json
from typing import Any, Dict, List, Optional

from programs.shared.daemon_settings import ZooKeeperUrl, without_scheme
from programs.shared.processes import listeners, text_in

# The flag has precedence over the file that the packages read.
ZK_URL_FILES = ["/etc/mesos-master/zk", "/etc/mesos/zk"]


def voter_checks(checks):
    # type: (List[Dict[str, Any]]) -> Dict[str, Dict[str, Any]]
    return {check["kind"]: check for check in checks if check.get("kind") in ("zookeeper", "mesos-master")}


def url_of_master(check):
    # type: (Dict[str, Any]) -> Optional[ZooKeeperUrl]
    """Asks the running master first, because an adopted one can have got its URL from anywhere."""
    port = int(check["url"].rpartition(":")[2])
    values = [process.options("MESOS_").get("zk") for process in listeners(port)] + [text_in(path) for path in ZK_URL_FILES]
    for value in filter(None, values):
        if value.startswith(("file://", "/")):
            value = text_in(without_scheme(value.strip())) or ""
        url = ZooKeeperUrl(value)
        if url.servers:
            return url
    return None


def ensemble_url(checks, health_record):
    # type: (List[Dict[str, Any]], str) -> ZooKeeperUrl
    """The servers, and on a master also its login and its znode. The record counts first, because `checks` can be undeployed."""
    recorded = json.loads(text_in(health_record) or "{}").get("checks", [])
    voters = voter_checks(recorded) or voter_checks(checks)
    url = ZooKeeperUrl("")
    if "mesos-master" in voters:
        url = url_of_master(voters["mesos-master"]) or url
    if "zookeeper" in voters:
        member = voters["zookeeper"]
        url.servers = [(host, member["port"]) for host in [member["host"]] + member["others"]]
    return url
