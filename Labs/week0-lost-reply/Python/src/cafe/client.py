"""The cafe's client."""

from dataclasses import dataclass

from labkit import Disk, NodeId, Token
from labkit.cafe import (
    CafeContext,
    CafeNode,
    CafeReply,
    CafeRequest,
    CafeStatus,
    Confirmed,
    Echo,
    Echoed,
    Order,
)

from cafe.messages import EchoRequest, EchoResponse, Message, OrderRequest, OrderResponse


@dataclass(slots=True)
class Pending:
    """A request that the server has not answered yet."""

    message: Message
    token: Token


class Client(CafeNode[Message]):
    """Passes a customer's requests to the server, and the server's responses back."""

    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.server = members[0]
        self.last_id = 0
        self.pending: dict[int, Pending] = {}

    def status(self) -> CafeStatus:
        """Shown in diagrams."""
        return CafeStatus(pending=len(self.pending))

    def start(self, disk: Disk, context: CafeContext) -> None:
        """The client never crashes this week, so it has nothing to load."""

    def handle(self, request: CafeRequest, token: Token, context: CafeContext) -> None:
        """The customer asks for something. `token` is what you reply to later."""
        self.last_id += 1
        message: Message
        match request:
            case Echo(text):
                message = EchoRequest(self.last_id, text)
            case Order(item):
                message = OrderRequest(self.last_id, item)
            case _:
                return
        self.pending[self.last_id] = Pending(message, token)
        context.send(message, to=self.server)

    def receive(self, message: Message, sender: NodeId, context: CafeContext) -> None:
        """A message from the server has arrived."""
        match message:
            case EchoResponse():
                self.finish(message.id, Echoed(message.text), context)
            case OrderResponse():
                self.finish(message.id, Confirmed(message.number), context)

    def timer_fired(self, timer: str, context: CafeContext) -> None:
        """A timer that you set has fired."""
        raise NotImplementedError

    def finish(self, request_id: int, reply: CafeReply, context: CafeContext) -> None:
        """Replies to the customer. A second response with the same id is ignored."""
        request = self.pending.pop(request_id, None)
        if request is not None:
            context.reply(reply, to=request.token)
