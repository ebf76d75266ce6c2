"""An experiment and its parts. Times are whole seconds since the experiment began."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from enum import Enum
from typing import Annotated, TypeAlias

from labkit._schema import TERMINATED, Via, represent

LENGTH_SECONDS = 30
WARM_UP_SECONDS = 2
"""The steady state is checked from this second on."""
FIRST_FAULT_SECOND = 5
"""No fault may start earlier."""
MAX_EXPERIMENTS = 10
"""The maximum length of each list of experiments."""
BUDGET = 100
"""The maximum total cost of each list of experiments."""
MAX_PARTS = 100
"""The maximum number of conditions and faults in one experiment."""
MAX_FAILED_REQUESTS = 80
"""If more requests fail after the first fault, the run exposes nothing."""
DELAY_MS = (200, 500)
"""The minimum and maximum time that a message takes under `FaultKind.DELAY`."""
LOSS_PERCENT = 50
"""The share of messages that `FaultKind.LOSS` drops."""


@dataclass(frozen=True, slots=True)
class AtLeast:
    """Holds while a metric is at least `value`. It is not checked before `from_second`."""

    value: int
    metric: str
    from_second: int | None = None


@dataclass(frozen=True, slots=True)
class AtMost:
    """Holds while a metric is at most `value`. It is not checked before `from_second`."""

    value: int
    metric: str
    from_second: int | None = None


Condition: TypeAlias = AtLeast | AtMost
_Fields: TypeAlias = tuple[str, str, int, int | None]


def _fields(condition: Condition) -> _Fields:
    bound = "atLeast" if isinstance(condition, AtLeast) else "atMost"
    return condition.metric, bound, condition.value, condition.from_second


def _condition(fields: _Fields) -> Condition:
    metric, bound, value, from_second = fields
    return (AtLeast if bound == "atLeast" else AtMost)(value, metric, from_second)


represent(Condition, Via(_Fields, _fields, _condition))


class FaultKind(Enum):
    """What a fault does to a node."""

    DELAY = "delay"
    """Messages to and from the node are delayed."""
    LOSS = "loss"
    """Some messages to and from the node are lost."""
    PAUSE = "pause"
    """The process is paused, and then resumes."""
    CRASH = "crash"
    """The process crashes, and then restarts with its disk."""
    PARTITION = "partition"
    """The node is cut off from all others."""

    @property
    def cost_per_second(self) -> int:
        return {"delay": 1, "loss": 2, "pause": 3, "crash": 5, "partition": 5}[self.value]


@dataclass(frozen=True, slots=True)
class Fault:
    """A fault on one node, which is named as in its system's specification."""

    kind: FaultKind
    node: str
    at_second: int
    for_seconds: int

    @property
    def cost(self) -> int:
        return self.for_seconds * self.kind.cost_per_second


@dataclass(frozen=True, slots=True)
class Experiment:
    """A chaos experiment on one system, such as "queue". You choose the `name`."""

    name: str
    system: str
    steady_state: Annotated[Sequence[Condition], TERMINATED]
    """Must hold before the first fault. Otherwise no fault is injected."""
    faults: Annotated[Sequence[Fault], TERMINATED]
    hypothesis: Annotated[Sequence[Condition], TERMINATED]
    """Is expected to hold from the first fault on."""
    abort: Condition
    """As soon as this holds, the experiment stops and the hypothesis counts as refuted."""

    @property
    def cost(self) -> int:
        """The total cost of the faults."""
        return sum(fault.cost for fault in self.faults)
