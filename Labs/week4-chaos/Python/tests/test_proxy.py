"""Local tests for stage 4B: `pytest -k 4b`. Add your own; `lab test` checks much more."""

from typing import Any

from call_cluster import BACK, FRONT, ORDERS, USERS, CallCluster
from expectations import expect

from labkit import NodeId, Token
from labkit.chaos.calls import (
    NotRepeatable,
    ProxyCall,
    Repeatable,
    Repetition,
    ServiceOutcome,
    WithKey,
)
from labkit.chaos.proxy import (
    MARGIN_MS,
    Answered,
    GivenUp,
    Overloaded,
    ProxySettings,
    Refused,
    SettingsApplied,
    UseSettings,
)

from chaos.proxy import Proxy

READ = Repeatable()


class ProxyCluster(CallCluster[Proxy]):
    """Runs two of your proxies and the provided services. The seed determines the run."""

    def __init__(self, settings: ProxySettings | None = None, seed: int = 1) -> None:
        super().__init__(Proxy, 2, seed=seed, program="proxy")
        for proxy in self.ids:
            assert self.ask(UseSettings(settings or ProxySettings()), to=proxy) == SettingsApplied()

    def begin(self, question: str, route: tuple[NodeId, ...] = (USERS,)) -> Token:
        """Starts a read, and returns its key in `replies`."""
        return self.request(ProxyCall(question, route, 5000, READ), to=FRONT)

    def call(
        self,
        question: str,
        repetition: Repetition = READ,
        route: tuple[NodeId, ...] = (USERS,),
        time_left_ms: float = 5000,
    ) -> Any:
        """Starts a call and returns the reply, or `None` if there is none by the deadline."""
        call = ProxyCall(question, route, time_left_ms, repetition)
        return self.ask(call, to=FRONT, within_ms=time_left_ms + MARGIN_MS)


def test_4b_the_response_is_passed_on() -> None:
    cluster = ProxyCluster()
    expect(cluster.call("q1"), Answered("q1 of n1"), "reply through one proxy")
    expect(
        cluster.call("q2", route=(BACK, ORDERS)), Answered("q2 of n2"), "reply through two proxies"
    )
    cluster.arrange("q3", ServiceOutcome.REFUSAL)
    expect(cluster.call("q3"), Refused(), "reply after a refusal")
    expect(cluster.times_asked("q3"), 1, "attempts of a refused call")


def test_4b_the_time_left_is_propagated() -> None:
    cluster = ProxyCluster(ProxySettings(permits=1))
    cluster.arrange("q1", ServiceOutcome.ANSWER, delay_ms=250)
    cluster.begin("q1", route=(BACK, USERS))
    # The second call waits for the first call's permit.
    expect(
        cluster.call("q2", route=(BACK, USERS), time_left_ms=1000),
        Answered("q2 of n1"),
        "reply to a queued call",
    )
    left = cluster.forwarded()[-1].time_left_ms
    assert 690 < left < 760, f"time left after queueing: expected 690 to 760 ms, got {left:.0f} ms"


def test_4b_the_client_gets_a_reply_at_its_deadline() -> None:
    cluster = ProxyCluster()
    cluster.advance(ms=1000)
    cluster.arrange("q1", ServiceOutcome.SILENCE)
    token = cluster.request(ProxyCall("q1", [USERS], 200, NotRepeatable()), to=FRONT)
    cluster.advance(ms=199)
    expect(cluster.replies.get(token), None, "reply just before the deadline")
    cluster.advance(ms=2)
    expect(cluster.replies.get(token), GivenUp(), "reply just after the deadline")


def test_4b_a_failed_attempt_is_retried() -> None:
    cluster = ProxyCluster()
    failures = [ServiceOutcome.FAILURE, ServiceOutcome.SILENCE, ServiceOutcome.BUSY]
    cluster.arrange("q1", *failures, ServiceOutcome.ANSWER)
    expect(cluster.call("q1", WithKey("k")), Answered("q1 of n1"), "call with a key fails 3 times")
    repetitions = [call.repetition for call in cluster.forwarded()]
    expect(repetitions, [WithKey("k")] * 4, "repetition of each attempt")


def test_4b_a_call_that_may_have_been_executed_is_not_repeated() -> None:
    cluster = ProxyCluster()
    cluster.arrange("q1", ServiceOutcome.FAILURE, ServiceOutcome.ANSWER)
    expect(cluster.call("q1", NotRepeatable()), GivenUp(), "failed non-repeatable call")
    expect(cluster.times_asked("q1"), 1, "attempts of a failed non-repeatable call")
    cluster.arrange("q2", ServiceOutcome.BUSY, ServiceOutcome.ANSWER)
    expect(cluster.call("q2", NotRepeatable()), Answered("q2 of n1"), "service is busy once")


def test_4b_the_reserve_is_spent_once() -> None:
    cluster = ProxyCluster(ProxySettings(retry_reserve=3, retry_percent=0))
    cluster.arrange("q1", ServiceOutcome.FAILURE)
    assert cluster.call("q1") == GivenUp()
    assert cluster.times_asked("q1") == 4
    cluster.arrange("q2", ServiceOutcome.FAILURE)
    assert cluster.call("q2") == GivenUp()
    assert cluster.times_asked("q2") == 1


def test_4b_a_call_that_one_proxy_gave_up_is_not_retried_by_the_other() -> None:
    cluster = ProxyCluster(ProxySettings(attempt_timeout_ms=5000, retry_reserve=3, retry_percent=0))
    cluster.arrange("q1", ServiceOutcome.FAILURE)
    assert cluster.call("q1", route=(BACK, USERS)) == GivenUp()
    assert cluster.times_asked("q1") == 4


def test_4b_a_call_is_shed_when_the_queue_is_full() -> None:
    cluster = ProxyCluster(ProxySettings(permits=2, max_queued=1))
    accepted = {}
    for question in ["q1", "q2", "q3"]:
        cluster.arrange(question, ServiceOutcome.ANSWER, delay_ms=250)
        accepted[question] = cluster.begin(question)
    shed = cluster.begin("q4")
    cluster.advance(ms=1)
    assert cluster.replies.get(shed) == Overloaded()
    assert cluster.call("q5", route=(ORDERS,)) == Answered("q5 of n2")
    cluster.advance(ms=600)
    for question, token in accepted.items():
        assert cluster.replies.get(token) == Answered(f"{question} of n1")
    assert cluster.times_asked("q4") == 0
