"""Stage 4E: chaos experiments that expose bugs in the provided systems.

Each one checks all of its system's guarantees, because a bug can show in a metric that seems
unrelated to the fault.
"""

from dataclasses import replace

from labkit.chaos.experiments import (
    COUNTER,
    LOCK,
    QUEUE,
    REQUESTS_FAILED,
    SHOP,
    STORE,
    AtLeast,
    Condition,
    Experiment,
    Fault,
    FaultKind,
    SystemSpec,
)

# Late enough for the system to have state to lose, and early enough to observe its recovery.
START_SECOND = 8
# A fault of a few seconds makes fewer requests fail in a correct system.
ABORT = AtLeast(60, REQUESTS_FAILED.name)


def practice() -> list[Experiment]:
    """Experiments on the counter."""
    return [
        one_fault("the counter loses messages", COUNTER, FaultKind.LOSS, "counter", seconds=3),
        one_fault("the counter crashes", COUNTER, FaultKind.CRASH, "counter", seconds=2),
    ]


def experiments() -> list[Experiment]:
    """Experiments on the queue, store, shop and lock systems."""
    rolling_restart = [
        Fault(FaultKind.CRASH, "a", at_second=8, for_seconds=2),
        Fault(FaultKind.CRASH, "b", at_second=11, for_seconds=1),
        Fault(FaultKind.CRASH, "c", at_second=14, for_seconds=1),
    ]
    return [
        one_fault("the broker loses messages", QUEUE, FaultKind.LOSS, "broker", seconds=4),
        one_fault("the broker crashes", QUEUE, FaultKind.CRASH, "broker", seconds=2),
        one_fault("a worker crashes during jobs", QUEUE, FaultKind.CRASH, "worker 1", seconds=2),
        experiment("the replicas restart one after another", STORE, rolling_restart),
        one_fault("prices arrive late and reordered", SHOP, FaultKind.DELAY, "prices", seconds=5),
        one_fault("prices are lost", SHOP, FaultKind.LOSS, "prices", seconds=3),
        one_fault("the web server restarts", SHOP, FaultKind.CRASH, "web", seconds=1),
        one_fault("a writer pauses past its turn", LOCK, FaultKind.PAUSE, "writer 1", seconds=4),
        one_fault("the lock service crashes", LOCK, FaultKind.CRASH, "locks", seconds=2),
    ]


def one_fault(name: str, spec: SystemSpec, kind: FaultKind, node: str, seconds: int) -> Experiment:
    return experiment(name, spec, [Fault(kind, node, START_SECOND, seconds)])


def experiment(name: str, spec: SystemSpec, faults: list[Fault]) -> Experiment:
    return Experiment(
        name,
        spec.name,
        steady_state=guarantees(spec, []),
        faults=faults,
        hypothesis=guarantees(spec, faults),
        abort=ABORT,
    )


def guarantees(spec: SystemSpec, faults: list[Fault]) -> list[Condition]:
    """All guarantees of a system. Those that the faults suspend apply only after the recovery."""
    conditions = []
    for guarantee in (metric.guarantee for metric in spec.metrics if metric.guarantee):
        recovered = [
            fault.at_second + fault.for_seconds + guarantee.recovery_seconds
            for fault in faults
            if fault.node in guarantee.suspended_by
        ]
        conditions.append(replace(guarantee.condition, from_second=max(recovered, default=None)))
    return conditions
