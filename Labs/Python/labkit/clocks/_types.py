"""The methods that each kind of clock must have, and the types that they use."""

from __future__ import annotations

from dataclasses import dataclass
from enum import Enum
from typing import Protocol, TypeVar

from labkit._values import NodeId

SERVER_OFFSETS_MS = (0, 767, -667)
"""How wrong the wall clocks of the three servers in `2A.servers` are."""
MAX_SYNCHRONIZED_SKEW_MS = 50
"""The greatest difference between two synchronized wall clocks."""
MAX_JUMP_MS = 5_000
"""The greatest error of a wall clock that jumps."""

_Self = TypeVar("_Self")


@dataclass(frozen=True, slots=True, order=True)
class ProcessId:
    """One incarnation of a node: from a start to the next crash."""

    node: NodeId
    boot: int = 1
    """How many times the node has started."""

    def __str__(self) -> str:
        return self.node if self.boot == 1 else f"{self.node}/{self.boot}"


class CausalOrder(Enum):
    """How one event relates to another."""

    BEFORE = 0
    """It happened before the other."""
    AFTER = 1
    """The other happened before it."""
    EQUAL = 2
    """They are the same event."""
    CONCURRENT = 3
    """Neither happened before the other."""


class LamportClockLike(Protocol):
    """A Lamport clock (Lamport, 1978): a cause has a smaller timestamp than its effect."""

    def tick(self) -> int:
        """Counts a local or send event, and returns its timestamp."""

    def receive(self, time: int, /) -> int:
        """Counts the receipt of a message sent at `time`, and returns that event's timestamp."""


class VectorClockLike(Protocol):
    """A vector clock (Fidge, 1988; Mattern, 1989). An event's timestamp is a copy of the clock."""

    def tick(self, process: ProcessId, /) -> None:
        """Counts a local or send event of `process`, the owner of this clock."""

    def merge(self: _Self, other: _Self, /) -> None:
        """Adds everything that `other` knows to this clock, without counting an event."""

    def receive(self: _Self, other: _Self, process: ProcessId, /) -> None:
        """Counts the receipt of a message with the timestamp `other` by `process`."""

    def compare(self: _Self, other: _Self, /) -> CausalOrder:
        """`a.compare(b)` is `CausalOrder.BEFORE` if `a` happened before `b`."""


class HybridTimestamp(Protocol):
    """A timestamp of a hybrid logical clock."""

    @property
    def physical(self) -> int:
        """The greatest wall clock reading among the event and its causes, in milliseconds."""

    @property
    def counter(self) -> int:
        """Orders the events that have the same physical part. It is 0 for a new reading."""

    def __lt__(self: _Self, other: _Self, /) -> bool:
        """Compares the physical parts first, and then the counters."""


Timestamp = TypeVar("Timestamp", bound=HybridTimestamp)


class HybridClockLike(Protocol[Timestamp]):
    """A hybrid logical clock (Kulkarni and others, 2014).

    `wall_ms` is the node's wall clock, in whole milliseconds since 1970. It can be wrong and jump.
    """

    def tick(self, wall_ms: int, /) -> Timestamp:
        """Counts a local or send event, and returns its timestamp."""

    def receive(self, timestamp: Timestamp, wall_ms: int, /) -> Timestamp:
        """Counts the receipt of a message, and returns that event's timestamp."""
