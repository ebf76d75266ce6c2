"""A hybrid logical clock (Kulkarni and others, 2014)."""

from __future__ import annotations

from dataclasses import dataclass
from functools import total_ordering


@total_ordering
@dataclass(frozen=True, slots=True)
class HybridTime:
    """A wall clock reading, and a counter that orders events with the same reading."""

    physical: int
    counter: int

    def __lt__(self, other: HybridTime) -> bool:
        """Implements `<`. `total_ordering` derives the other comparisons from it."""
        raise NotImplementedError


class HybridClock:
    """A Lamport clock that stays close to the wall clock."""

    def tick(self, wall_ms: int) -> HybridTime:
        """Returns the timestamp of a local or send event. `wall_ms` is the current wall clock."""
        raise NotImplementedError

    def receive(self, timestamp: HybridTime, wall_ms: int) -> HybridTime:
        """Returns the timestamp of receiving a message that was sent at `timestamp`."""
        raise NotImplementedError
