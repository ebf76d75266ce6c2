"""An order service with one row per order. The row holds the order's own outbox."""

import hashlib
import json
import logging
from collections import deque
from dataclasses import dataclass, field, replace

from labkit import Token
from labkit.events.log import Append, Appended
from labkit.events.messages import CATALOGUE, LOG, Answer, Ask, AskPrice, Price
from labkit.events.orders import (
    ORDERS_TOPIC,
    Cancel,
    Cancelled,
    Conflict,
    ListOrders,
    NoSuchOrder,
    OrderCancelled,
    OrderEvent,
    OrderNode,
    OrderPlaced,
    Orders,
    OrderStatus,
    Place,
    Placed,
    PlacedOrder,
)

logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s %(message)s")
log = logging.getLogger(__name__)
RETRY_MS = 400


@dataclass
class Row:
    placed: PlacedOrder
    outbox: deque[OrderEvent]


@dataclass
class Quote:
    request: Place
    tokens: list[Token] = field(default_factory=list)


def id_of(request: Place) -> str:
    return hashlib.sha256(json.dumps([request.user, request.key]).encode()).hexdigest()[:12]


class OrderService(OrderNode):
    def __init__(self, node_id, members):
        self.rows: dict[str, Row] = {}
        self.quotes: dict[str, Quote] = {}
        self.calls = {}

    def status(self):
        return OrderStatus(orders=len(self.rows), open=len(self.quotes))

    def start(self, disk, ctx):
        self.rows = dict(disk)
        for order_id in self.rows:
            self.relay(order_id, ctx)

    def handle(self, request, token, ctx):
        match request:
            case Place():
                self.place(request, token, ctx)
            case Cancel(order_id):
                self.cancel(order_id, token, ctx)
            case ListOrders():
                ctx.reply(Orders([row.placed for row in self.rows.values()]), to=token)

    def place(self, request, token, ctx):
        order_id = id_of(request)
        if row := self.rows.get(order_id):
            same = row.placed.order == request.order
            ctx.reply(Placed(order_id, row.placed.cents) if same else Conflict(), to=token)
        elif (quote := self.quotes.get(order_id)) is None:
            self.quotes[order_id] = Quote(request, [token])
            self.rpc(CATALOGUE, lambda call: AskPrice(request.order.item, call), order_id, ctx)
        elif quote.request == request:
            quote.tokens.append(token)
        else:
            ctx.reply(Conflict(), to=token)

    def cancel(self, order_id, token, ctx):
        try:
            row = self.rows[order_id]
        except KeyError:
            log.warning("cannot cancel %s", order_id)
            return ctx.reply(NoSuchOrder(), to=token)
        if not row.placed.is_cancelled:
            row.placed = replace(row.placed, is_cancelled=True)
            row.outbox.append(OrderCancelled(order_id))
            ctx.persist(order_id, row)
            if len(row.outbox) == 1:
                self.relay(order_id, ctx)
        ctx.reply(Cancelled(), to=token)

    def relay(self, order_id, ctx):
        if outbox := self.rows[order_id].outbox:
            append = Append(ORDERS_TOPIC, outbox[0].key, outbox[0].value)
            self.rpc(LOG, lambda call: Ask(append, call), order_id, ctx)

    def rpc(self, node, build, order_id, ctx):
        call = ctx.randint(1, 2**62)
        self.calls[call] = node, build(call), order_id
        self.timer_fired(str(call), ctx)

    def timer_fired(self, timer, ctx):
        node, message, _ = self.calls[int(timer)]
        ctx.send(message, to=node)
        ctx.set_timer(timer, RETRY_MS)

    def receive(self, message, sender, ctx):
        if message.call not in self.calls:
            return
        *_, order_id = self.calls.pop(message.call)
        ctx.cancel_timer(str(message.call))
        match message:
            case Price(cents):
                quote = self.quotes.pop(order_id)
                user, key, order = quote.request.user, quote.request.key, quote.request.order
                placed = PlacedOrder(order_id, user, key, order, cents * order.quantity)
                self.rows[order_id] = Row(placed, deque([OrderPlaced(placed)]))
                ctx.persist(order_id, self.rows[order_id])
                log.info("placed %s for %s", order_id, user)
                for token in quote.tokens:
                    ctx.reply(Placed(order_id, placed.cents), to=token)
            case Answer(Appended()):
                self.rows[order_id].outbox.popleft()
                ctx.persist(order_id, self.rows[order_id])
        self.relay(order_id, ctx)
