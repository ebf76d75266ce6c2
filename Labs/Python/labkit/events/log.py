"""Stage 3A, and the provided log of the later stages: a partitioned log with consumer groups."""

from __future__ import annotations

from abc import abstractmethod
from dataclasses import dataclass
from typing import NoReturn, TypeAlias

from labkit import _errors, _wire
from labkit._context import Context
from labkit._contract import derive
from labkit._node import Message, Node
from labkit._schema import tags

__all__ = [
    "MAX_APPEND_MS",
    "MAX_REPLY_MS",
    "MAX_SESSION_MS",
    "MAX_SUCCESS_MS",
    "MIN_SESSION_MS",
    "PARTITION_COUNT",
    "Append",
    "Appended",
    "Assigned",
    "Commit",
    "Committed",
    "ConsumerGroup",
    "GetOffsets",
    "Join",
    "Leave",
    "Left",
    "LogContext",
    "LogNode",
    "LogRecord",
    "LogReply",
    "LogRequest",
    "LogStatus",
    "Offsets",
    "Partition",
    "Poll",
    "Records",
    "Refused",
    "Retain",
    "Retained",
    "Unknown",
    "hash_text",
]

PARTITION_COUNT = 4
"""The number of partitions in every topic."""
MAX_REPLY_MS = 3000
"""A broker that does not crash must reply within this time, if only with `Unknown()`."""
MAX_SUCCESS_MS = 1500
"""A request must succeed within this time if the partition owner is reachable."""
MAX_APPEND_MS = 100
"""In 3A.place, an append must be answered within this time."""
MIN_SESSION_MS = 1000
"""A member must stay in its group if its next heartbeat arrives within this time."""
MAX_SESSION_MS = 2000
"""A member must be removed once it has sent no heartbeat for this time."""


def hash_text(text: str) -> int:
    """A hash from 0 to 2**64 - 1. Unlike `hash`, it is the same in every process.

    The provided log puts a key into partition `hash_text(key) % PARTITION_COUNT`.
    """
    if not isinstance(text, str):
        raise _errors.wrong_argument("hash_text", "str", text)
    return _wire.hash_text(text)


@dataclass(frozen=True, slots=True, order=True)
class Partition:
    """One ordered part of a topic, numbered from 0. It prints as `orders/2`."""

    topic: str
    number: int

    def __str__(self) -> str:
        return f"{self.topic}/{self.number}"


@dataclass(frozen=True, slots=True)
class LogRecord:
    """A record in a partition. Offsets increase, may have gaps, and are never reused."""

    offset: int
    key: str
    value: str


@dataclass(frozen=True, slots=True, order=True)
class ConsumerGroup:
    """Consumers that divide the partitions of one topic among themselves."""

    name: str
    topic: str

    def __str__(self) -> str:
        return f"{self.name} of {self.topic}"


# Requests


@dataclass(frozen=True, slots=True)
class Append:
    """Adds a record to the end of the partition that its key selects."""

    topic: str
    key: str
    value: str


@dataclass(frozen=True, slots=True)
class Poll:
    """Reads at most `limit` records of a partition, starting at `offset`."""

    partition: Partition
    offset: int
    limit: int


@dataclass(frozen=True, slots=True)
class Join:
    """Adds a member to a group, or is its heartbeat. The reply has the member's partitions."""

    group: ConsumerGroup
    member: str


@dataclass(frozen=True, slots=True)
class Leave:
    """Removes a member from a group."""

    group: ConsumerGroup
    member: str


@dataclass(frozen=True, slots=True)
class Commit:
    """Stores the next offset to read, by partition number.

    `generation` is the one in which the member was assigned these partitions.
    """

    group: ConsumerGroup
    member: str
    generation: int
    offsets: dict[int, int]


@dataclass(frozen=True, slots=True)
class GetOffsets:
    """Reads a group's committed offsets."""

    group: ConsumerGroup


@dataclass(frozen=True, slots=True)
class Retain:
    """Keeps only the newest `last` records, and those that some group has not committed."""

    partition: Partition
    last: int


# Replies


@dataclass(frozen=True, slots=True)
class Appended:
    """The reply to `Append`: the record is on disk at this offset."""

    partition: Partition
    offset: int


@dataclass(frozen=True, slots=True)
class Records:
    """The reply to `Poll`: the records in order, and the offset for the next poll."""

    records: list[LogRecord]
    next_offset: int


@dataclass(frozen=True, slots=True)
class Assigned:
    """The reply to `Join`: the group's generation, and the member's partition numbers."""

    generation: int
    partitions: list[int]


@dataclass(frozen=True, slots=True)
class Left:
    """The reply to `Leave`."""


@dataclass(frozen=True, slots=True)
class Committed:
    """The reply to `Commit`: the offsets are on disk."""


@dataclass(frozen=True, slots=True)
class Refused:
    """The reply to a `Commit` from another generation, or for another member's partition.

    It has the current generation. A commit that was retried may have succeeded the first time.
    """

    generation: int


@dataclass(frozen=True, slots=True)
class Offsets:
    """The reply to `GetOffsets`, by partition number. A partition without a commit is omitted."""

    offsets: dict[int, int]


@dataclass(frozen=True, slots=True)
class Retained:
    """The reply to `Retain`: the records before this offset are deleted."""

    first_offset: int


@dataclass(frozen=True, slots=True)
class Unknown:
    """A valid reply to any request: it may have taken effect, or may still do so."""


@dataclass(slots=True)
class LogStatus:
    """A broker's stored records, open requests and highest generation, for diagrams."""

    records: int = 0
    open: int = 0
    generation: int = 0


LogRequest: TypeAlias = Append | Poll | Join | Leave | Commit | GetOffsets | Retain
LogReply: TypeAlias = (
    Appended | Records | Assigned | Left | Committed | Refused | Offsets | Retained | Unknown
)
LogContext: TypeAlias = Context[LogReply, NoReturn]
tags(LogRequest, 0x50)
tags(LogReply, 0x60)


class LogNode(Node[Message, LogRequest, LogReply, NoReturn]):
    """A broker. You define the messages between brokers."""

    _contract = derive(LogRequest, LogReply, status=LogStatus)

    @abstractmethod
    def status(self) -> LogStatus:
        """Shown in diagrams; not checked. It is called after every handler."""
