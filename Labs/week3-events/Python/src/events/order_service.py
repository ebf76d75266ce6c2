"""An order service that loses no event (stage 3B)."""

# ruff: noqa: F401 (the imports include names that you will need)
from labkit import Disk, NodeId, Token
from labkit.events.log import Append, Appended, LogReply
from labkit.events.messages import CATALOGUE, LOG, Answer, Ask, AskPrice, Price, ServiceMessage
from labkit.events.orders import (
    ORDERS_TOPIC,
    Cancel,
    Cancelled,
    Conflict,
    ListOrders,
    NoSuchOrder,
    Order,
    OrderCancelled,
    OrderContext,
    OrderNode,
    OrderPlaced,
    OrderRequest,
    Orders,
    OrderStatus,
    Place,
    Placed,
    PlacedOrder,
)


class OrderService(OrderNode):
    """Gets prices from `CATALOGUE`, stores orders on its disk, and publishes changes to `LOG`.

    Both are provided nodes and reply by message.
    """

    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        """Create all of the service's state here."""

    def status(self) -> OrderStatus:
        """Shown in diagrams; not checked."""
        return OrderStatus(orders=0)

    # Events

    def start(self, disk: Disk, context: OrderContext) -> None:
        """The process has started. `disk` holds what was persisted earlier."""
        raise NotImplementedError

    def handle(self, request: OrderRequest, token: Token, context: OrderContext) -> None:
        match request:
            case Place():
                self.place(request, token, context)
            case Cancel(order_id):
                self.cancel(order_id, token, context)
            case ListOrders():
                self.list_orders(token, context)

    def receive(self, message: ServiceMessage, sender: NodeId, context: OrderContext) -> None:
        match message:
            case Price(cents, call):
                self.on_price(cents, call, context)
            case Answer(reply, call):
                self.on_answer(reply, call, context)

    def timer_fired(self, timer: str, context: OrderContext) -> None:
        """A timer has fired. Setting a running timer again resets it."""
        raise NotImplementedError

    # Client requests

    def place(self, request: Place, token: Token, context: OrderContext) -> None:
        """Places an order. A retry with the same user and key is the same order.

        Request the price from the catalogue, and reply once the order is on disk.
        """
        raise NotImplementedError

    def cancel(self, order_id: str, token: Token, context: OrderContext) -> None:
        """Cancels an order. `dataclasses.replace` makes a changed copy of a `PlacedOrder`."""
        raise NotImplementedError

    def list_orders(self, token: Token, context: OrderContext) -> None:
        """Replies with all orders that were placed."""
        raise NotImplementedError

    # Messages from other nodes

    def on_price(self, cents: int, call: int, context: OrderContext) -> None:
        """The catalogue has replied with the unit price."""
        raise NotImplementedError

    def on_answer(self, reply: LogReply, call: int, context: OrderContext) -> None:
        """The log has replied to this call."""
        raise NotImplementedError
