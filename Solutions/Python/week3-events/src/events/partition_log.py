"""The records of one partition."""

from dataclasses import dataclass, field

from labkit.events.log import LogRecord, Records


@dataclass
class PartitionLog:
    """Records with consecutive offsets. Retention deletes from the front."""

    records: list[LogRecord] = field(default_factory=list)
    end: int = 0
    """The next record's offset. It is stored, because all records may have been deleted."""

    @property
    def start(self) -> int:
        """The offset of the oldest remaining record."""
        return self.end - len(self.records)

    def append(self, key: str, value: str) -> int:
        """Returns the new record's offset."""
        self.records.append(LogRecord(self.end, key, value))
        self.end += 1
        return self.end - 1

    def poll(self, offset: int, limit: int) -> Records:
        first = max(offset, self.start)
        index = first - self.start
        found = self.records[index : index + max(limit, 0)]
        return Records(found, next_offset=first + len(found))

    def offset_of_last(self, count: int) -> int:
        """The offset at which the newest `count` records begin."""
        return max(self.start, self.end - max(count, 0))

    def remove_before(self, offset: int) -> None:
        self.records = [record for record in self.records if record.offset >= offset]
