"""The class for each kind of health check, and the two simple kinds."""

import json
import os
import re
import socket
import time

from programs.update.checks.check_errors import TIMEOUT_SECONDS, CheckError, describe_error
from programs.update.checks.mesos_health import AgentService, MasterService
from programs.update.checks.probes import Check, probe_url
from programs.update.checks.service import Service
from programs.update.checks.zookeeper_health import ZooKeeperService

# Services write their report every few seconds.
MAX_REPORT_SECONDS = 60


def check_report(path):
    # type: (str) -> None
    try:
        age = time.time() - os.path.getmtime(path)
        with open(path) as file:
            problems = "; ".join(json.load(file)["problems"])
    except (EnvironmentError, ValueError, KeyError, TypeError):
        raise CheckError("it has not reported its health in " + path)
    if age > MAX_REPORT_SECONDS:
        raise CheckError("it has not reported its health for %d seconds" % age)
    if problems:
        raise CheckError(re.sub("[^ -~]", "?", problems)[:1000])


class HttpService(Service):
    def check_url(self, url):
        # type: (str) -> None
        summary, response = probe_url(self.check, url, self.check["path"])
        if response.status == 404 or response.status >= 500:
            raise CheckError(summary)

    def healthy(self):
        # type: () -> None
        self.active()
        self.check_url(self.check["url"])
        if "report" in self.check:
            check_report(self.check["report"])

    def ready(self):
        # type: () -> None
        self.healthy()
        for url in self.others:
            self.check_url(url)


class PortService(Service):
    def healthy(self):
        # type: () -> None
        self.active()
        try:
            socket.create_connection((self.check["host"], self.check["port"]), TIMEOUT_SECONDS).close()
        except Exception as error:
            raise CheckError("%s:%d: %s" % (self.check["host"], self.check["port"], describe_error(error)))


SERVICE_KINDS = {
    "zookeeper": ZooKeeperService,
    "mesos-master": MasterService,
    "mesos-agent": AgentService,
    "http": HttpService,
    "port": PortService,
}


def service_for(name, check):
    # type: (str, Check) -> Service
    return SERVICE_KINDS.get(check.get("kind", ""), Service)(name, check)
