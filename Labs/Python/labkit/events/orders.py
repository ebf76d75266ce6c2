"""Stage 3B: an order service that loses no event."""

from __future__ import annotations

import re
from abc import ABC, abstractmethod
from dataclasses import dataclass
from typing import NoReturn, TypeAlias

from labkit._context import Context
from labkit._contract import derive
from labkit._node import Node
from labkit._schema import tags
from labkit.events._payloads import check_record
from labkit.events.log import LogRecord
from labkit.events.messages import ServiceMessage

__all__ = [
    "MAX_PUBLISH_MS",
    "MAX_RECOVERY_MS",
    "MAX_REPLY_MS",
    "ORDERS_TOPIC",
    "RETURNS_TOPIC",
    "Cancel",
    "Cancelled",
    "Conflict",
    "ListOrders",
    "NoSuchOrder",
    "Order",
    "OrderCancelled",
    "OrderContext",
    "OrderEvent",
    "OrderNode",
    "OrderPlaced",
    "OrderReply",
    "OrderRequest",
    "OrderReturned",
    "OrderStatus",
    "Orders",
    "Place",
    "Placed",
    "PlacedOrder",
]

ORDERS_TOPIC = "orders"
"""The topic of `OrderPlaced` and `OrderCancelled`."""
RETURNS_TOPIC = "returns"
"""The topic of `OrderReturned` (3C)."""
MAX_REPLY_MS = 1500
"""While the catalogue is reachable, a request must be answered within this time."""
MAX_PUBLISH_MS = 2000
"""Without faults, an event must be in the log within this time of its change."""
MAX_RECOVERY_MS = 15_000
"""Every event must be in the log within this time of the last fault."""

# What follows "placed o7: ", such as "2 book for ana, 1800 cents".
_DETAILS = re.compile(r" *([+-]?[0-9]{1,19}) +([^ ]+) +for +([^ ]*), +([+-]?[0-9]{1,19}) +cents *")


@dataclass(frozen=True, slots=True)
class Order:
    """What a user wants to buy. The quantity is at least 1."""

    item: str
    quantity: int


@dataclass(frozen=True, slots=True)
class PlacedOrder:
    """An order with its unique id, the user's idempotency key, and its total price.

    It is immutable: cancel it with `dataclasses.replace(placed, is_cancelled=True)`.
    """

    id: str
    user: str
    key: str
    order: Order
    cents: int
    is_cancelled: bool = False


# Events


class OrderEvent(ABC):
    """An `OrderPlaced`, an `OrderCancelled` or an `OrderReturned`."""

    __slots__ = ()

    @property
    @abstractmethod
    def key(self) -> str:
        """The key of the event's record, which is the order id."""

    @property
    @abstractmethod
    def value(self) -> str:
        """The value of the event's record."""

    @staticmethod
    def from_record(record: LogRecord) -> OrderEvent | None:
        """Parses a record, or returns None if it is malformed.

        Idempotency keys are not published, so a parsed order has an empty `key`.
        """
        check_record("OrderEvent.from_record", record)
        order_id, value = record.key, record.value
        if value == f"cancelled {order_id}":
            return OrderCancelled(order_id)
        if value == f"returned {order_id}":
            return OrderReturned(order_id)
        prefix = f"placed {order_id}: "
        details = _DETAILS.fullmatch(value, len(prefix)) if value.startswith(prefix) else None
        if details is None:
            return None
        quantity, item, user, cents = int(details[1]), details[2], details[3], int(details[4])
        if not all(-(2**63) <= number < 2**63 for number in (quantity, cents)):
            return None
        return OrderPlaced(PlacedOrder(order_id, user, "", Order(item, quantity), cents))


@dataclass(frozen=True, slots=True)
class OrderPlaced(OrderEvent):
    """A user has placed an order."""

    placed: PlacedOrder

    @property
    def key(self) -> str:
        return self.placed.id

    @property
    def value(self) -> str:
        placed, order = self.placed, self.placed.order
        details = f"{order.quantity} {order.item} for {placed.user}, {placed.cents} cents"
        return f"placed {placed.id}: {details}"


@dataclass(frozen=True, slots=True)
class OrderCancelled(OrderEvent):
    """A user has cancelled an order."""

    id: str

    @property
    def key(self) -> str:
        return self.id

    @property
    def value(self) -> str:
        return f"cancelled {self.id}"


@dataclass(frozen=True, slots=True)
class OrderReturned(OrderEvent):
    """The ordered items have come back. The suite publishes this event in 3C."""

    id: str

    @property
    def key(self) -> str:
        return self.id

    @property
    def value(self) -> str:
        return f"returned {self.id}"


# Requests


@dataclass(frozen=True, slots=True)
class Place:
    """Places an order. A retry has the same user and idempotency key."""

    user: str
    key: str
    order: Order


@dataclass(frozen=True, slots=True)
class Cancel:
    """Cancels an order permanently."""

    id: str


@dataclass(frozen=True, slots=True)
class ListOrders:
    """Lists all orders that are on disk."""


# Replies


@dataclass(frozen=True, slots=True)
class Placed:
    """The reply to `Place`: the order is on disk."""

    id: str
    cents: int


@dataclass(frozen=True, slots=True)
class Conflict:
    """The reply to `Place`: the user's key belongs to a different order. Nothing was placed."""


@dataclass(frozen=True, slots=True)
class Cancelled:
    """The reply to `Cancel`: the cancellation is on disk, now or from earlier."""


@dataclass(frozen=True, slots=True)
class NoSuchOrder:
    """The reply to `Cancel` for an order that was never placed."""


@dataclass(frozen=True, slots=True)
class Orders:
    """The reply to `ListOrders`, including the cancelled orders."""

    orders: list[PlacedOrder]


@dataclass(slots=True)
class OrderStatus:
    """The service's orders, unpublished events and open requests, for diagrams."""

    orders: int = 0
    unpublished: int = 0
    open: int = 0


OrderRequest: TypeAlias = Place | Cancel | ListOrders
OrderReply: TypeAlias = Placed | Conflict | Cancelled | NoSuchOrder | Orders
OrderContext: TypeAlias = Context[OrderReply, NoReturn]
tags(OrderRequest, 0x70)
tags(OrderReply, 0x78)


class OrderNode(Node[ServiceMessage, OrderRequest, OrderReply, NoReturn]):
    """The order service. It runs beside `LOG` and `CATALOGUE`."""

    _contract = derive(OrderRequest, OrderReply, status=OrderStatus, message=ServiceMessage)

    @abstractmethod
    def status(self) -> OrderStatus:
        """Shown in diagrams; not checked. It is called after every handler."""
