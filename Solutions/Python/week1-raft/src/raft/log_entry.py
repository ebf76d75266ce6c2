"""What the log holds."""

from dataclasses import dataclass

from labkit import EntryMark, NodeId, stable_hash
from labkit.raft import Command


@dataclass(frozen=True, slots=True)
class LogEntry:
    """A command, a membership change (thesis, 4.1), or with neither a no-op (thesis, 6.4).

    It is immutable, so that labkit encodes only the new entries when the log is persisted.
    """

    term: int
    command: Command | None = None
    members: tuple[NodeId, ...] | None = None

    def mark(self) -> EntryMark:
        """What distinguishes this entry from another one at the same index."""
        if self.command is not None:
            return EntryMark(self.term, self.command.id)
        return EntryMark(self.term, stable_hash(self.members) if self.members else 0)


@dataclass(frozen=True, slots=True)
class Snapshot:
    """What replaces the entries up to `index` (7). A new log has an empty one at index 0."""

    index: int
    term: int
    members: tuple[NodeId, ...]
    data: bytes
