"""What the tests ask a clock's probe. They treat an encoded timestamp as opaque bytes."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from enum import Enum
from typing import TypeAlias

from labkit._schema import tags
from labkit._values import NodeId
from labkit.clocks._types import CausalOrder


@dataclass(frozen=True, slots=True)
class Step:
    """Take a local step."""


@dataclass(frozen=True, slots=True)
class Send:
    """Send a message to this node."""

    receiver: NodeId


@dataclass(frozen=True, slots=True)
class Compare:
    """Compare each of these timestamps with each."""

    stamps: Sequence[bytes]


@dataclass(frozen=True, slots=True)
class Merge:
    """Merge two timestamps."""

    first: bytes
    second: bytes


@dataclass(frozen=True, slots=True)
class Describe:
    """Describe a timestamp for a failure report."""

    stamp: bytes


@dataclass(frozen=True, slots=True)
class Orders:
    """The results of `Compare`, row by row."""

    orders: Sequence[CausalOrder]


@dataclass(frozen=True, slots=True)
class Merged:
    """The result of `Merge`."""

    stamp: bytes


@dataclass(frozen=True, slots=True)
class Described:
    """The result of `Describe`, such as "n1 3, n2 1"."""

    text: str


class EventKind(Enum):
    STEP = 0x26
    SEND = 0x27
    RECEIVE = 0x28


@dataclass(frozen=True, slots=True)
class StampedEvent:
    """An event with the timestamp that the clock gave it."""

    kind: EventKind
    wall_ms: int
    numbers: Sequence[int]
    """A Lamport time, or a physical part and a counter. A vector has none."""
    stamp: bytes


ClockRequest: TypeAlias = Step | Send | Compare | Merge | Describe
ClockReply: TypeAlias = Orders | Merged | Described

tags(ClockRequest, 0x20, 0x21, 0x22, 0x23, 0x3E)
tags(ClockReply, 0x24, 0x25, 0x3F)
