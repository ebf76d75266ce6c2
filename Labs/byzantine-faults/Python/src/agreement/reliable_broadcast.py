"""Bracha's reliable broadcast (stage BB)."""

from labkit import NodeId, Token
from labkit.broadcast import (
    BroadcastContext,
    BroadcastMessage,
    BroadcastNode,
    BroadcastValue,
    Initial,
)


class ReliableBroadcast(BroadcastNode):
    """All correct nodes deliver the same value, or none does."""

    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        """`members` includes `node_id`."""
        self.members = members

    def handle(self, request: BroadcastValue, token: Token, context: BroadcastContext) -> None:
        """Starts a broadcast at its origin."""
        context.send(Initial(request.id, request.value), to=self.members)

    def receive(self, message: BroadcastMessage, sender: NodeId, context: BroadcastContext) -> None:
        """Handles `Initial`, `Echo` and `Ready`, all from `labkit.broadcast`.

        Deliver a value with `context.output`.
        """
        raise NotImplementedError
