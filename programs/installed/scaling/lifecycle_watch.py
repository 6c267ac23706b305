"""Until the machine leaves: the launch hook, the agent's health, and the metric."""

import os
from typing import Any, Dict, Optional

from programs.installed.scaling.lifecycle_agent import agent_journal, last_problems, probe_agent
from programs.installed.scaling.lifecycle_aws import AwsCalls, metadata_page
from programs.installed.scaling.lifecycle_machine import Conditions, report, unit_property


class Watcher(object):
    def __init__(self, settings):
        # type: (Dict[str, Any]) -> None
        self.settings = settings
        self.patience = settings["patience"]
        self.aws = AwsCalls(settings)
        self.conditions = Conditions()
        self.launch_result = None  # type: Optional[str]

    def watch(self):
        # type: () -> None
        if os.path.exists(self.settings["leaving"]):
            return
        metrics, problem, is_denied = probe_agent(self.settings)
        # This metric means only that the agent knows a leader.
        has_leader = bool(metrics.get("slave/registered"))
        # An agent that exits after every start also answers now and then. Without masters or ZooKeeper, it runs for ten minutes.
        is_down = metrics.get("slave/uptime_secs", 0) < self.patience / 5
        # An image can contain the record of a different instance.
        record = self.settings["launched"] + metadata_page("instance-id")
        if not os.path.exists(record):
            self.launch_result = self.launch_result or self.judge_launch(has_leader, is_down, problem)
            if self.advance_launch_hook():
                open(record, "w").close()
        elif self.launch_result != "ABANDON":
            self.report_if_dead(is_down and not is_denied, problem)
            if has_leader:
                self.publish_allocation(metrics)

    def judge_launch(self, has_leader, is_down, problem):
        # type: (bool, bool, str) -> Optional[str]
        """The result for the launch hook, as soon as there is one."""
        if has_leader and os.path.islink(self.settings["id"]):
            return "CONTINUE"
        is_booting = unit_property("cloud-final", "ActiveState") == "activating"
        if self.conditions.lasts("boot", 6 * self.patience, is_booting):
            report("the first boot did not end within %d seconds" % (6 * self.patience))
            return "ABANDON"
        if is_booting:
            return None
        # A failed first boot leaves the agent masked, and has reported its reason.
        if unit_property(self.settings["unit"], "LoadState") == "masked":
            return "ABANDON"
        if self.conditions.lasts("down", self.patience, is_down):
            self.explain("did not run or answer", problem)
            return "ABANDON"
        # Masters without a quorum are elected, accept no agent, and exit, again and again.
        if self.conditions.lasts("refused", self.patience, has_leader) and "New master detected" not in agent_journal(
            self.settings
        ):
            self.explain("was not accepted by the leading master", "")
            return "ABANDON"
        return None

    def advance_launch_hook(self):
        # type: () -> bool
        """Keeps the hook open, or completes it. Returns whether it is closed."""
        is_accepted = self.aws.hook("launch", self.launch_result)
        if self.launch_result is None:
            return False
        if is_accepted or not self.conditions.lasts("incomplete", self.patience):
            return is_accepted
        self.conditions.reset("incomplete")
        # The hook can open late, so it counts as closed only now. The answer to an earlier call may have been lost.
        error = self.aws.errors.get("CompleteLifecycleAction", "")
        if "No active" in error:
            return True
        report("cannot complete the launch hook: " + error)
        return False

    def report_if_dead(self, is_down, problem):
        # type: (bool, str) -> None
        # An agent exits if the masters refuse its password, and a new machine would too.
        if not self.conditions.lasts("dead", self.patience, is_down) or "refused authentication" in agent_journal(self.settings):
            return
        if "SetInstanceHealth" not in self.aws.due:
            self.explain("did not run or answer", problem)
        self.aws.call(self.patience, "SetInstanceHealth", {"HealthStatus": "Unhealthy", "ShouldRespectGracePeriod": "false"})

    def publish_allocation(self, metrics):
        # type: (Dict[str, float]) -> None
        if not self.aws.is_due("PutMetricData"):
            return
        # While the agent waits for a leader to accept it, no task starts, and the metric would shrink the pool.
        journal = agent_journal(self.settings)
        if journal.rfind("New master detected") > journal.rfind("egistered with master"):
            return
        share = max(metrics.get("slave/%s_percent" % name, 0) for name in ("cpus", "mem", "disk", "gpus"))
        fields = dict(self.settings["metric"])
        # Executors get resources that the master does not count, so an agent can exceed its total.
        fields["MetricData.member.1.Value"] = min(100, 100 * share)
        # The next step after 55 seconds leaves no minute without a value.
        self.aws.call(55, "PutMetricData", fields, "monitoring")

    def explain(self, what, problem):
        # type: (str, str) -> None
        parts = ["the agent %s for %d seconds" % (what, self.patience), problem] + last_problems(agent_journal(self.settings))
        report("; ".join(part for part in parts if part))
