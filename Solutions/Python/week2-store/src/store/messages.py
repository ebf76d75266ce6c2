"""The messages between the store's nodes.

The sender of a request chooses `operation`, and the reply repeats it so that the two can be
matched.
"""

from dataclasses import dataclass
from typing import TypeAlias

from labkit import NodeId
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
    """The reply to Replicate and StoreHint."""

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


@dataclass(slots=True)
class Repair:
    """Asks the receiver to merge this record. It needs no reply."""

    key: str
    record: Record


@dataclass(slots=True)
class StoreHint:
    """Asks a fallback replica to persist this record for an unreachable replica."""

    key: str
    record: Record
    replica: NodeId
    operation: int


@dataclass(slots=True)
class HandOff:
    """Delivers a hint to its intended replica."""

    key: str
    record: Record


@dataclass(slots=True)
class HandOffReply:
    """The replica has persisted exactly this record."""

    key: str
    record: Record


@dataclass(slots=True)
class Compare:
    """The digests of consecutive positions in the tree of the keys that both nodes hold."""

    first_position: int
    digests: list[int]


@dataclass(slots=True)
class Exchange:
    """The sender's records in the leaves that differ."""

    records: dict[str, Record]
    leaves: list[int]


@dataclass(slots=True)
class Transfer:
    """Delivers a record to a new owner of the key in this view."""

    key: str
    record: Record
    view: int


@dataclass(slots=True)
class TransferReply:
    """The new owner has persisted the record."""

    key: str
    view: int


Message: TypeAlias = (
    Read
    | ReadReply
    | Replicate
    | Replicated
    | Offer
    | Ready
    | Forward
    | Outcome
    | Repair
    | StoreHint
    | HandOff
    | HandOffReply
    | Compare
    | Exchange
    | Transfer
    | TransferReply
)
