"""Helpers for the provided log and participants."""

from typing import Any

from labkit.events.log import PARTITION_COUNT, Append, Appended, LogRecord, Partition, Poll
from labkit.events.messages import LOG
from labkit.events.provided import ConfigureStep, EffectKind, SagaEffect
from labkit.events.saga import SagaStep
from labkit.testing import Cluster


def append(cluster: Cluster[Any], topic: str, key: str, value: str) -> None:
    assert isinstance(cluster.ask(Append(topic, key, value), to=LOG), Appended)


def records(cluster: Cluster[Any], topic: str) -> list[LogRecord]:
    """A topic's records, partition by partition."""
    polls = [Poll(Partition(topic, n), offset=0, limit=1000) for n in range(PARTITION_COUNT)]
    return [record for poll in polls for record in cluster.ask(poll, to=LOG).records]


def configure(cluster: Cluster[Any], order: str, step: SagaStep, **behaviour: Any) -> None:
    """Makes the step's participant refuse it, be slow, or reply `NotNow`. See `ConfigureStep`."""
    cluster.ask(ConfigureStep(order, step, **behaviour), to=step.participant)


def effects(cluster: Cluster[Any], step: SagaStep) -> list[SagaEffect]:
    """What has happened to a step at its participant, in order."""
    outputs = cluster.outputs[step.participant]
    return [each for each in outputs if isinstance(each, SagaEffect) and each.action.step is step]


def steps(cluster: Cluster[Any], kind: EffectKind) -> list[SagaStep]:
    """The steps that have had this kind of effect, sorted. A step appears once per effect."""
    return [step for step in SagaStep for each in effects(cluster, step) if each.kind is kind]


def steps_left_done(cluster: Cluster[Any]) -> list[SagaStep]:
    """The steps that are done and have not been undone."""
    undone = steps(cluster, EffectKind.UNDONE)
    return [step for step in steps(cluster, EffectKind.DONE) if step not in undone]


def watch_steps(cluster: Cluster[Any], kind: EffectKind, ms: int) -> list[SagaStep]:
    """Lets time pass, and returns the steps in the order in which they had this kind of effect."""
    seen: list[SagaStep] = []
    # A message takes at least 1 ms, so two steps in sequence never fall into the same interval.
    for _ in range(ms):
        cluster.advance(ms=1)
        seen += [step for step in steps(cluster, kind) if step not in seen]
    return seen


def advance_until_begun(cluster: Cluster[Any], step: SagaStep) -> None:
    for _ in range(500):
        if step in steps(cluster, EffectKind.BEGUN):
            return
        cluster.advance(ms=10)
    raise AssertionError(f"{step} did not begin within 5 s")
