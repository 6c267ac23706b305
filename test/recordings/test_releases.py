from unittest import mock

from program_case import ENDPOINT, START
from replay import ReplayCase

from programs.api.deploy import deploy
from programs.api.frameworks.step import Step


class Releases(ReplayCase):
    def setUp(self):
        super().setUp()
        # The recorded ports belong to nobody now.
        self.patch("socket.create_connection", mock.Mock(side_effect=TimeoutError))

    def release(self, name):
        """Returns the error, and how long the release has taken."""
        self.load(name)
        [start] = [line for line in self.lines if "release" in line]
        self.go_to(start["at"])
        self.config = {**start["release"], "endpoints": [ENDPOINT]}
        try:
            deploy(Step(self.config))
        except SystemExit:
            pass

        self.assertEqual(self.awaited, [])
        return self.stderr.getvalue(), START + self.seconds - start["at"]

    def test_scaling_succeeds_while_the_earlier_instances_crash(self):
        error, _ = self.release("scaling")
        self.assertEqual(error, "")
        self.assertEqual([line for line in self.printed() if "last failure" in line], [])
        self.assertRegex(self.stdout.getvalue(), "warning: /scaling has [23] of 4 healthy instances; .*\n/scaling is deployed\n")

    def test_a_release_outlasts_an_election(self):
        error, _ = self.release("election")
        self.assertEqual(error, "")
        self.assertIn("/election is deployed and healthy", self.printed())

    def test_a_rollback_keeps_the_instances_and_is_quicker_than_a_good_release(self):
        _, good_seconds = self.release("election")
        error, seconds = self.release("rollback")

        self.assertRegex(error, "(?s)instances keep failing.*exited with status 1.*rolled back /rollback .*, which is healthy")
        self.assertEqual(len([line for line in self.lines if "serving" in line]), 1)
        self.assertLess(seconds, good_seconds)

    def test_the_restored_definition_needs_no_further_deployment(self):
        self.release("rollback")
        self.stdout.truncate(0)
        deploy(Step({**self.config, "definition": self.state()["app"]}))
        self.assertIn("/rollback is deployed and healthy", self.printed())
