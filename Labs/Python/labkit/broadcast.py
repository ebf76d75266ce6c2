"""Stages BA and BB: broadcast among nodes of which some may lie."""

from __future__ import annotations

from dataclasses import dataclass, replace
from functools import lru_cache
from typing import Annotated, Any, NoReturn, TypeAlias

from labkit._context import Context
from labkit._contract import derive
from labkit._node import Disk, Node
from labkit._schema import FRAMED, tags
from labkit._values import NodeId

__all__ = [
    "DELIVERY_MS",
    "BroadcastContext",
    "BroadcastId",
    "BroadcastMessage",
    "BroadcastNode",
    "BroadcastValue",
    "Echo",
    "Initial",
    "Ready",
]

DELIVERY_MS = 15_000
"""Once the network is fast, a broadcast must be delivered within this time."""


@dataclass(frozen=True, slots=True)
class BroadcastId:
    """Identifies a broadcast. `number` counts the broadcasts of the node `origin`."""

    origin: NodeId
    number: int

    def __str__(self) -> str:
        return f"{self.origin}#{self.number}"


@dataclass(frozen=True, slots=True)
class BroadcastValue:
    """As a request, it starts a broadcast at its origin. As an output, it delivers the value."""

    id: Annotated[BroadcastId, FRAMED]
    value: str


@dataclass(frozen=True, slots=True)
class Initial:
    """The origin proposes a value."""

    id: BroadcastId
    value: str


@dataclass(frozen=True, slots=True)
class Echo:
    """The sender received this value from the origin."""

    id: BroadcastId
    value: str


@dataclass(frozen=True, slots=True)
class Ready:
    """The sender knows that no other value can be delivered. Stage BB only."""

    id: BroadcastId
    value: str


BroadcastMessage: TypeAlias = Initial | Echo | Ready
BroadcastContext: TypeAlias = Context[NoReturn, BroadcastValue]

tags(BroadcastValue, 0xB0)
tags(BroadcastMessage, "initial", "echo", "ready")

_CONTRACT = derive(BroadcastValue, output=BroadcastValue, message=BroadcastMessage)


class BroadcastNode(Node[BroadcastMessage, BroadcastValue, NoReturn, BroadcastValue]):
    """A node of a broadcast protocol. It needs `handle` and `receive`."""

    # Every node receives the same messages, and they are immutable.
    _contract = replace(_CONTRACT, read_message=lru_cache(maxsize=256)(_CONTRACT.read_message))

    def start(self, disk: Disk, context: BroadcastContext) -> None:
        """Correct nodes never crash in this unit, so there is nothing to load."""

    def timer_fired(self, timer: Any, context: BroadcastContext) -> None:
        """The network loses no messages in this unit, so no timer is needed."""
