"""The tests with which `lab next` checks steps of stage 3D."""

from typing import Any

from helpers import advance_until_begun, configure, steps, steps_left_done
from step_checks import require_equal

from labkit import NodeId
from labkit.events.provided import EffectKind
from labkit.events.saga import (
    MAX_DECISION_MS,
    MAX_RECOVERY_MS,
    Cancelled,
    Completed,
    GetOutcome,
    NoSuchOrder,
    Running,
    SagaStep,
    Start,
    Started,
)
from labkit.testing import Cluster

from events.saga_orchestrator import SagaOrchestrator

SERVICE = "n5"
ORDER, PAYMENT, INVENTORY, SHIPPING, CONFIRMATION = SagaStep


def start(
    behaviours: dict[SagaStep, dict[str, Any]], seed: int = 1, **network: Any
) -> Cluster[SagaOrchestrator]:
    """Configures the participants, and starts the order o1."""
    cluster = Cluster(SagaOrchestrator, 1, seed=seed, program="saga")
    for step, behaviour in behaviours.items():
        configure(cluster, "o1", step, **behaviour)
    cluster.set_network(**network)
    require_equal(cluster.ask(Start("o1"), to=SERVICE), Started(), "the reply to a start")
    return cluster


def outcome(cluster: Cluster[SagaOrchestrator], order: str = "o1") -> object:
    return cluster.ask(GetOutcome(order), to=SERVICE)


def await_outcome(
    cluster: Cluster[SagaOrchestrator], undone: list[SagaStep] | None = None
) -> object:
    """Returns as soon as o1 is no longer reported as running, or after 5 s.

    Adds the steps to `undone` in the order in which they are compensated.
    """
    end_ms = cluster.now_ms + MAX_DECISION_MS
    while cluster.now_ms < end_ms and outcome(cluster) == Running():
        cluster.advance(ms=1)
        if undone is not None:
            undone += [step for step in steps(cluster, EffectKind.UNDONE) if step not in undone]
    return outcome(cluster)


def require_steps(seen: list[SagaStep], expected: list[SagaStep], subject: str) -> None:
    require_equal([str(step) for step in seen], [str(step) for step in expected], subject)


def require_matching_steps(cluster: Cluster[SagaOrchestrator], reported: object) -> None:
    """Requires all steps to be done if the order is completed, and none if it is cancelled."""
    done = steps_left_done(cluster)
    if reported == Completed():
        require_steps(done, list(SagaStep), "the steps that are done when the order is completed")
    else:
        require_steps(done, [], "the steps that are done when the order is cancelled")


def require_recovery(node: NodeId, situation: str) -> None:
    """Crashes a node for 500 ms during the payment. The saga must then end without any request."""
    cluster = start({PAYMENT: {"duration_ms": 300}})
    advance_until_begun(cluster, PAYMENT)
    cluster.crash(node)
    cluster.advance(ms=500)
    cluster.restart(node)
    cluster.advance(ms=MAX_RECOVERY_MS)
    seen = outcome(cluster) or "no reply"
    has_ended = seen in (Completed(), Cancelled())
    assert has_ended, f"expected the saga to end within 15 s of {situation}, got {seen}"
    require_matching_steps(cluster, seen)


def test_steps_run_one_after_another() -> None:
    cluster = start({PAYMENT: {"duration_ms": 600}})
    require_equal(outcome(cluster, "o2"), NoSuchOrder(), "the outcome of an unknown order")
    cluster.advance(ms=500)
    begun = steps(cluster, EffectKind.BEGUN)
    require_steps(begun, [ORDER, PAYMENT], "the steps begun during the payment")
    require_equal(outcome(cluster), Running(), "the outcome during the payment")
    require_equal(await_outcome(cluster), Completed(), "the outcome after 5 s")
    require_matching_steps(cluster, Completed())


def test_a_failure_undoes_the_earlier_steps() -> None:
    for failed in [ORDER, PAYMENT, INVENTORY, SHIPPING]:
        cluster = start({failed: {"refuses": True}})
        undone: list[SagaStep] = []
        seen = await_outcome(cluster, undone)
        require_equal(seen, Cancelled(), f"the outcome after the {failed} step failed")
        require_matching_steps(cluster, Cancelled())
        cluster.advance(ms=100)
        earlier = [step for step in SagaStep if step < failed]
        require_steps(undone, earlier[::-1], "the order of the compensations")
        unrequested = [step for step in steps(cluster, EffectKind.BLOCKED) if failed < step]
        require_steps(unrequested, [], "the steps that were compensated but never requested")


def test_duplicate_replies_change_nothing() -> None:
    for seed in range(1, 7):
        refuses = seed > 2
        expected = Cancelled() if refuses else Completed()
        cluster = start({SHIPPING: {"refuses": refuses}}, seed, delay_ms=(1, 100), duplication=1)
        require_equal(await_outcome(cluster), expected, "the outcome with duplicate messages")
        require_matching_steps(cluster, expected)
        for _ in range(200):
            cluster.advance(ms=2)
            seen = outcome(cluster)
            require_equal(seen, expected, "the outcome of a saga that had already ended")


def test_unanswered_requests_are_retried() -> None:
    busy = {"not_now_count": 3}
    cluster = start({CONFIRMATION: busy})
    seen = await_outcome(cluster)
    require_equal(seen, Completed(), "the outcome after 5 s, with 3 temporary refusals")
    require_matching_steps(cluster, Completed())
    cluster = start({ORDER: busy, PAYMENT: busy, INVENTORY: busy, SHIPPING: {"refuses": True}})
    seen = await_outcome(cluster)
    require_equal(seen, Cancelled(), "the outcome after 5 s, with 9 temporary refusals")
    require_matching_steps(cluster, Cancelled())
    require_recovery(PAYMENT.participant, "a participant's restart")
    require_recovery(SERVICE, "the orchestrator's restart")


def test_a_slow_step_times_out() -> None:
    cluster = start({INVENTORY: {"duration_ms": 8000}})
    require_equal(await_outcome(cluster), Cancelled(), "the outcome after 5 s, with a step of 8 s")
    cluster.advance(ms=8000)
    require_matching_steps(cluster, Cancelled())
    slow = {"duration_ms": 950}
    cluster = start({ORDER: slow, PAYMENT: slow, INVENTORY: slow})
    seen = await_outcome(cluster)
    require_equal(seen, Completed(), "the outcome with three steps of 950 ms each")
