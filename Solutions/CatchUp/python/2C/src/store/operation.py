"""A pending request, from a client or forwarded by another node.

Replies are tracked by node, so that a duplicated message counts once.
"""

from dataclasses import dataclass, field

from labkit import NodeId, Token
from labkit.store import Put, Quorum

from store.record import Record


@dataclass(slots=True)
class Reading:
    """A get, with the records received so far."""

    replies: dict[NodeId, Record] = field(default_factory=dict)


@dataclass(slots=True)
class Replicating:
    """A put that this node has accepted, with the nodes that have persisted it."""

    record: Record
    confirmed: set[NodeId]


@dataclass(slots=True)
class Offering:
    """A put that waits for a responsive replica, because this node is not a replica of the key."""

    put: Put


@dataclass(slots=True)
class Forwarded:
    """A put that was sent to one replica, and waits for the outcome."""

    put: Put
    replica: NodeId
    ticket: int


@dataclass(frozen=True, slots=True)
class Forwarder:
    """The node that forwarded a put, and the number of its own operation."""

    node: NodeId
    operation: int


@dataclass(slots=True)
class Operation:
    number: int
    key: str
    quorum: Quorum
    caller: Token | Forwarder
    started_ms: float
    phase: Reading | Replicating | Offering | Forwarded
    is_answered: bool = False
    """An operation can stay pending after its reply, to reach the replicas outside the quorum."""
