"""The order service's persistent state."""

from dataclasses import dataclass, field, replace

from labkit.events.orders import OrderCancelled, OrderEvent, OrderPlaced, Place, PlacedOrder


@dataclass(frozen=True, slots=True)
class OutboxEntry:
    """An event that the log has not acknowledged."""

    number: int
    """Its call id. It is never reused, so a late acknowledgement matches no other event."""
    key: str
    value: str


@dataclass
class OrderLedger:
    """One value on disk, so that a crash cannot separate a change from its event."""

    orders: list[PlacedOrder] = field(default_factory=list)
    outbox: list[OutboxEntry] = field(default_factory=list)
    event_count: int = 0

    @property
    def first_event(self) -> OutboxEntry | None:
        return self.outbox[0] if self.outbox else None

    def with_id(self, order_id: str) -> PlacedOrder | None:
        return next((placed for placed in self.orders if placed.id == order_id), None)

    def with_key(self, user: str, key: str) -> PlacedOrder | None:
        matches = (placed for placed in self.orders if placed.key == key and placed.user == user)
        return next(matches, None)

    def place(self, request: Place, cents: int) -> PlacedOrder:
        order_id = f"o{len(self.orders) + 1}"
        placed = PlacedOrder(order_id, request.user, request.key, request.order, cents)
        self.orders.append(placed)
        self.add_event(OrderPlaced(placed))
        return placed

    def cancel(self, placed: PlacedOrder) -> None:
        self.orders[self.orders.index(placed)] = replace(placed, is_cancelled=True)
        self.add_event(OrderCancelled(placed.id))

    def add_event(self, event: OrderEvent) -> None:
        self.event_count += 1
        self.outbox.append(OutboxEntry(self.event_count, event.key, event.value))
