"""The registry and its log: each master keeps a copy in work_dir; a write counts when a quorum has it."""
import json
import os
import threading
import time

from .. import httpd, log

EMPTY = {"weights": {}, "quotas": {}, "schedule": {"windows": []}, "machines": {}, "slaves": {}, "unreachable": {}, "gone": {},
         "drains": {}, "deactivated": {}, "operations": {}}


class Registry:
    def __init__(self, work_dir, quorum, replicas, auto_initialize, tls):
        self.path = os.path.join(work_dir, "replicated_log", "registry.json") if work_dir else None
        self.quorum, self.replicas, self.auto, self.tls = quorum, replicas, auto_initialize, tls
        self.lock, self.recovered, self.seen = threading.Lock(), False, 0
        self.writing = threading.Lock()
        self.position, self.data = 0, json.loads(json.dumps(EMPTY))
        if self.path:
            os.makedirs(os.path.dirname(self.path), exist_ok=True)
            if os.path.exists(self.path):
                with open(self.path, encoding="utf-8") as stream:
                    stored = json.load(stream)
                self.position, self.data = stored["position"], {**self.data, **stored["data"]}

    def _store(self):
        if self.path:
            with open(self.path + ".new", "w", encoding="utf-8") as stream:
                json.dump({"position": self.position, "data": self.data}, stream)
            os.rename(self.path + ".new", self.path)

    def spread(self):
        """Give replicas that came late what the others have."""
        for address in self.replicas() if self.replicas else []:
            try:
                status, body = httpd.call(address, "/simulated/log", tls=self.tls, timeout=2)
                if status == 200 and body["position"] < self.position:
                    httpd.call(address, "/simulated/log", {"position": self.position, "data": self.data}, tls=self.tls, timeout=2)
            except OSError:
                pass

    # The replica's side.
    def read(self):
        return {"position": self.position, "data": self.data}

    def accept(self, message):
        with self.lock:
            if message["position"] < self.position:
                return False
            # The leader's own message. Its data can have changed since.
            if self.recovered and message["position"] == self.position:
                return True
            self.position, self.data = message["position"], message["data"]
            self._store()
            return True

    # The leader's side.
    def recover(self, timeout, still_leading):
        """Read from a quorum of written logs; write the first entry when all 2 * quorum - 1 logs are new."""
        end = time.time() + timeout
        while still_leading():
            if self._try():
                self.recovered = True
                return True
            if time.time() > end:
                return False
            time.sleep(0.3)
        return False

    def _try(self):
        if self.replicas is None:
            if self.position == 0:
                self.position = 1
                self._store()
            return True
        found = []
        for address in self.replicas():
            try:
                status, body = httpd.call(address, "/simulated/log", tls=self.tls, timeout=2)
                if status == 200:
                    found.append(body)
            except OSError as error:
                log.warning(f"no log replica at {address[0]}:{address[1]}: {error}")
        self.seen = len(found)
        written = [body for body in found if body["position"] > 0]
        if len(written) < self.quorum and not (self.auto and not written and len(found) >= 2 * self.quorum - 1):
            return False
        newest = max(found, key=lambda body: body["position"])
        with self.lock:
            if newest["position"] > self.position:
                self.position, self.data = newest["position"], {**json.loads(json.dumps(EMPTY)), **newest["data"]}
        return self.write()

    def write(self):
        """True when a quorum has stored the present data. Writes take turns, because replicas refuse one that was overtaken."""
        with self.writing:
            return self._write()

    def _write(self):
        with self.lock:
            self.position += 1
            self._store()
            message = {"position": self.position, "data": self.data}
        if self.replicas is None:
            return True
        stored = 0
        for address in self.replicas():
            try:
                stored += httpd.call(address, "/simulated/log", message, tls=self.tls, timeout=2)[0] == 200
            except OSError as error:
                log.warning(f"no log replica at {address[0]}:{address[1]}: {error}")
        return stored >= self.quorum
