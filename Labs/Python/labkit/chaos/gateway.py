"""Stage 4C: a gateway that builds a page from three services."""

from __future__ import annotations

from abc import abstractmethod
from dataclasses import dataclass
from enum import Enum
from typing import NoReturn, TypeAlias

from labkit import _errors, _wire
from labkit._context import Context
from labkit._contract import PROVIDED, Provided, derive
from labkit._node import Node
from labkit._schema import UInt64, tags
from labkit._values import NodeId
from labkit.chaos._behavior import BehaviorSet

__all__ = [
    "MAX_CACHE_AGE_MS",
    "MAX_HEALTHY_RESPONSE_MS",
    "MAX_OPEN_MS",
    "MIN_FRESH_PERCENT",
    "PAGE_DEADLINE_MS",
    "BehaviorSet",
    "Cached",
    "Fetch",
    "FetchFailed",
    "Fetched",
    "Fresh",
    "GatewayContext",
    "GatewayNode",
    "GatewayStatus",
    "InstanceBehavior",
    "InstanceOutcome",
    "Missing",
    "Page",
    "PageMessage",
    "PagePart",
    "PageRequest",
    "Piece",
    "Section",
    "ServedPiece",
]

PAGE_DEADLINE_MS = 500
"""The gateway must reply to every request within this time."""
MAX_CACHE_AGE_MS = 60_000
"""A cached answer may be shown for this long after the instance produced it."""
MAX_OPEN_MS = 2000
"""The gateway may skip an instance for at most this long at a time."""
MAX_HEALTHY_RESPONSE_MS = 60
"""The longest that a healthy instance works on a request, except for a few in 4C.promise."""
MIN_FRESH_PERCENT = 95
"""If one instance of each service is faulty, at least this share of the sections must be fresh."""


class PagePart(Enum):
    """A part of a page. Each part has its own service."""

    USER = 0
    ORDERS = 1
    PAYMENTS = 2

    # Members are singletons, and `Enum` computes its own hash slowly, in Python.
    __hash__ = object.__hash__

    @property
    def instances(self) -> tuple[NodeId, NodeId]:
        """The two interchangeable nodes that serve this part."""
        return _INSTANCES[self]


_INSTANCES = {
    PagePart.USER: ("n1", "n2"),
    PagePart.ORDERS: ("n3", "n4"),
    PagePart.PAYMENTS: ("n5", "n6"),
}
_FIELDS = {part: part.name.lower() for part in PagePart}


@dataclass(frozen=True, slots=True)
class Piece:
    """An instance's answer: a text, and a digest that reveals corruption."""

    text: str
    digest: UInt64

    @property
    def is_intact(self) -> bool:
        """Whether the text is the one that the instance produced."""
        return self.digest == _wire.hash_text(self.text)


@dataclass(frozen=True, slots=True)
class Fetch:
    """Asks an instance for its part of a user's page. The response repeats the `call` number."""

    part: PagePart
    user: str
    call: int


@dataclass(frozen=True, slots=True)
class Fetched:
    """An instance's answer, which may be corrupted."""

    piece: Piece
    call: int


@dataclass(frozen=True, slots=True)
class FetchFailed:
    """The instance had an error."""

    call: int


@dataclass(frozen=True, slots=True)
class PageRequest:
    """A client requests the page of a user."""

    user: str


@dataclass(frozen=True, slots=True)
class Fresh:
    """An instance's answer to a request that was made for this page."""

    text: str


@dataclass(frozen=True, slots=True)
class Cached:
    """An earlier answer for the same part and user, which may be out of date."""

    text: str


@dataclass(frozen=True, slots=True)
class Missing:
    """There is nothing to show."""


Section: TypeAlias = Fresh | Cached | Missing


@dataclass(slots=True)
class Page:
    """The gateway's reply. `page[part]` reads or sets the section of a `PagePart`."""

    user: Section = Missing()
    orders: Section = Missing()
    payments: Section = Missing()

    def __getitem__(self, part: PagePart) -> Section:
        section: Section = getattr(self, _field(part))
        return section

    def __setitem__(self, part: PagePart, section: Section) -> None:
        setattr(self, _field(part), section)


def _field(part: PagePart) -> str:
    if not isinstance(part, PagePart):
        raise _errors.wrong_argument("page[...]", "PagePart", part)
    return _FIELDS[part]


@dataclass(slots=True)
class GatewayStatus:
    """The numbers of pending pages, open breakers and cached answers. It is never checked."""

    pages: int = 0
    resting: int = 0
    kept: int = 0


PageMessage: TypeAlias = Fetch | Fetched | FetchFailed
GatewayContext: TypeAlias = Context[Page, NoReturn]

tags(PageMessage, "fetch", "piece", "failure")
tags(PageRequest, 0x1F)
tags(Section, 0)
tags(Page, 0x2D)


class GatewayNode(Node[PageMessage, PageRequest, Page, NoReturn]):
    """A node that builds pages from the answers of the provided instances."""

    _contract = derive(PageRequest, Page, status=GatewayStatus, message=PageMessage)

    @abstractmethod
    def status(self) -> GatewayStatus:
        """What diagrams show after every handler."""


# The rest is for tests, which control and observe the provided instances.


class InstanceOutcome(Enum):
    """How a provided instance responds to `Fetch`."""

    ANSWER = 0
    FAILURE = 1
    SILENCE = 2
    CORRUPTION = 3


@dataclass(frozen=True, slots=True)
class InstanceBehavior:
    """A request that sets how an instance responds from now on."""

    outcome: InstanceOutcome = InstanceOutcome.ANSWER
    delay_ms: tuple[int, int] = (10, 40)
    """The minimum and maximum time that a response takes."""
    slow_per_thousand: int = 0
    """How many of 1,000 responses take `slow_ms` instead."""
    slow_ms: int = 0


@dataclass(frozen=True, slots=True)
class ServedPiece:
    """An instance's output: it has sent this intact answer."""

    part: PagePart
    user: str
    text: str


tags(InstanceBehavior, 0x2E)
tags(ServedPiece, 0x2F)

PROVIDED["gateway"] = (Provided(InstanceBehavior, BehaviorSet, ServedPiece),) * 6
