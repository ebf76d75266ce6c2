"""An order service with an outbox (stage 3B; Richardson, "Microservices Patterns", 3.3.7)."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass

from labkit import Disk, NodeId, Token
from labkit.events.log import Append, Appended
from labkit.events.messages import CATALOGUE, LOG, Answer, Ask, AskPrice, Price, ServiceMessage
from labkit.events.orders import (
    ORDERS_TOPIC,
    Cancel,
    Cancelled,
    Conflict,
    ListOrders,
    NoSuchOrder,
    OrderContext,
    OrderNode,
    OrderRequest,
    Orders,
    OrderStatus,
    Place,
    Placed,
)

from events.order_ledger import OrderLedger

RELAY_TIMER = "relay"
PRICE_TIMER = "retry"
RETRY_MS = 150


@dataclass
class PendingOrder:
    """An order that waits for its price, with the tokens of the request and its retries."""

    request: Place
    tokens: list[Token]


class OrderService(OrderNode):
    """Persists each change together with its event. A relay then publishes the events in order."""

    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.ledger = OrderLedger()

        # Volatile state
        self.pending: dict[int, PendingOrder] = {}
        self.last_call = 0

    def status(self) -> OrderStatus:
        return OrderStatus(len(self.ledger.orders), len(self.ledger.outbox), len(self.pending))

    # Events

    def start(self, disk: Disk, context: OrderContext) -> None:
        self.ledger = disk.get("ledger", self.ledger)
        # A price that was requested before the restart must not match a new call.
        self.last_call = context.randint(1, 2**40)
        self.relay(context)

    def handle(self, request: OrderRequest, token: Token, context: OrderContext) -> None:
        match request:
            case Place():
                self.place(request, token, context)
            case Cancel(order_id):
                self.cancel(order_id, token, context)
            case ListOrders():
                context.reply(Orders(self.ledger.orders), to=token)

    def receive(self, message: ServiceMessage, sender: NodeId, context: OrderContext) -> None:
        match message:
            case Price(cents, call):
                self.on_price(cents, call, context)
            case Answer(Appended(), call):
                first = self.ledger.first_event
                if first and first.number == call:
                    with self.transaction(context) as ledger:
                        del ledger.outbox[0]

    def timer_fired(self, timer: str, context: OrderContext) -> None:
        if timer == RELAY_TIMER:
            self.relay(context)
        elif self.pending:
            for call, pending in self.pending.items():
                context.send(AskPrice(pending.request.order.item, call), to=CATALOGUE)
            context.set_timer(PRICE_TIMER, RETRY_MS)

    # Orders

    def place(self, request: Place, token: Token, context: OrderContext) -> None:
        if placed := self.ledger.with_key(request.user, request.key):
            is_retry = placed.order == request.order
            context.reply(Placed(placed.id, placed.cents) if is_retry else Conflict(), to=token)
        elif pending := self.pending_with_key(request.user, request.key):
            if pending.request.order == request.order:
                pending.tokens.append(token)
            else:
                context.reply(Conflict(), to=token)
        else:
            if not self.pending:
                context.set_timer(PRICE_TIMER, RETRY_MS)
            self.last_call += 1
            self.pending[self.last_call] = PendingOrder(request, [token])
            context.send(AskPrice(request.order.item, self.last_call), to=CATALOGUE)

    def pending_with_key(self, user: str, key: str) -> PendingOrder | None:
        for pending in self.pending.values():
            if (pending.request.user, pending.request.key) == (user, key):
                return pending
        return None

    def on_price(self, cents: int, call: int, context: OrderContext) -> None:
        pending = self.pending.pop(call, None)
        if pending is None:
            return
        with self.transaction(context) as ledger:
            placed = ledger.place(pending.request, pending.request.order.quantity * cents)
        for token in pending.tokens:
            context.reply(Placed(placed.id, placed.cents), to=token)

    def cancel(self, order_id: str, token: Token, context: OrderContext) -> None:
        placed = self.ledger.with_id(order_id)
        if placed and not placed.is_cancelled:
            with self.transaction(context) as ledger:
                ledger.cancel(placed)
        context.reply(Cancelled() if placed else NoSuchOrder(), to=token)

    # The outbox

    @contextmanager
    def transaction(self, context: OrderContext) -> Iterator[OrderLedger]:
        """Persists the ledger after a change, and then sends the first event if that is new."""
        first = self.ledger.first_event
        yield self.ledger
        context.persist("ledger", self.ledger)
        if self.ledger.first_event != first:
            self.relay(context)

    def relay(self, context: OrderContext) -> None:
        """Sends only the first event, so that no event can overtake another."""
        if event := self.ledger.first_event:
            context.send(Ask(Append(ORDERS_TOPIC, event.key, event.value), event.number), to=LOG)
            context.set_timer(RELAY_TIMER, RETRY_MS)
