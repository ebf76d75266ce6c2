"""Local tests for stage 4A: `pytest -k 4a`. Add your own; `lab test` checks much more."""

from typing import Any

from call_cluster import FRONT, ORDERS, USERS, CallCluster
from expectations import expect

from labkit import NodeId, Token
from labkit.chaos.breaker import (
    Answered,
    BreakerSettings,
    CallService,
    Failed,
    Refused,
    Rejected,
    SettingsApplied,
    TimedOut,
    UseSettings,
)
from labkit.chaos.calls import ServiceOutcome

from chaos.caller import Caller


class CallerCluster(CallCluster[Caller]):
    """Runs your caller and the provided services. The seed determines the run."""

    def __init__(self, settings: BreakerSettings | None = None, seed: int = 1) -> None:
        super().__init__(Caller, 1, seed=seed, program="breaker")
        assert self.ask(UseSettings(settings or BreakerSettings()), to=FRONT) == SettingsApplied()

    def begin(self, question: str, outcome: ServiceOutcome, delay_ms: int = 0) -> Token:
        """Starts a call to users, and returns its key in `replies`."""
        self.arrange(question, outcome, delay_ms=delay_ms)
        return self.request(CallService(USERS, question), to=FRONT)

    def call(
        self,
        question: str,
        outcome: ServiceOutcome = ServiceOutcome.ANSWER,
        service: NodeId = USERS,
    ) -> Any:
        """Calls a service and returns the reply, or `None` if there is none within 10 s."""
        self.arrange(question, outcome, service=service)
        return self.ask(CallService(service, question), to=FRONT, within_ms=10_000)

    def fail(self, count: int) -> None:
        """Makes `count` consecutive calls to users fail."""
        for _ in range(count):
            assert self.call("broken", ServiceOutcome.FAILURE) == Failed()


def test_4a_the_response_is_passed_on() -> None:
    cluster = CallerCluster()
    expect(cluster.call("q1"), Answered("q1 of n1"), "reply after users answers")
    expect(cluster.call("q2", service=ORDERS), Answered("q2 of n2"), "reply after orders answers")
    expect(cluster.call("q3", ServiceOutcome.REFUSAL), Refused(), "reply after a refusal")
    expect(cluster.call("q4", ServiceOutcome.FAILURE), Failed(), "reply after a failure")


def test_4a_a_call_without_a_response_times_out() -> None:
    cluster = CallerCluster()
    token = cluster.begin("q1", ServiceOutcome.SILENCE)
    cluster.advance(ms=999)
    expect(cluster.replies.get(token), None, "reply just before the timeout")
    cluster.advance(ms=2)
    expect(cluster.replies.get(token), TimedOut(), "reply just after the timeout")


def test_4a_five_consecutive_failures_open_the_breaker() -> None:
    cluster = CallerCluster()
    for count in range(1, 5):
        expect(cluster.call("broken", ServiceOutcome.FAILURE), Failed(), f"failure {count} of 4")
    expect(cluster.call("q1"), Answered("q1 of n1"), "reply after 4 failures")
    for count in range(1, 6):
        reply = cluster.call("broken", ServiceOutcome.FAILURE)
        expect(reply, Failed(), f"failure {count} after a success")
    expect(cluster.call("q2"), Rejected(), "reply after 5 failures in a row")
    expect(cluster.call("q3", service=ORDERS), Answered("q3 of n2"), "call to the other service")
    cluster.advance(ms=10)
    expect(cluster.times_asked("q2"), 0, "times that the rejected call was sent")


def test_4a_one_probe_goes_through_after_the_open_period() -> None:
    cluster = CallerCluster()
    cluster.fail(5)
    cluster.advance(ms=60_001)
    probe = cluster.begin("q1", ServiceOutcome.ANSWER, delay_ms=500)
    assert cluster.call("q2") == Rejected()
    cluster.advance(ms=600)
    assert cluster.replies.get(probe) == Answered("q1 of n1")
    assert cluster.call("q3") == Answered("q3 of n1")


def test_4a_a_failed_probe_opens_the_breaker_again() -> None:
    cluster = CallerCluster()
    cluster.fail(5)
    cluster.advance(ms=60_001)
    assert cluster.call("q1", ServiceOutcome.FAILURE) == Failed()
    cluster.advance(ms=59_000)
    assert cluster.call("q2") == Rejected()
    cluster.advance(ms=1001)
    assert cluster.call("q3") == Answered("q3 of n1")


def test_4a_a_late_outcome_is_ignored() -> None:
    cluster = CallerCluster()
    late = cluster.begin("q1", ServiceOutcome.ANSWER, delay_ms=500)
    cluster.fail(5)
    cluster.advance(ms=520)
    assert cluster.replies.get(late) == Answered("q1 of n1")
    assert cluster.call("q2") == Rejected()


def test_4a_the_wall_clock_does_not_matter() -> None:
    cluster = CallerCluster()
    cluster.fail(5)
    cluster.set_wall_clock(FRONT, offset_ms=3_600_000)
    assert cluster.call("q1") == Rejected()
    cluster.set_wall_clock(FRONT, offset_ms=-3_600_000)
    cluster.advance(ms=60_001)
    assert cluster.call("q2") == Answered("q2 of n1")
