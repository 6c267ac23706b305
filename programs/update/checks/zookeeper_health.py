"""The health of a ZooKeeper member, and safe changes of its ensemble."""

import os
import re
from typing import Dict, List, Optional, Tuple

from programs.shared.http_client import first_line_of
from programs.update.checks.check_errors import CheckError, NoAnswer, NotServing, PermanentError, failed_request
from programs.update.checks.probes import Check, exchange, port_state
from programs.update.checks.service import Service


def kept_ids(before, now):
    # type: (List[str], List[str]) -> Optional[List[str]]
    """The IDs for the members `now` with which running members keep theirs, or None if they do. A member is "HOST ID"."""
    ids = dict(member.split() for member in before)
    members = [member.split() for member in now]
    if all(ids.get(name, number) == number for name, number in members):
        return None
    used = list(ids.values()) + [number for _, number in members]
    free = (str(number) for number in range(1, 256) if str(number) not in used)
    return [ids.get(name) or (next(free) if number in ids.values() else number) for name, number in members]


class ZooKeeperService(Service):
    def four_letter_word(self, host, word):
        # type: (str, str) -> Tuple[str, bytes]
        """Returns the start of a message about the answer, and the answer."""
        prefix = "%s at %s:%d: " % (word, host, self.check["port"])
        try:
            return prefix, exchange(host, self.check["port"], word.encode("ascii"))
        except Exception as error:
            raise failed_request(prefix, error)

    def mode(self, host):
        # type: (str) -> str
        prefix, answer = self.four_letter_word(host, "srvr")
        found = re.search(r"(?m)^Mode: ([A-Za-z0-9_]+)", answer.decode("latin-1"))
        mode = found.group(1) if found else ""
        if mode in (["leader", "follower"] if self.others else ["leader", "standalone"]):
            return mode
        problem = prefix + ("Mode: " + mode if mode else first_line_of(answer))
        if mode or b"not currently serving requests" in answer:
            raise NotServing(problem)
        # A member that votes also closes the connection if this address has too many.
        raise CheckError(problem) if answer else NoAnswer(problem)

    def leader(self, modes_of_others):
        # type: (Dict[str, str]) -> str
        modes = dict(modes_of_others)
        modes[self.check["host"]] = self.mode(self.check["host"])
        leaders = sorted(host for host in modes if modes[host] != "follower")
        if len(leaders) != 1:
            raise CheckError(", ".join(leaders) + " lead" if leaders else "no member leads")
        return leaders[0]

    def check_followers(self, leader, minimum):
        # type: (str, int) -> None
        """Checks that the leader has enough synchronized followers."""
        if not self.others or "mntr" not in self.check["words"]:
            return
        prefix, answer = self.four_letter_word(leader, "mntr")
        found = re.search(r"(?m)^zk_synced_followers\s+(\d+)", answer.decode("latin-1"))
        if not found:
            raise CheckError(prefix + "expected zk_synced_followers, got " + first_line_of(answer))
        if int(found.group(1)) < minimum:
            raise CheckError("%szk_synced_followers is %d and must be %d" % (prefix, int(found.group(1)), minimum))

    def serves(self):
        # type: () -> None
        self.mode(self.check["host"])

    def leads(self):
        # type: () -> bool
        return self.mode(self.check["host"]) == "leader"

    def port_state_of(self, member):
        # type: (str) -> str
        return port_state(member, self.check["port"])

    def role_of(self, member):
        # type: (str) -> str
        return self.mode(member).replace("standalone", "leader")

    def healthy(self):
        # type: () -> None
        self.active()
        if self.leads():
            self.check_followers(self.check["host"], self.check["quorum"] - 1)

    def ready(self):
        # type: () -> None
        self.active()
        self.check_followers(self.leader({other: self.mode(other) for other in self.others}), len(self.others))

    def check_can_restart(self):
        # type: () -> None
        modes = self.check_quorum(self.mode, "members", ["is serving", "are serving"])
        # The count of followers can include this member.
        self.check_followers(self.leader(modes), self.minimum)

    def check_previous_quorum(self, before):
        # type: (Check) -> None
        """A new voter follows the leader before the others count its vote."""
        old, new = [set(check["others"]) - set(check.get("leaving", [])) for check in (before, self.check)]
        if old < new:
            previous = dict(self.check, others=sorted(old), quorum=(len(old) + 1) // 2 + 1)
            ZooKeeperService(self.name, previous).check_quorum(self.mode, "previous members", ["is serving", "are serving"])

    def check_data_dir(self, before):
        # type: (Check) -> None
        """Without a volume, the data does not follow dataDir. A copy would be outdated."""
        old, new = [check.get("dataDir", "/var/lib/zookeeper") for check in (before, self.check)]
        if os.path.realpath(old) != os.path.realpath(new) and os.path.isdir(old + "/version-2"):
            raise PermanentError(
                "dataDir cannot change from %s to %s, because the data would stay behind; on one member at a time, "
                "stop zookeeper, move the directory, link the old path to the new one, and start zookeeper" % (old, new)
            )

    def check_ids(self, before):
        # type: (Check) -> None
        kept = kept_ids(before["members"], self.check["members"])
        if kept is None:
            return
        advice = "set `myIds: [%s]`" % ", ".join(kept)
        if self.check.get("leaving"):
            names = [member.split()[0] for member in self.check["members"]]
            advice = "give %s the IDs %s in `myIds`" % (", ".join(names), ", ".join(kept))
        raise PermanentError("cannot change members, because running members would get different IDs; %s to keep them" % advice)

    def change(self, before):
        # type: (Check) -> None
        self.check_data_dir(before)
        self.check_ids(before)
        old, new = set(before["members"]), set(self.check["members"])
        # Consecutive quorums must overlap.
        if len(old ^ new) > 1:
            raise PermanentError(
                "cannot change members from %s to %s in one apply; add or remove one member at a time"
                % (", ".join(sorted(old)), ", ".join(sorted(new)))
            )
        # Members that still count a removed voter could wait for it forever.
        for other in self.removed(before):
            if other not in before.get("leaving", []) and not self.is_gone(other):
                raise CheckError("%s is still a voting member; add it to `leaving` and apply before you remove it" % other)
