import json
from collections.abc import Callable
from types import SimpleNamespace
from typing import Any
from unittest import mock

from marathon_states import Json
from program_case import ProgramCase, in_turn

from programs.api.frameworks.local_marathons import MarathonAway, MarathonError
from programs.api.releases.release_mailbox import MailboxClient, answer_to, exchange_in_mailbox, serve_mailbox
from programs.shared.zookeeper_client import EPHEMERAL_SEQUENTIAL, Znode

RELEASES = [{"id": "d1"}]
LIST = {"action": "list"}


def znode(document: Json, version: int) -> Znode:
    return Znode(json.dumps(document).encode(), version, 0)


def lock_with(get: Callable[[], Znode | None]) -> mock.Mock:
    lock = mock.Mock(path="/lock")
    lock.session.get = lambda path: get()
    return lock


def written(lock: mock.Mock) -> list[tuple[str, Json, int]]:
    return [(path, json.loads(data), version) for (path, data, version), _ in lock.session.replace.call_args_list]


def release_client() -> mock.Mock:
    return mock.Mock(releases=lambda: RELEASES)


class Machine(ProgramCase):
    def test_ends_a_release_only_for_a_known_action(self):
        for question, releases, calls in [
            (LIST, RELEASES, []),
            ({"action": "destroy", "id": "d1"}, RELEASES, []),
            ({"action": "roll back", "id": "d1"}, [], [mock.call("roll back", "d1")]),
            ({"action": "cancel", "id": "d1"}, [], [mock.call("cancel", "d1")]),
            ({"action": "cancel"}, [], [mock.call("cancel", "")]),
        ]:
            client = release_client()
            self.assertEqual((answer_to(question, client), client.end.call_args_list), ({"releases": releases}, calls))

    def test_passes_on_an_error(self):
        client = mock.Mock(releases=mock.Mock(side_effect=MarathonError("denied")))
        self.assertEqual(answer_to(LIST, client), {"error": "denied"})

    def test_answers_each_question_until_the_mailbox_is_gone(self):
        lock = lock_with(in_turn(Znode(b"", 0, 0), znode(LIST, 1), znode({"releases": RELEASES}, 2), None))
        lock.session.create.return_value = "/lock/mailbox"
        serve_mailbox(lock, "main", release_client())

        lock.create.assert_not_called()
        lock.session.create.assert_called_once_with("/lock/releases-main-", b"", EPHEMERAL_SEQUENTIAL)
        self.assertEqual((written(lock), self.seconds), ([("/lock/mailbox", {"releases": RELEASES}, 1)], 3))

    def test_creates_a_missing_lock_as_free(self):
        lock = lock_with(lambda: None)
        lock.read.return_value = None
        serve_mailbox(lock, "main", release_client())
        lock.create.assert_called_once_with(b"{}")


class Exchange(ProgramCase):
    def exchange(self, later):
        """The answer, and the seconds until it. The mailbox starts with version 4."""
        versions = self.over_time({0: znode(LIST, 5), **later})
        lock = lock_with(lambda: versions() if lock.session.replace.called else znode({}, 4))
        answer = exchange_in_mailbox(lock, "/mailbox", LIST)

        self.assertEqual(written(lock), [("/mailbox", LIST, 4)])
        return answer, round(self.seconds * 2) / 2

    def test_accepts_only_the_version_after_the_question(self):
        answer = {"releases": RELEASES}
        self.assert_results(
            self.exchange,
            [({3: znode(answer, 6)}, (answer, 3)), ({1: znode(answer, 7)}, ({}, 1)), ({1: None}, ({}, 1)), ({}, ({}, 12))],
        )

    def test_does_not_wait_if_it_cannot_write_the_question(self):
        contested = lock_with(in_turn(znode({}, 4), znode({"releases": []}, 6)))
        contested.session.replace.return_value = False
        for lock in (contested, lock_with(lambda: None)):
            self.assertEqual((exchange_in_mailbox(lock, "/mailbox", LIST), self.seconds), ({}, 0))


class Voter(ProgramCase):
    def voter(self, answers: dict[str, Json], first_second: int = 0) -> MailboxClient:
        """`answers` has the answer of each child of the lock."""
        self.asked: list[tuple[str, Json]] = []
        children = self.over_time({0: [], first_second: sorted(answers)})
        lock = SimpleNamespace(path="/lock", session=SimpleNamespace(children=lambda path: children()))

        def exchange(_lock: object, path: str, question: Json) -> Json:
            name = path.removeprefix("/lock/")
            self.asked.append((name, question))
            return answers[name]

        def with_lock(_url: object, seconds: int, act: Callable[[object], Any]) -> Any:
            self.assertEqual(seconds, 0, "the caller repeats the question")
            return act(lock)

        self.patch("programs.api.releases.release_mailbox.exchange_in_mailbox", exchange)
        self.patch("programs.api.releases.release_mailbox.with_lock_znode", with_lock)
        return MailboxClient(mock.Mock(), "main")

    def test_asks_the_newest_mailbox_of_its_marathon_first(self):
        answers = {
            "releases-main-1": {},
            "releases-main-2": {"releases": RELEASES},
            "releases-main-3": {},
            "releases-other-4": {},
        }
        self.assertEqual(self.voter(answers).releases(), RELEASES)
        self.assertEqual(self.asked, [("releases-main-3", LIST), ("releases-main-2", LIST)])

    def test_sends_the_action_with_its_deployment(self):
        self.voter({"releases-main-1": {"releases": []}}).end("cancel", "d1")
        self.assertEqual(self.asked, [("releases-main-1", {"action": "cancel", "id": "d1"})])

    def test_waits_for_a_machine_that_connects_again(self):
        self.assertEqual(self.voter({"releases-main-1": {"releases": RELEASES}}, first_second=11).releases(), RELEASES)

    def test_says_why_it_has_no_answer(self):
        for answers, kind, message, seconds in [
            ({"releases-main-1": {}}, MarathonAway, "none of its machines answers through ZooKeeper", 0),
            ({"releases-main-1": {}, "releases-main-2": {"error": "denied"}}, MarathonAway, "denied", 0),
            ({"claim-1": {}}, MarathonError, "none of its machines reports releases to ZooKeeper", 12),
        ]:
            with self.case(message):
                with self.assertRaises(MarathonError) as raised:
                    self.voter(answers).releases()
                self.assertEqual((type(raised.exception), str(raised.exception), self.seconds), (kind, message, seconds))

    def test_a_failure_of_zookeeper_can_pass(self):
        self.patch("programs.api.releases.release_mailbox.with_lock_znode", mock.Mock(side_effect=OSError("no quorum")))
        with self.assertRaisesRegex(MarathonAway, "^no quorum$"):
            MailboxClient(mock.Mock(), "main").releases()
