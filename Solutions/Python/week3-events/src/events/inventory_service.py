"""Reserves ordered items, once per order (stage 3C)."""

from collections import Counter
from dataclasses import dataclass, field

from labkit import Disk, NodeId, Token
from labkit.events.consumers import (
    INVENTORY_GROUPS,
    ConsumerContext,
    ConsumerNode,
    ConsumerStatus,
    TotalsReply,
    TotalsRequest,
)
from labkit.events.messages import Answer, ServiceMessage
from labkit.events.orders import Order, OrderCancelled, OrderEvent, OrderPlaced, OrderReturned

from events.consumer import TICK_TIMER, Batch, EventConsumer

TICK_MS = 100


@dataclass
class Reservation:
    order: Order | None = None
    """None if the order was closed before it was seen to be placed."""
    is_closed: bool = False


@dataclass
class Stock:
    """The reservations by order id. Applying an event again changes nothing."""

    reservations: dict[str, Reservation] = field(default_factory=dict)

    def apply(self, event: OrderEvent) -> None:
        reservation = self.reservations.setdefault(event.key, Reservation())
        match event:
            case OrderPlaced(placed):
                reservation.order = placed.order
            case OrderCancelled() | OrderReturned():
                reservation.is_closed = True

    def totals(self) -> dict[str, int]:
        totals: Counter[str] = Counter()
        for reservation in self.reservations.values():
            if reservation.order and not reservation.is_closed:
                totals[reservation.order.item] += reservation.order.quantity
        return dict(totals)


class InventoryService(ConsumerNode):
    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.stock = Stock()
        self.consumer = EventConsumer(INVENTORY_GROUPS, member=node_id)

    def status(self) -> ConsumerStatus:
        return ConsumerStatus(len(self.stock.reservations), 0, self.consumer.partition_count)

    def start(self, disk: Disk, context: ConsumerContext) -> None:
        self.stock = disk.get("stock", self.stock)
        self.consumer.start(context)
        context.set_timer(TICK_TIMER, TICK_MS)

    def timer_fired(self, timer: str, context: ConsumerContext) -> None:
        self.consumer.tick(context)
        context.set_timer(TICK_TIMER, TICK_MS)

    def receive(self, message: ServiceMessage, sender: NodeId, context: ConsumerContext) -> None:
        if isinstance(message, Answer):
            batch = self.consumer.receive(message.reply, message.call, context)
            if batch is not None:
                self.process(batch, context)

    def process(self, batch: Batch, context: ConsumerContext) -> None:
        for record in batch.records:
            if event := OrderEvent.from_record(record):
                self.stock.apply(event)
        context.persist("stock", self.stock)
        self.consumer.finish(batch, context)

    def handle(self, request: TotalsRequest, token: Token, context: ConsumerContext) -> None:
        context.reply(TotalsReply(self.stock.totals()), to=token)
