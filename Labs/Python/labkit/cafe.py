"""Week 0: what the client and the server are asked, and what they reply."""

from abc import abstractmethod
from dataclasses import dataclass
from typing import Any, NoReturn, TypeAlias

from labkit import _errors, _wire
from labkit._buffers import pack_claims
from labkit._context import Context
from labkit._contract import FIELD_ERRORS, Contract
from labkit._node import Message, Node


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

    items: list[str]


@dataclass(slots=True)
class CafeStatus:
    """How many orders the server has processed, or how many requests the client waits for."""

    orders: int = 0
    pending: int = 0


CafeRequest: TypeAlias = Echo | Order | ListOrders
CafeReply: TypeAlias = Echoed | Confirmed | Orders
CafeContext: TypeAlias = Context[CafeReply, NoReturn]


def _write_texts(texts: list[str]) -> bytes:
    return _wire.raw(b"".join(b"\1" + _wire.text(text) for text in texts) + b"\0")


def _read_request(body: bytes) -> CafeRequest:
    match list(iter(_wire.Reader(_wire.Reader(body).raw()).optional_text, None)):
        case ["echo", text]:
            return Echo(text)
        case ["order", item]:
            return Order(item)
    return ListOrders()


def _write_request(request: object) -> bytes:
    match request:
        case Echo(text):
            return _write_texts(["echo", text])
        case Order(item):
            return _write_texts(["order", item])
        case ListOrders():
            return _write_texts([])
    raise _errors.wrong_argument("request", "Echo | Order | ListOrders", request)


def _write_reply(reply: object) -> bytes:
    match reply:
        case Echoed(text):
            return b"\0" + _wire.text(text)
        case Confirmed(number):
            return b"\1" + _wire.integer(number)
        case Orders(items):
            return b"\2" + _write_texts(items)
    raise _errors.wrong_argument("reply", "Echoed | Confirmed | Orders", reply)


def _write_output(output: object) -> bytes:
    raise _errors.wrong_argument("output", "NoReturn", output)


def _claims(node: "CafeNode[Any]") -> bytes:
    status = node.status()
    if not isinstance(status, CafeStatus):
        raise _errors.wrong_result("status()", "CafeStatus", status)
    try:
        return pack_claims(0, status.orders, status.pending, *[0] * 11)
    except FIELD_ERRORS:
        raise _errors.wrong_field(status) from None


class CafeNode(Node[Message, CafeRequest, CafeReply, NoReturn]):
    """The client or the server. For both, `members` is the server alone."""

    _contract = Contract(_read_request, _write_request, _write_reply, _write_output, _claims)

    @abstractmethod
    def status(self) -> CafeStatus:
        """What the checker reads after every handler."""
