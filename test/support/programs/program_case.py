"""The base of unit tests for `programs`: a clock that only sleeps advance, a scripted framework, and the captured output."""

import io
import json
import math
import unittest
from collections.abc import Callable
from typing import Any
from unittest import mock

from programs.api.frameworks.step import Step, log
from programs.shared.http_client import Response, Unreachable

START = 1_800_000_000
LONGEST_WAIT = 7200
ENDPOINT = "http://framework.invalid"

# The answer for a request whose response never arrives.
LOST = object()


def in_turn(*answers: Any) -> Callable[[], Any]:
    """One answer for each request. The last one repeats."""
    waiting = list(answers)
    return lambda: waiting.pop(0) if len(waiting) > 1 else waiting[0]


def new_step(**config: Any) -> Step:
    return Step({"endpoints": [ENDPOINT], "kind": "apps", "id": "/web", "seconds": 100, **config})


class ProgramCase(unittest.TestCase):
    maxDiff = None

    def setUp(self) -> None:
        self.stdout, self.stderr = io.StringIO(), io.StringIO()
        self.reset()

        self.patch("time.time", lambda: START + self.seconds)
        self.patch("time.sleep", self._sleep)
        self.patch("sys.stderr", self.stderr)
        self.patch("programs.api.frameworks.framework_client.send", self._send)
        self.patch("programs.shared.reminders.REMINDER_SECONDS", math.inf)

        self.addCleanup(setattr, log, "__defaults__", log.__defaults__)
        log.__defaults__ = (self.stdout,)

    def reset(self) -> None:
        # The time since the start of the case.
        self.seconds = 0.0
        # By "METHOD path": a document, a status with a document, LOST, or a function that returns one of them.
        self.answers: dict[str, Any] = {}
        # All requests except GET, with their bodies.
        self.writes: list[tuple[str, Any]] = []

        for stream in (self.stdout, self.stderr):
            stream.seek(0)
            stream.truncate()

    def patch(self, target: str, value: Any) -> None:
        patcher = mock.patch(target, value)
        patcher.start()
        self.addCleanup(patcher.stop)

    def case(self, name: object) -> Any:
        """A subtest with a new clock, framework, and output."""
        self.reset()
        return self.subTest(name)

    def over_time(self, answers: dict[int, Any]) -> Callable[[], Any]:
        """Each answer holds from its second on."""
        return lambda: answers[max(second for second in answers if second <= self.seconds)]

    def printed(self) -> list[str]:
        return self.stdout.getvalue().splitlines()

    def assert_results(self, function: Callable[..., Any], rows: list[tuple[Any, ...]]) -> None:
        """Each row has the arguments, and then the result."""
        for *arguments, expected in rows:
            with self.case(arguments):
                self.assertEqual(function(*arguments), expected)

    def assert_fails(self, message: str, function: Callable[..., Any], *arguments: Any) -> None:
        with self.assertRaises(SystemExit) as ending:
            function(*arguments)

        self.assertEqual(self.stderr.getvalue(), f"mesos-constructs: {message}\n")
        self.assertEqual(ending.exception.code, 1)

    def _sleep(self, seconds: float) -> None:
        self.seconds += seconds
        self.assertLess(self.seconds, LONGEST_WAIT, "the program waits forever")

    def _send(self, method: str, url: str, body: bytes | None, _headers: object, context: object) -> Response:
        request = f"{method} /{url.split('/', 3)[3]}"
        if method != "GET":
            self.writes.append((request, body and json.loads(body)))

        answer = self.answers[request]
        answer = answer() if callable(answer) else answer
        if answer is LOST:
            raise Unreachable(OSError("connection reset"))

        status, document = answer if isinstance(answer, tuple) else (200, answer)
        return Response(status, {}, json.dumps(document).encode())
