"""Week 0: what the client and the server are asked, and what they reply."""

from __future__ import annotations

from abc import abstractmethod
from dataclasses import dataclass
from typing import Annotated, NoReturn, TypeAlias

from labkit._context import Context
from labkit._contract import derive
from labkit._node import Message, Node
from labkit._schema import FRAMED, TERMINATED, tags

_Texts: TypeAlias = Annotated[list[str], TERMINATED, FRAMED]


@dataclass(frozen=True, slots=True)
class Echo:
    """To the client: get this text echoed by the server."""

    text: str


@dataclass(frozen=True, slots=True)
class Order:
    """To the client: order this item from the server."""

    item: str


@dataclass(frozen=True, slots=True)
class ListOrders:
    """To the server: list the orders that you have processed."""


@dataclass(frozen=True, slots=True)
class Echoed:
    """The text that came back from the server."""

    text: str


@dataclass(frozen=True, slots=True)
class Confirmed:
    """The order's position in the server's list, counted from 1."""

    number: int


@dataclass(frozen=True, slots=True)
class Orders:
    """The items of all processed orders, oldest first."""

    items: _Texts


@dataclass(slots=True)
class CafeStatus:
    """How many orders the server has processed, or how many requests the client waits for."""

    orders: int = 0
    pending: int = 0


CafeRequest: TypeAlias = Echo | Order | ListOrders
CafeReply: TypeAlias = Echoed | Confirmed | Orders
CafeContext: TypeAlias = Context[CafeReply, NoReturn]

tags(CafeRequest, 0)
tags(CafeReply, 0)


class CafeNode(Node[Message, CafeRequest, CafeReply, NoReturn]):
    """The client or the server. For both, `members` is the server alone."""

    _contract = derive(CafeRequest, CafeReply, status=CafeStatus)

    @abstractmethod
    def status(self) -> CafeStatus:
        """What the checker reads after every handler."""
