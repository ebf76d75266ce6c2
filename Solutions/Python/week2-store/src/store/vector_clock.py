"""A vector clock (Fidge, 1988; Mattern, 1989)."""

from __future__ import annotations

from dataclasses import dataclass, field

from labkit.clocks import CausalOrder, ProcessId


@dataclass(slots=True)
class VectorClock:
    """How many events of each process are known.

    The methods change this clock. The probe copies it after each event, as that event's timestamp.
    """

    counts: dict[ProcessId, int] = field(default_factory=dict)
    """The number of known events per process. A missing process counts as 0."""

    def tick(self, process: ProcessId) -> None:
        """Counts a local or send event of `process`, the owner of this clock."""
        self.counts[process] = self.counts.get(process, 0) + 1

    def merge(self, other: VectorClock) -> None:
        """Adds everything that `other` knows, without counting an event."""
        for process, count in other.counts.items():
            self.counts[process] = max(self.counts.get(process, 0), count)

    def receive(self, other: VectorClock, process: ProcessId) -> None:
        """Counts the receipt of a message with the timestamp `other` by `process`, the owner."""
        self.merge(other)
        self.tick(process)

    def compare(self, other: VectorClock) -> CausalOrder:
        """Whether this timestamp is before, after, equal to or concurrent with `other`."""
        if self.is_covered_by(other):
            return CausalOrder.EQUAL if other.is_covered_by(self) else CausalOrder.BEFORE
        return CausalOrder.AFTER if other.is_covered_by(self) else CausalOrder.CONCURRENT

    def is_covered_by(self, other: VectorClock) -> bool:
        """Whether `other` knows every event that this clock knows."""
        return all(count <= other.counts.get(process, 0) for process, count in self.counts.items())
