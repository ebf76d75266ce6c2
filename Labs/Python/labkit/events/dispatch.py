"""Stage 3F: a service that hands parcels to a carrier, with dead letters and backpressure."""

from __future__ import annotations

from abc import abstractmethod
from dataclasses import dataclass
from typing import NoReturn, TypeAlias

from labkit._context import Context
from labkit._contract import derive
from labkit._node import Node
from labkit._schema import tags
from labkit.events._payloads import Parcel
from labkit.events.log import ConsumerGroup
from labkit.events.messages import ServiceMessage

__all__ = [
    "DEAD_LETTERS_TOPIC",
    "DISPATCH_GROUP",
    "MAX_DISPATCH_MS",
    "MAX_IN_FLIGHT",
    "MAX_RECOVERY_MS",
    "MAX_REJECTIONS",
    "MAX_REPLY_MS",
    "MIN_REJECTIONS",
    "PARCELS_TOPIC",
    "DispatchContext",
    "DispatchNode",
    "DispatchReply",
    "DispatchRequest",
    "DispatchStatus",
    "GetHeldBack",
    "HeldBack",
    "Parcel",
    "Redrive",
    "Redriving",
]

PARCELS_TOPIC = "parcels"
"""The topic of the parcels to hand over."""
DEAD_LETTERS_TOPIC = "parcels.dead"
"""The dead-letter queue. A dead letter has the same key and value as its parcel's record."""
DISPATCH_GROUP = ConsumerGroup("dispatch", PARCELS_TOPIC)
"""The group that the dispatch service joins."""
MIN_REJECTIONS = 3
"""You may give up on a parcel after this many rejections."""
MAX_REJECTIONS = 8
"""You must give up on a parcel after this many rejections."""
MAX_IN_FLIGHT = 60
"""At most this many parcels may be polled, but neither accepted nor held back."""
MAX_REPLY_MS = 500
"""A request must be answered within this time."""
MAX_DISPATCH_MS = 8000
"""Without faults, a parcel must be accepted or dead-lettered within this time."""
MAX_RECOVERY_MS = 15_000
"""Every parcel must be accepted or dead-lettered within this time of the last fault."""


@dataclass(frozen=True, slots=True)
class Redrive:
    """Hands over a customer's held-back parcels again, oldest first."""

    customer: str


@dataclass(frozen=True, slots=True)
class GetHeldBack:
    """Requests the number of a customer's held-back parcels."""

    customer: str


@dataclass(frozen=True, slots=True)
class Redriving:
    """The immediate reply to `Redrive`: the parcels will go out, even after a crash."""


@dataclass(frozen=True, slots=True)
class HeldBack:
    """The reply to `GetHeldBack`, from persisted state. It includes the poison parcel."""

    count: int


@dataclass(slots=True)
class DispatchStatus:
    """How many parcels are in flight, and how many are held back, for diagrams."""

    in_flight: int = 0
    held_back: int = 0


DispatchRequest: TypeAlias = Redrive | GetHeldBack
DispatchReply: TypeAlias = Redriving | HeldBack
DispatchContext: TypeAlias = Context[DispatchReply, NoReturn]
tags(DispatchRequest, 0xC0)
tags(DispatchReply, 0xC8)


class DispatchNode(Node[ServiceMessage, DispatchRequest, DispatchReply, NoReturn]):
    """The dispatch service. It runs beside `LOG` and `CARRIER`."""

    _contract = derive(
        DispatchRequest, DispatchReply, status=DispatchStatus, message=ServiceMessage
    )

    @abstractmethod
    def status(self) -> DispatchStatus:
        """Shown in diagrams; not checked. It is called after every handler."""
