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
        raise NotImplementedError

    def merge(self, other: VectorClock) -> None:
        """Adds everything that `other` knows, without counting an event."""
        raise NotImplementedError

    def receive(self, other: VectorClock, process: ProcessId) -> None:
        """Counts the receipt of a message with the timestamp `other` by `process`, the owner."""
        raise NotImplementedError

    def compare(self, other: VectorClock) -> CausalOrder:
        """Whether this timestamp is before, after, equal to or concurrent with `other`."""
        raise NotImplementedError
