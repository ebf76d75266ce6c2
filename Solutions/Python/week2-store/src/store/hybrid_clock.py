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
        return (self.physical, self.counter) < (other.physical, other.counter)


class HybridClock:
    """A Lamport clock that stays close to the wall clock."""

    def __init__(self) -> None:
        # The greatest timestamp that this clock has issued or received.
        self.latest = HybridTime(0, 0)

    def tick(self, wall_ms: int) -> HybridTime:
        """Returns the timestamp of a local or send event. `wall_ms` is the current wall clock."""
        if wall_ms > self.latest.physical:
            self.latest = HybridTime(wall_ms, 0)
        else:
            self.latest = HybridTime(self.latest.physical, self.latest.counter + 1)
        return self.latest

    def receive(self, timestamp: HybridTime, wall_ms: int) -> HybridTime:
        """Returns the timestamp of receiving a message that was sent at `timestamp`."""
        self.latest = max(self.latest, timestamp)
        return self.tick(wall_ms)
