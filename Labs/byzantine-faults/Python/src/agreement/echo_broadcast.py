"""Echo broadcast (stage BA)."""

from collections import Counter

from labkit import NodeId, Token
from labkit.broadcast import (
    BroadcastContext,
    BroadcastId,
    BroadcastMessage,
    BroadcastNode,
    BroadcastValue,
    Echo,
    Initial,
)


class EchoBroadcast(BroadcastNode):
    """A broadcast that tolerates crashes, but not lies. In BA you find out why, and fix it."""

    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        """`members` includes `node_id`."""
        self.members = members
        # Any two majorities have a node in common.
        self.quorum = len(members) // 2 + 1
        # How many echoes each value has received.
        self.echoes: Counter[BroadcastValue] = Counter()
        self.echoed: set[BroadcastId] = set()
        self.delivered: set[BroadcastId] = set()

    def handle(self, request: BroadcastValue, token: Token, context: BroadcastContext) -> None:
        """Starts a broadcast at its origin."""
        context.send(Initial(request.id, request.value), to=self.members)

    def receive(self, message: BroadcastMessage, sender: NodeId, context: BroadcastContext) -> None:
        """Echoes the first value of a broadcast, and delivers a value that a quorum has echoed."""
        match message:
            case Initial():
                if message.id not in self.echoed:
                    self.echoed.add(message.id)
                    context.send(Echo(message.id, message.value), to=self.members)
            case Echo():
                candidate = BroadcastValue(message.id, message.value)
                self.echoes[candidate] += 1
                if self.echoes[candidate] >= self.quorum and message.id not in self.delivered:
                    self.delivered.add(message.id)
                    context.output(candidate)
