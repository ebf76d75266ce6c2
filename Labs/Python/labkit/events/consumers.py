"""Stage 3C: two services that consume events, and apply each one exactly once."""

from __future__ import annotations

from abc import abstractmethod
from dataclasses import dataclass
from typing import NoReturn, TypeAlias

from labkit._context import Context
from labkit._contract import derive
from labkit._node import Node
from labkit._schema import tags
from labkit.events._payloads import Transfer
from labkit.events.log import ConsumerGroup
from labkit.events.messages import ServiceMessage
from labkit.events.orders import ORDERS_TOPIC, RETURNS_TOPIC

__all__ = [
    "INVENTORY_GROUPS",
    "MAX_PROCESSING_MS",
    "MAX_RECOVERY_MS",
    "MAX_REPLY_MS",
    "PAYMENTS_GROUPS",
    "ConsumerContext",
    "ConsumerNode",
    "ConsumerStatus",
    "TotalsReply",
    "TotalsRequest",
    "Transfer",
]

INVENTORY_GROUPS = (
    ConsumerGroup("inventory", ORDERS_TOPIC),
    ConsumerGroup("inventory", RETURNS_TOPIC),
)
"""The groups that the inventory service joins."""
PAYMENTS_GROUPS = (
    ConsumerGroup("payments", ORDERS_TOPIC),
    ConsumerGroup("payments", RETURNS_TOPIC),
)
"""The groups that the payment service joins."""
MAX_REPLY_MS = 500
"""A request for the totals must be answered within this time."""
MAX_PROCESSING_MS = 2000
"""Without faults, an event must be applied and committed within this time."""
MAX_RECOVERY_MS = 15_000
"""Every event must be applied and committed within this time of the last fault."""


@dataclass(frozen=True, slots=True)
class TotalsRequest:
    """Requests the service's totals, from persisted state."""


@dataclass(frozen=True, slots=True)
class TotalsReply:
    """Inventory: the reserved quantity per item. Payments: cents per user, charges minus refunds.

    A total of 0 may be omitted.
    """

    totals: dict[str, int]


@dataclass(slots=True)
class ConsumerStatus:
    """The service's known orders, unacknowledged effects and assigned partitions, for diagrams."""

    orders: int = 0
    waiting: int = 0
    partitions: int = 0


ConsumerContext: TypeAlias = Context[TotalsReply, NoReturn]
tags(TotalsRequest, 0x80)
tags(TotalsReply, 0x88)


class ConsumerNode(Node[ServiceMessage, TotalsRequest, TotalsReply, NoReturn]):
    """Inventory, which runs beside `LOG`, or payments, which runs beside `LOG` and `PROVIDER`."""

    _contract = derive(TotalsRequest, TotalsReply, status=ConsumerStatus, message=ServiceMessage)

    @abstractmethod
    def status(self) -> ConsumerStatus:
        """Shown in diagrams; not checked. It is called after every handler."""
