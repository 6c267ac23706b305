from program_case import ProgramCase, new_step
from shop import SHARE

from programs.team.deployment_limit import wait_for_deployment

DEPLOYMENTS = "GET /v2/deployments"


def deployments(group: str, count: int) -> list[object]:
    return [{"affectedApps": [f"/{group}/{number}"]} for number in range(count)]


class DeploymentLimit(ProgramCase):
    def wait(self, answers, application="/shop/new", most=100, seconds=100) -> float:
        self.answers[DEPLOYMENTS] = self.over_time(answers)
        wait_for_deployment(new_step(seconds=seconds), {**SHARE, "marathon": {"maxDeployments": most}}, application)
        return self.seconds

    def test_does_not_wait_below_the_limits(self):
        self.assertEqual(self.wait({0: deployments("shop", 9) + deployments("shop2", 60)}), 0)

    def test_waits_until_a_deployment_of_the_team_ends(self):
        self.assertEqual(self.wait({0: deployments("shop", 10), 30: deployments("shop", 9)}), 30)

    def test_a_repair_never_waits(self):
        self.assertEqual(self.wait({0: deployments("shop", 90)}, "/shop/3"), 0)

    def test_names_the_applications_of_the_team_after_ten_minutes(self):
        names = ", ".join(f"/shop/{number}" for number in range(10))
        reason = f"the team has 10 unfinished deployments ({names}); repair or remove these applications"
        self.assert_fails("/shop/new has not changed, because " + reason, lambda: self.wait({0: deployments("shop", 10)}, seconds=900))
        self.assertEqual(self.seconds, 600)

    def test_leaves_a_part_of_the_limit_of_marathon_to_the_platform(self):
        reason = "Marathon has 14 unfinished deployments; ask the platform to end some"
        self.assert_fails("/shop/new has not changed, because " + reason, lambda: self.wait({0: deployments("blog", 14)}, most=20))
