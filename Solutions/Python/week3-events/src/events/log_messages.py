"""The messages between brokers."""

from dataclasses import dataclass
from typing import TypeAlias

from labkit.events.log import LogReply, LogRequest, Partition


@dataclass(frozen=True, slots=True)
class Release:
    """For the group coordinator: delete the records before this offset, if they are committed."""

    partition: Partition
    before: int


@dataclass(frozen=True, slots=True)
class Remove:
    """For the partition owner: delete the records before this offset, which no group needs."""

    partition: Partition
    before: int


Task: TypeAlias = LogRequest | Release | Remove


@dataclass(frozen=True, slots=True)
class Forward:
    """A task for the broker that must execute it."""

    task: Task
    call: int


@dataclass(frozen=True, slots=True)
class ForwardReply:
    """The reply to the `Forward` with this call id."""

    reply: LogReply
    call: int


LogMessage: TypeAlias = Forward | ForwardReply
