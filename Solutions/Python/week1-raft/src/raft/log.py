"""The log (5.3) and its compaction (7)."""

from labkit import NodeId

from raft.configuration import Configuration
from raft.log_entry import LogEntry, Snapshot


class Log:
    """A snapshot and the entries after it. Indices start at 1.

    The latest membership change in the log is in effect, committed or not (thesis, 4.1).
    """

    def __init__(self, node_id: NodeId, snapshot: Snapshot, entries: list[LogEntry]) -> None:
        self.node_id = node_id
        self.snapshot = snapshot
        self.entries = entries
        # These two are derived, but stored because every handler reads them.
        self.last_index = snapshot.index + len(entries)
        self.config = self.config_at(self.last_index)

    @property
    def last_term(self) -> int:
        """The term of the last entry, which may be in the snapshot."""
        return self.entries[-1].term if self.entries else self.snapshot.term

    def get(self, index: int) -> LogEntry | None:
        """The entry at `index`, or None if it is compacted or beyond the end."""
        base = self.snapshot.index
        return self.entries[index - base - 1] if base < index <= self.last_index else None

    def term_at(self, index: int) -> int | None:
        """The term of the entry at `index`, or None if the log does not know it."""
        base = self.snapshot.index
        if base < index <= self.last_index:
            return self.entries[index - base - 1].term
        return self.snapshot.term if index == base else None

    def between(self, after: int, last: int) -> list[LogEntry]:
        """The entries from `after + 1` to `last`. None of them may be compacted."""
        base = self.snapshot.index
        return self.entries[after - base : last - base]

    def config_at(self, index: int) -> Configuration:
        """The configuration as of `index`, which is at least the snapshot's."""
        base = self.snapshot.index
        for offset in reversed(range(index - base)):
            if members := self.entries[offset].members:
                return Configuration(self.node_id, members, base + offset + 1)
        return Configuration(self.node_id, self.snapshot.members, base)

    def append(self, entry: LogEntry) -> None:
        """Adds an entry at the end."""
        self.entries.append(entry)
        self.last_index += 1
        if entry.members:
            self.config = Configuration(self.node_id, entry.members, self.last_index)

    def truncate(self, index: int) -> None:
        """Removes the entry at `index` and all after it."""
        del self.entries[index - self.snapshot.index - 1 :]
        self.last_index = index - 1
        if self.config.index >= index:
            self.config = self.config_at(self.last_index)

    def merge(self, prev_index: int, entries: list[LogEntry]) -> bool:
        """Adds the leader's entries after `prev_index`, and returns whether the log changed.

        Only a conflict truncates the log, because a late request must not undo a newer one.
        """
        changed = False
        for index, entry in enumerate(entries, prev_index + 1):
            if index <= self.last_index:
                if index <= self.snapshot.index or self.term_at(index) == entry.term:
                    continue
                self.truncate(index)
            self.append(entry)
            changed = True
        return changed

    def install(self, snapshot: Snapshot) -> None:
        """Replaces the log's beginning with a snapshot.

        Later entries stay only if the log has the snapshot's last entry (Figure 13, step 6).
        """
        matches = self.term_at(snapshot.index) == snapshot.term
        self.entries = self.between(snapshot.index, self.last_index) if matches else []
        self.snapshot = snapshot
        self.last_index = snapshot.index + len(self.entries)
        self.config = self.config_at(self.last_index)
