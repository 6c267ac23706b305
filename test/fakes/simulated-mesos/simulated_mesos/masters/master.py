"""The master: who leads, which agents are there, what they run."""
import os
import threading
import time
import uuid

from .. import httpd, log, resources
from ..auth import Authentication
from ..zk import Masters
from .registry import Registry


class Master:
    def __init__(self, flags, version, zk, pairs, address, name, tls):
        self.flags, self.version, self.address, self.name, self.tls = flags, version, address, name, tls
        self.id, self.started, self.elected = str(uuid.uuid4()), time.time(), None
        self.auth, self.acls = Authentication(pairs), flags.acls
        self.leading, self.leader, self.term = False, None, 0
        self.agents, self.frameworks, self.tasks = {}, {}, {}
        self.lock, self.numbers = threading.RLock(), {"S": 0, "F": 0}
        self.url, self.masters, self.can_write = zk, None, True
        quorum = flags.quorum if zk else 1
        self.registry = Registry(flags.work_dir if flags.registry == "replicated_log" else None, quorum,
                                 (lambda: self.masters.replicas()) if zk else None, flags.log_auto_initialize, tls)
        port = address.advertise_port
        self.info = {"address": {"hostname": name, "ip": address.ip, "port": port}, "hostname": name, "id": self.id,
                     "capabilities": [{"type": kind} for kind in self.capabilities()], "ip": _number(address.ip),
                     "pid": f"master@{address.ip}:{port}", "port": port, "version": version}
        if flags.domain:
            self.info["domain"] = flags.domain

    def capabilities(self):
        return ["AGENT_UPDATE", "AGENT_DRAINING", "QUOTA_V2"] if _at_least(self.version, 1, 9) else []

    def start(self):
        if self.url is None:
            self._leader(self.info)
        else:
            replica = f"log-replica(1)@{self.address.ip}:{self.address.advertise_port}"
            self.masters = Masters(self.url, self.flags.zk_session_timeout.seconds, self._leader, self._lost, self.info,
                                   replica if self.flags.registry == "replicated_log" else None)

    def _lost(self):
        if self.leading:
            log.error("lost the ZooKeeper session while leading: a leader that nobody can see must go")
            os._exit(1)
        log.warning("lost the ZooKeeper session; contending again")
        if self.masters:
            self.masters.node = None
            self.masters.leader = None
        self.leader = None

    def _leader(self, info):
        before, self.leader = self.leading, info
        self.leading = info is not None and info["id"] == self.id
        log.info(f"the leading master is {info['pid'] if info else 'unknown'}")
        if before and not self.leading:
            log.error("lost leadership")
            os._exit(1)
        if self.leading and not before:
            self.elected, self.term = time.time(), self.term + 1
            log.info("elected as leading master")
            threading.Thread(target=self._lead, daemon=True).start()

    def _lead(self):
        # With TLS, real masters lose this race now and then. Here they lose it always or never, so that no test depends on luck.
        if self.tls and self.masters and os.environ.get("SIMULATED_LOST_FETCH") and self.masters.left_together():
            log.error("recovery of the registry failed: the request was lost while the replicas reconnected")
            os.abort()
        if not self.registry.recover(self.flags.registry_fetch_timeout.seconds, lambda: self.leading):
            log.error(f"recovery of the registry failed: no quorum of {self.flags.quorum} log replicas within {self.flags.registry_fetch_timeout}"
                      f" ({self.registry.seen} seen)")
            os.abort()
        log.info("recovered the registry")
        if self.flags.weights and not self.registry.data["weights"]:
            self.registry.data["weights"] = {r: float(w) for r, _, w in (p.partition("=") for p in self.flags.weights.split(","))}
            self.save()
        deadline = time.time() + self.flags.agent_reregister_timeout.seconds
        threading.Thread(target=self._spread, daemon=True).start()
        while self.leading and time.time() < deadline:
            time.sleep(min(5, max(0.1, deadline - time.time())))
        for agent_id in [a for a in list(self.registry.data["slaves"]) if a not in self.agents]:
            self._unreachable(agent_id, "did not come back after the failover")

    def _spread(self):
        while self.leading:
            time.sleep(1)
            self.registry.spread()

    def try_to_save(self):
        """After one failed write, all later ones fail too."""
        if self.can_write and not self.registry.write():
            self.can_write = False
            log.error("Registrar aborting: no quorum has stored the registry")
        return self.can_write

    def save(self):
        if not self.try_to_save():
            log.error("the registry could not be stored on a quorum of masters")
            os._exit(1)

    def allows(self, action, principal, thing=None):
        return self.acls is None or self.acls.allows(action, principal, thing)

    def next_id(self, kind):
        with self.lock:
            self.numbers[kind] += 1
            return f"{self.id}-{kind}{self.numbers[kind] - 1}" if kind == "S" else f"{self.id}-{self.numbers[kind] - 1:04d}"

    # Agents.
    def register(self, message, peer):
        """A registering or returning agent: (status, answer)."""
        info, claim = message["info"], message.get("claim")
        principal = None
        if claim is not None:
            principal = self.auth.proven(claim)
            if principal is None:
                log.warning(f"authentication of the agent at {info['pid']} failed")
                return 401, {"error": "authentication failed"}
        elif self.flags.authenticate_agents:
            log.warning(f"refusing the agent at {info['pid']}: it is not authenticated")
            return 403, {"error": "not authenticated"}
        if not self.allows("register_agents", principal):
            log.warning(f"refusing the agent at {info['pid']}: not authorized")
            return 403, {"error": "not authorized"}
        if info.get("domain") and not self.flags.domain:
            log.warning(f"refusing the agent at {info['pid']}: it has a domain, the master has none")
            return 403, {"error": "domain"}
        if self.flags.require_agent_domain and not info.get("domain"):
            return 403, {"error": "a domain is required"}
        if not _at_least(info["version"], 1, 0) and _at_least(self.version, 1, 3):
            return 403, {"error": "too old"}
        with self.lock:
            data, agent_id = self.registry.data, message.get("id")
            if agent_id in data["gone"]:
                return 410, {"error": "marked gone", "shutdown": True}
            known = self.agents.get(agent_id)
            if known and (known["info"]["hostname"] != info["hostname"] or known["info"]["ip"] != info["ip"]):
                log.warning(f"agent {agent_id} comes back with another address or name: it is told to shut down")
                return 409, {"error": "hostname or ip changed", "shutdown": True}
            if not agent_id:
                agent_id = next((a for a, v in self.agents.items() if v["info"]["pid"] == info["pid"]), None)
                if agent_id:
                    self._remove(agent_id, "another agent registers at its address")
                    self.end_drain(agent_id)
                agent_id = self.next_id("S")
            fresh = agent_id not in data["slaves"] or data["slaves"][agent_id] != info
            data["unreachable"].pop(agent_id, None)
            data["slaves"][agent_id] = info
            if fresh:
                self.save()
            self.agents[agent_id] = {"id": agent_id, "info": info, "principal": principal, "connected": True, "since": time.time(), "misses": 0,
                                     "registered": (known or {}).get("registered", time.time()), "term": uuid.uuid4().hex,
                                     # Only in this leader's memory, and only until the agent becomes unreachable.
                                     "drain_start": (known or {}).get("drain_start")}
            for task in message.get("tasks", []):
                if self.tasks.get(task["id"], {}).get("state") not in ACTIVE:
                    self.tasks[task["id"]] = {**task, "agent": agent_id, "statuses": [], "acknowledged": 0}
                self.frameworks.setdefault(task["framework"], {**task["framework_info"], "id": task["framework"], "active": False, "removed": False,
                                                              "registered": time.time()})
            if agent_id in data["drains"]:
                threading.Thread(target=self.drain, args=(agent_id,), daemon=True).start()
            self.check_drain(agent_id)
            threading.Thread(target=self._ping, args=(agent_id, self.agents[agent_id]["term"]), daemon=True).start()
        log.info(f"agent {agent_id} at {info['pid']} ({info['hostname']}) {'re-registered' if message.get('id') else 'registered'}")
        return 200, {"id": agent_id, "master": self.info["pid"], "ping_timeout": self.flags.agent_ping_timeout.seconds * self.flags.max_agent_ping_timeouts}

    def _ping(self, agent_id, term):
        period = self.flags.agent_ping_timeout.seconds
        while True:
            time.sleep(period)
            agent = self.agents.get(agent_id)
            if agent is None or agent["term"] != term or not self.leading:
                return
            try:
                answer = self.tell(agent, "/simulated/ping", {"id": agent_id, "master": self.info["pid"]}, period)
                agent["misses"] = 0 if answer[0] == 200 else agent["misses"] + 1
            except OSError:
                agent["misses"] += 1
                agent["connected"] = False
            agent["connected"] = agent["misses"] == 0
            if agent["misses"] >= self.flags.max_agent_ping_timeouts:
                self._unreachable(agent_id, "does not answer pings")
                return

    def tell(self, agent, path, body, timeout=5):
        return httpd.call((agent["info"]["ip"], agent["info"]["port"]), path, body, tls=self.tls, timeout=timeout)

    def _unreachable(self, agent_id, why):
        log.warning(f"agent {agent_id} is unreachable: {why}")
        with self.lock:
            info = self.registry.data["slaves"].pop(agent_id, None)
            self.registry.data["unreachable"][agent_id] = {"info": info, "time": time.time()}
            self._remove(agent_id, why, "TASK_UNREACHABLE")
            self.save()

    def _remove(self, agent_id, why, state="TASK_LOST"):
        self.agents.pop(agent_id, None)
        self.registry.data["slaves"].pop(agent_id, None)
        for task in [t for t in self.tasks.values() if t["agent"] == agent_id and t["state"] in ACTIVE]:
            self.update(task["id"], state, why)

    def unregister(self, agent_id: str) -> None:
        """The agent's tasks are lost at once, even if they are still ending."""
        with self.lock:
            self._remove(agent_id, "the agent unregistered")
            self.end_drain(agent_id)
            self.save()

    def remove_agent(self, agent_id, why):
        with self.lock:
            self._remove(agent_id, why, "TASK_GONE_BY_OPERATOR")
            self.end_drain(agent_id)

    # Tasks.
    def update(self, task_id, state, message="", **health):
        task = self.tasks.get(task_id)
        if task and task["state"] in ACTIVE:
            task["state"] = state
            task["statuses"].append({"state": state, "timestamp": time.time(), "message": message, **health})

    def acknowledge(self, task, count):
        """The framework has received the first `count` updates."""
        task["acknowledged"] = max(task["acknowledged"], count)
        self.check_drain(task["agent"])

    def holds(self, task):
        """A master keeps a task until its framework acknowledges the last update, or is removed."""
        unacknowledged = task["acknowledged"] < len(task["statuses"]) and not self.frameworks[task["framework"]]["removed"]
        return task["state"] in ACTIVE or unacknowledged

    def kill(self, task, max_grace_seconds=None):
        agent = self.agents.get(task["agent"])
        if agent:
            try:
                self.tell(agent, "/simulated/kill", {"id": task["id"], "max_grace_seconds": max_grace_seconds})
            except OSError:
                pass

    def drain(self, agent_id):
        """Kills the tasks of a draining agent. Mesos asks for that after DRAIN_AGENT, and whenever the agent registers again."""
        grace = self.registry.data["drains"].get(agent_id, {}).get("config", {}).get("max_grace_period")
        for task in [t for t in list(self.tasks.values()) if t["agent"] == agent_id]:
            self.kill(task, grace and grace["nanoseconds"] / 10**9)

    def check_drain(self, agent_id):
        """Mesos checks after DRAIN_AGENT, an acknowledgement, and a registration. It does not when a task ends or a framework is removed."""
        with self.lock:
            drain = self.registry.data["drains"].get(agent_id)
            if drain and drain["state"] == "DRAINING" and not any(t["agent"] == agent_id and self.holds(t) for t in self.tasks.values()):
                drain["state"] = "DRAINED"
                self.save()

    def end_drain(self, agent_id):
        for name in ("drains", "deactivated"):
            self.registry.data[name].pop(agent_id, None)

    def used(self, agent_id):
        return resources.add([dict(item) for t in self.tasks.values() if t["agent"] == agent_id and t["state"] in ACTIVE for item in t["resources"]])

    def usable(self, agent_id):
        data = self.registry.data
        machine = data["machines"].get(f"{self.agents[agent_id]['info']['hostname']}|{self.agents[agent_id]['info']['ip']}")
        return self.agents[agent_id]["connected"] and agent_id not in data["drains"] and agent_id not in data["deactivated"] and machine != "DOWN"

    def free(self, agent_id, role):
        """The unused scalars that a role can get on an agent, by name."""
        if not self.usable(agent_id) or not self._listed(self.agents[agent_id]):
            return {}
        free = {}
        for item in self.agents[agent_id]["info"]["resources"]:
            if item["kind"] == "scalar" and item["role"] in ("*", role):
                free[item["name"]] = free.get(item["name"], 0) + item["value"]
        for item in self.used(agent_id):
            if item["kind"] == "scalar" and item["name"] in free:
                free[item["name"]] = round(free[item["name"]] - item["value"], 3)
        return free

    def fits(self, agent_id, wanted, role):
        free = self.free(agent_id, role)
        return all(free.get(item["name"], 0) >= item["value"] for item in wanted)

    def _listed(self, agent):
        """Whitelisted agents only get offers; without a file all are."""
        try:
            with open(self.flags.whitelist or "/", encoding="utf-8") as stream:
                return agent["info"]["hostname"] in stream.read().split()
        except OSError:
            return True


ACTIVE = ("TASK_STAGING", "TASK_STARTING", "TASK_RUNNING", "TASK_KILLING")


def _number(ip):
    return sum(int(part) << 8 * place for place, part in enumerate(ip.split(".")))


def _at_least(version, *wanted):
    return tuple(int(part) for part in version.split(".")[:2]) >= wanted
