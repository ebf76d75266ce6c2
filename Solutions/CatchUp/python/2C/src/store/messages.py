"""The messages between the store's nodes. You may rename, split or extend these classes.

The sender of a request chooses `operation`, and the reply repeats it so that the two can be
matched.
"""

from dataclasses import dataclass
from typing import TypeAlias

from labkit.store import Put, StoreReply

from store.record import Record


@dataclass(slots=True)
class Read:
    """Asks for the receiver's record of a key."""

    key: str
    operation: int


@dataclass(slots=True)
class ReadReply:
    """The reply to Read."""

    record: Record
    operation: int


@dataclass(slots=True)
class Replicate:
    """Asks the receiver to merge this record, and to confirm once it is persisted."""

    key: str
    record: Record
    operation: int


@dataclass(slots=True)
class Replicated:
    """The reply to Replicate."""

    operation: int


@dataclass(slots=True)
class Offer:
    """Asks a replica whether it can accept a write, because the coordinator is not a replica."""

    operation: int


@dataclass(slots=True)
class Ready:
    """The replica will accept one write that carries this ticket."""

    ticket: int
    operation: int


@dataclass(slots=True)
class Forward:
    """Asks the replica that issued the ticket to accept this write."""

    put: Put
    ticket: int
    operation: int


@dataclass(slots=True)
class Outcome:
    """The result of a forwarded write, which the coordinator passes on to its client."""

    reply: StoreReply
    operation: int


Message: TypeAlias = Read | ReadReply | Replicate | Replicated | Offer | Ready | Forward | Outcome
