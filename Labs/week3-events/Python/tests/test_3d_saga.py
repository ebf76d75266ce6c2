"""Basic tests for stage 3D; add your own. `lab test` checks much more."""

from helpers import advance_until_begun, configure, effects, steps, steps_left_done, watch_steps

from labkit.events.provided import EffectKind
from labkit.events.saga import (
    MAX_COMPLETION_MS,
    MAX_DECISION_MS,
    MAX_RECOVERY_MS,
    Cancelled,
    Completed,
    GetOutcome,
    NoSuchOrder,
    SagaStep,
    Start,
    Started,
)
from labkit.testing import Cluster

from events.saga_orchestrator import SagaOrchestrator

SERVICE = "n5"


def start_cluster() -> Cluster[SagaOrchestrator]:
    return Cluster(SagaOrchestrator, 1, seed=1, program="saga")


def start(cluster: Cluster[SagaOrchestrator], order: str) -> None:
    assert cluster.ask(Start(order), to=SERVICE) == Started()


def outcome(cluster: Cluster[SagaOrchestrator], order: str) -> object:
    return cluster.ask(GetOutcome(order), to=SERVICE)


def test_an_order_completes_step_by_step() -> None:
    cluster = start_cluster()
    start(cluster, "o1")
    assert watch_steps(cluster, EffectKind.DONE, ms=MAX_COMPLETION_MS) == list(SagaStep)
    assert outcome(cluster, "o1") == Completed()


def test_an_order_that_is_started_again_has_one_saga() -> None:
    cluster = start_cluster()
    start(cluster, "o1")
    start(cluster, "o1")
    cluster.advance(ms=1000)
    start(cluster, "o1")
    cluster.advance(ms=1000)
    assert len({effect.action.saga for step in SagaStep for effect in effects(cluster, step)}) == 1
    assert steps(cluster, EffectKind.DONE) == list(SagaStep)


def test_an_order_that_was_never_started_is_unknown() -> None:
    cluster = start_cluster()
    assert outcome(cluster, "o1") == NoSuchOrder()


def test_a_refused_payment_leaves_nothing_done() -> None:
    cluster = start_cluster()
    configure(cluster, "o1", SagaStep.PAYMENT, refuses=True)
    start(cluster, "o1")
    cluster.advance(ms=MAX_DECISION_MS)
    assert outcome(cluster, "o1") == Cancelled()
    assert steps_left_done(cluster) == []
    assert SagaStep.INVENTORY not in steps(cluster, EffectKind.BEGUN)


def test_steps_are_compensated_in_reverse_order() -> None:
    cluster = start_cluster()
    configure(cluster, "o1", SagaStep.SHIPPING, refuses=True)
    start(cluster, "o1")
    undone = watch_steps(cluster, EffectKind.UNDONE, ms=MAX_DECISION_MS)
    assert undone == [SagaStep.INVENTORY, SagaStep.PAYMENT, SagaStep.ORDER]
    assert outcome(cluster, "o1") == Cancelled()


def test_a_payment_that_timed_out_is_not_made_later() -> None:
    cluster = start_cluster()
    configure(cluster, "o1", SagaStep.PAYMENT, duration_ms=8000)
    start(cluster, "o1")
    cluster.advance(ms=MAX_DECISION_MS)
    assert outcome(cluster, "o1") == Cancelled()
    cluster.advance(ms=8000)
    assert steps_left_done(cluster) == []


def test_slow_shipping_does_not_time_out() -> None:
    cluster = start_cluster()
    configure(cluster, "o1", SagaStep.SHIPPING, duration_ms=3000)
    start(cluster, "o1")
    cluster.advance(ms=MAX_DECISION_MS)
    assert outcome(cluster, "o1") == Completed()
    assert steps(cluster, EffectKind.UNDONE) == []


def test_a_saga_resumes_after_a_restart() -> None:
    cluster = start_cluster()
    configure(cluster, "o1", SagaStep.INVENTORY, duration_ms=300)
    start(cluster, "o1")
    advance_until_begun(cluster, SagaStep.INVENTORY)
    assert steps_left_done(cluster) == [SagaStep.ORDER, SagaStep.PAYMENT]
    cluster.restart(SERVICE)
    cluster.advance(ms=MAX_RECOVERY_MS)
    assert outcome(cluster, "o1") == Completed()
    assert steps(cluster, EffectKind.DONE) == list(SagaStep)
