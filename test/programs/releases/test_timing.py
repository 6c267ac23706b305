from marathon_states import OLD, app, task, without
from program_case import START, ProgramCase, new_step

from programs.api.releases.release_clock import ReleaseClock
from programs.api.releases.release_watch import Watch


def new_clock(**config: int) -> ReleaseClock:
    """Its first deadline is at 100 seconds."""
    return ReleaseClock(new_step(**config), config.get("maxSeconds", 100))


def deadline_of(clock: ReleaseClock) -> float:
    return clock.step.deadline - START


class Clock(ProgramCase):
    def after(self, polls):
        """The deadline, and the time of the last improvement."""
        clock = new_clock(maxSeconds=250)
        for self.seconds, state in polls.items():
            clock.note_progress([state])
        return deadline_of(clock), clock.improved_at - START

    def test_only_a_new_maximum_renews_the_timeout(self):
        self.assert_results(
            self.after,
            [
                ({10: app(0, 0)}, (100, 0)),
                ({10: app(1, 0)}, (110, 0)),
                ({10: app(1, 1)}, (110, 10)),
                ({10: app(1, 0), 20: app(1, 1)}, (120, 20)),
                ({10: app(1, 1), 20: app(1, 1)}, (110, 10)),
                ({10: app(1, 1), 20: app(0, 0), 30: app(1, 1)}, (110, 10)),
                ({10: app(1, 1), 20: app(2, 2), 30: app(1, 1)}, (120, 10)),
                ({10: app(2, 2), 30: app(1, 1)}, (110, 10)),
                ({10: app(1, 1), 20: app(1, 1, id="/other")}, (120, 20)),
                ({10: app(1, 1), 20: app(1, 1, versionInfo={"lastConfigChangeAt": OLD})}, (120, 20)),
                ({10: without(app(1, 1), "versionInfo")}, (110, 10)),
                ({90: app(1, 1), 180: app(2, 2)}, (250, 180)),
            ],
        )

    def test_a_fixed_timeout_is_never_renewed(self):
        clock = ReleaseClock(new_step(), 250)
        self.seconds = 50
        clock.note_progress([app()])
        clock.note_failure("/web")
        self.assertEqual(deadline_of(clock), 100)

    def test_forgives_one_failure_of_each_application(self):
        clock = new_clock(maxSeconds=250)
        for self.seconds, name, deadline in [(10, "/web", 110), (20, "/web", 110), (30, "/other", 130)]:
            clock.note_failure(name)
            self.assertEqual(deadline_of(clock), deadline)

    def test_a_watch_gets_overtime_once(self):
        clock = new_clock()
        for end, deadline in [(50, 100), (94, 100), (120, 126), (200, 126)]:
            clock.allow_watch(START + end)
            self.assertEqual(deadline_of(clock), deadline)

    def test_progress_does_not_shorten_the_overtime(self):
        clock = new_clock(maxSeconds=250)
        clock.allow_watch(START + 144)
        clock.note_progress([app()])
        self.assertEqual(deadline_of(clock), 150)

    def test_giving_up_is_final(self):
        clock = new_clock(maxSeconds=250)
        self.seconds = 30
        clock.give_up("instances keep failing")
        clock.note_progress([app()])
        self.assertEqual((deadline_of(clock), clock.verdict()), (30, "instances keep failing"))

    def test_the_verdict_names_the_limit_that_has_ended_the_wait(self):
        renewing, fixed = new_clock(maxSeconds=250), ReleaseClock(new_step(), 250)
        for self.seconds, clock, verdict in [
            (249, renewing, "timed out after 100 s without progress"),
            (250, renewing, "timed out after 250 s"),
            (100, fixed, "timed out after 100 s"),
        ]:
            self.assertEqual(clock.verdict(), verdict)


class Watching(ProgramCase):
    def test_starts_with_the_newest_running_instance(self):
        self.assert_results(
            lambda tasks: Watch(new_step(seconds=600)).end_for(app(tasks=tasks)) - START,
            [
                ([task("a", started=-31), task("b", started=-50)], 29),
                ([task("a", started=-50), task("b", started=-5, state="TASK_KILLING")], 10),
                (None, 60),
            ],
        )

    def test_lasts_a_minute_or_half_of_the_timeout(self):
        self.assert_results(lambda seconds: Watch(new_step(seconds=seconds)).seconds, [(600, 60), (120, 60), (31, 15)])

    def test_only_a_new_start_moves_the_end(self):
        watch = Watch(new_step(seconds=600))
        first, scaled = app(tasks=[task("a", started=-30)]), app(tasks=[task("b", started=-10)])
        self.assertEqual([watch.end_for(first), watch.end_for(scaled)], [START + 30, START + 30])

        watch.start_over("/web")
        self.assertEqual(watch.end_for(scaled), START + 50)

    def test_an_application_without_instances_needs_no_watch(self):
        self.assertLess(Watch(new_step()).end_for(app(0, 0, instances=0)), START)
