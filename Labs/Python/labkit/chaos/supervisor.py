"""Stage 4F: a supervisor that detects crashes, appoints a primary and upgrades instances."""

from __future__ import annotations

from abc import abstractmethod
from dataclasses import dataclass
from typing import TypeAlias

from labkit._context import Context
from labkit._contract import PROVIDED, Provided, derive
from labkit._node import Node
from labkit._schema import NodeOrZero, tags
from labkit._values import NodeId

__all__ = [
    "HEARTBEAT_MS",
    "INSTANCES",
    "LEARNING_PERIOD_MS",
    "MAX_DETECTION_MS",
    "MAX_FAILOVER_MS",
    "MAX_FALSE_SUSPICIONS",
    "MAX_SLOW_DETECTION_MS",
    "MAX_UPGRADE_MS",
    "MAX_UPGRADE_WAIT_MS",
    "SLOW_HEARTBEAT_MS",
    "HealingMessage",
    "Heartbeat",
    "InstanceState",
    "Issued",
    "Lead",
    "NotPrimary",
    "NumberReply",
    "NumberRequest",
    "Ping",
    "Pong",
    "Relay",
    "Retire",
    "SupervisorContext",
    "SupervisorNode",
    "SupervisorStatus",
    "Suspected",
    "Suspicion",
    "Trusted",
    "Upgrade",
    "UpgradeRequest",
    "Upgraded",
]

INSTANCES: tuple[NodeId, ...] = ("n2", "n3", "n4")
"""The nodes that can be the primary."""
HEARTBEAT_MS = 100
"""The heartbeat interval of an instance that has its own host."""
SLOW_HEARTBEAT_MS = (6000, 9000)
"""The minimum and maximum heartbeat interval of an instance that shares a host."""
MAX_DETECTION_MS = 5500
"""A crashed instance must be suspected within this time, if it has its own host."""
MAX_SLOW_DETECTION_MS = 420_000
"""A crashed instance must be suspected within this time, if it shares a host."""
LEARNING_PERIOD_MS = 60_000
"""False suspicions that end within this time of the start do not count."""
MAX_FALSE_SUSPICIONS = 3
"""The limit per minute, over all instances together."""
MAX_FAILOVER_MS = 12_000
"""The longest that a client may wait for a number when the primary fails."""
MAX_UPGRADE_WAIT_MS = 2000
"""The longest that a client may wait for a number during an upgrade without faults."""
MAX_UPGRADE_MS = 60_000
"""An upgrade without faults must finish within this time."""


@dataclass(frozen=True, slots=True)
class InstanceState:
    """What an instance reports with every heartbeat."""

    incarnation: int = 1
    """How many times the instance has started."""
    version: int = 1
    epoch: int | None = None
    """The epoch in which it is the primary, or `None` if it is not a primary."""
    in_flight: int = 0
    """How many client requests it has yet to answer."""


@dataclass(frozen=True, slots=True)
class Heartbeat:
    """From an instance: it is running, and this is its state."""

    state: InstanceState


@dataclass(frozen=True, slots=True)
class Pong:
    """From an instance: the response to the ping with this number."""

    number: int


@dataclass(frozen=True, slots=True)
class Lead:
    """Appoints an instance as primary. It has taken over once its heartbeat reports this epoch."""

    epoch: int


@dataclass(frozen=True, slots=True)
class Retire:
    """Tells the primary of this epoch to accept no new requests. It finishes those in flight."""

    epoch: int


@dataclass(frozen=True, slots=True)
class Upgrade:
    """Tells an instance to restart with this version. Its requests in flight are lost."""

    version: int


@dataclass(frozen=True, slots=True)
class Ping:
    """Asks an instance for a `Pong` with the same number."""

    number: int


@dataclass(frozen=True, slots=True)
class Relay:
    """Asks an instance to ping `target`, and to pass on the `Pong`."""

    number: int
    target: NodeId


# Only the instances and the store exchange the next five messages.


@dataclass(frozen=True, slots=True)
class StoreRead:
    """Asks the store for the last number, and fences all earlier epochs."""

    epoch: int


@dataclass(frozen=True, slots=True)
class StoreLast:
    """The last number that was issued."""

    number: int
    epoch: int


@dataclass(frozen=True, slots=True)
class StoreWrite:
    """Asks the store to record a number as issued."""

    number: int
    epoch: int


@dataclass(frozen=True, slots=True)
class StoreWritten:
    """The store has recorded the number."""

    number: int
    epoch: int


@dataclass(frozen=True, slots=True)
class StoreFenced:
    """The store has seen this higher epoch, and rejects the request."""

    epoch: int


@dataclass(frozen=True, slots=True)
class UpgradeRequest:
    """The operator wants all instances to run this version, and asks again if it gets no reply."""

    version: int


@dataclass(frozen=True, slots=True)
class Upgraded:
    """All instances run the requested version."""


@dataclass(frozen=True, slots=True)
class Suspected:
    """The supervisor now considers this instance crashed."""

    node: NodeId


@dataclass(frozen=True, slots=True)
class Trusted:
    """The supervisor now considers this instance running."""

    node: NodeId


@dataclass(slots=True)
class SupervisorStatus:
    """The latest epoch, its primary, and the number of suspected instances. It is never checked."""

    epoch: int = 0
    primary: NodeOrZero = None
    suspected: int = 0


_StoreMessage: TypeAlias = StoreRead | StoreLast | StoreWrite | StoreWritten | StoreFenced
HealingMessage: TypeAlias = (
    Heartbeat | Pong | Lead | Retire | Upgrade | Ping | Relay | _StoreMessage
)
Suspicion: TypeAlias = Suspected | Trusted
SupervisorContext: TypeAlias = Context[Upgraded, Suspicion]

_STORE_TAGS = ("read", "last", "write", "written", "fenced")
tags(HealingMessage, "beat", "pong", "lead", "retire", "upgrade", "ping", "relay", *_STORE_TAGS)
tags(UpgradeRequest, 0x92)
tags(Upgraded, 0x93)
tags(Suspicion, 0x94)


class SupervisorNode(Node[HealingMessage, UpgradeRequest, Upgraded, Suspicion]):
    """A node that monitors and controls the provided instances."""

    _contract = derive(UpgradeRequest, Upgraded, Suspicion, SupervisorStatus, HealingMessage)

    @abstractmethod
    def status(self) -> SupervisorStatus:
        """What diagrams show after every handler."""


# The rest is for tests, which act as clients of the provided instances.


@dataclass(frozen=True, slots=True)
class NumberRequest:
    """Asks an instance for the next order number."""


@dataclass(frozen=True, slots=True)
class Issued:
    """The client's order number."""

    number: int


@dataclass(frozen=True, slots=True)
class NotPrimary:
    """The instance is not the primary, so the client must try another."""


NumberReply: TypeAlias = Issued | NotPrimary
tags(NumberRequest, 0x96)
tags(NumberReply, 0x97)

# The store comes before the instances.
PROVIDED["supervisor"] = (Provided(NumberRequest, NumberReply),) * (1 + len(INSTANCES))
