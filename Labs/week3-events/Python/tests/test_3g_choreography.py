"""Basic tests for stage 3G; add your own. `lab test` checks much more."""

from helpers import (
    advance_until_begun,
    append,
    configure,
    records,
    steps,
    steps_left_done,
    watch_steps,
)

from labkit.events.choreography import MAX_DECISION_MS, SagaStep, StepCancelled, StepDone, StepEvent
from labkit.events.provided import EffectKind
from labkit.testing import Cluster

from events.step_service import StepService

ALL_STEPS = [SagaStep.PAYMENT, SagaStep.INVENTORY, SagaStep.SHIPPING]
PLACED_BY_USER = StepDone(SagaStep.ORDER, "o1")
CANCELLED_BY_USER = StepCancelled(SagaStep.ORDER, "o1")


def start_cluster() -> Cluster[StepService]:
    """Your service runs on n5 for payment, n6 for inventory and n7 for shipping."""
    return Cluster(StepService.for_node, 3, seed=1, program="choreography")


def publish(cluster: Cluster[StepService], event: StepEvent) -> None:
    """Appends an event to the log on behalf of its usual producer."""
    append(cluster, event.step.topic, event.order, event.value)


def is_published(cluster: Cluster[StepService], event: StepEvent) -> bool:
    return event in map(StepEvent.from_record, records(cluster, event.step.topic))


def test_an_order_passes_from_service_to_service() -> None:
    cluster = start_cluster()
    publish(cluster, PLACED_BY_USER)
    assert watch_steps(cluster, EffectKind.DONE, ms=MAX_DECISION_MS) == ALL_STEPS
    assert is_published(cluster, StepDone(SagaStep.SHIPPING, "o1"))


def test_refused_shipping_undoes_the_other_steps() -> None:
    cluster = start_cluster()
    configure(cluster, "o1", SagaStep.SHIPPING, refuses=True)
    publish(cluster, PLACED_BY_USER)
    undone = watch_steps(cluster, EffectKind.UNDONE, ms=MAX_DECISION_MS)
    assert undone == [SagaStep.INVENTORY, SagaStep.PAYMENT]
    assert is_published(cluster, StepCancelled(SagaStep.PAYMENT, "o1"))


def test_a_cancellation_may_arrive_first() -> None:
    cluster = start_cluster()
    publish(cluster, StepCancelled(SagaStep.SHIPPING, "o1"))
    cluster.advance(ms=1000)
    publish(cluster, PLACED_BY_USER)
    cluster.advance(ms=MAX_DECISION_MS)
    assert steps_left_done(cluster) == []
    assert is_published(cluster, StepCancelled(SagaStep.PAYMENT, "o1"))


def test_a_user_who_cancels_in_time_is_refunded() -> None:
    cluster = start_cluster()
    configure(cluster, "o1", SagaStep.INVENTORY, duration_ms=1500)
    publish(cluster, PLACED_BY_USER)
    cluster.advance(ms=500)
    publish(cluster, CANCELLED_BY_USER)
    cluster.advance(ms=MAX_DECISION_MS)
    assert SagaStep.SHIPPING not in steps(cluster, EffectKind.BEGUN)
    assert steps_left_done(cluster) == []


def test_a_cancellation_after_the_pivot_is_ignored() -> None:
    cluster = start_cluster()
    configure(cluster, "o1", SagaStep.SHIPPING, duration_ms=3000)
    publish(cluster, PLACED_BY_USER)
    advance_until_begun(cluster, SagaStep.SHIPPING)
    publish(cluster, CANCELLED_BY_USER)
    cluster.advance(ms=MAX_DECISION_MS)
    assert steps_left_done(cluster) == ALL_STEPS
    assert steps(cluster, EffectKind.UNDONE) == []


def test_a_step_that_never_finishes_times_out() -> None:
    cluster = start_cluster()
    configure(cluster, "o1", SagaStep.INVENTORY, duration_ms=60_000)
    publish(cluster, PLACED_BY_USER)
    cluster.advance(ms=MAX_DECISION_MS)
    assert steps_left_done(cluster) == []
    assert is_published(cluster, StepCancelled(SagaStep.PAYMENT, "o1"))


def test_a_tombstone_survives_a_crash() -> None:
    cluster = start_cluster()
    publish(cluster, StepCancelled(SagaStep.SHIPPING, "o1"))
    cluster.advance(ms=1000)
    cluster.restart("n5")
    cluster.restart("n6")
    publish(cluster, PLACED_BY_USER)
    cluster.advance(ms=MAX_DECISION_MS)
    assert steps_left_done(cluster) == []
