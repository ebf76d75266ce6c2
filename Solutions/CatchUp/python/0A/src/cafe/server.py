"""The cafe's server."""

from labkit import Disk, NodeId, Token
from labkit.cafe import CafeContext, CafeNode, CafeRequest, CafeStatus, Orders

from cafe.messages import EchoRequest, EchoResponse, Message, OrderRequest, OrderResponse


class Server(CafeNode[Message]):
    """Echoes texts, and keeps the list of orders."""

    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        """Creates the server. After a crash it is created again, with an empty memory."""
        # The items that were ordered, oldest first.
        self.orders: list[str] = []

    def status(self) -> CafeStatus:
        """The checker reads `orders` here after every handler."""
        return CafeStatus(orders=len(self.orders))

    def start(self, disk: Disk, context: CafeContext) -> None:
        """Called at the first start and after every crash. `disk` has what you persisted."""
        self.orders = disk.get("orders", [])

    def receive(self, message: Message, sender: NodeId, context: CafeContext) -> None:
        """A message from the client has arrived."""
        match message:
            case EchoRequest():
                self.echo(message, sender, context)
            case OrderRequest():
                self.order(message, sender, context)

    def echo(self, request: EchoRequest, client: NodeId, context: CafeContext) -> None:
        """Sends the text back in an `EchoResponse`."""
        context.send(EchoResponse(request.id, request.text), to=client)

    def order(self, request: OrderRequest, client: NodeId, context: CafeContext) -> None:
        """Adds the item to the list, and confirms the order."""
        self.orders.append(request.item)
        context.persist("orders", self.orders)
        context.send(OrderResponse(request.id, len(self.orders)), to=client)

    def handle(self, request: CafeRequest, token: Token, context: CafeContext) -> None:
        """The suite asks for the list at the end of a run."""
        context.reply(Orders(self.orders), to=token)

    def timer_fired(self, timer: str, context: CafeContext) -> None:
        """The server sets no timers."""
