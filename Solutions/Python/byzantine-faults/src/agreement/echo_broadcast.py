"""Echo broadcast (stage BA)."""

from collections import defaultdict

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
    """Correct nodes never deliver different values. If the origin is faulty, some may get none."""

    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        """`members` includes `node_id`."""
        self.members = members
        self.max_faulty = (len(members) - 1) // 3
        # Any two quorums have f + 1 nodes in common, and one of those is correct.
        self.quorum = (len(members) + self.max_faulty) // 2 + 1
        # The nodes that have echoed each value.
        self.echoes: dict[BroadcastValue, set[NodeId]] = defaultdict(set)
        self.echoed: set[BroadcastId] = set()
        self.delivered: set[BroadcastId] = set()

    def handle(self, request: BroadcastValue, token: Token, context: BroadcastContext) -> None:
        """Starts a broadcast at its origin."""
        context.send(Initial(request.id, request.value), to=self.members)

    def receive(self, message: BroadcastMessage, sender: NodeId, context: BroadcastContext) -> None:
        """Echoes the first value of a broadcast, and delivers a value that a quorum has echoed."""
        match message:
            case Initial():
                if sender == message.id.origin and message.id not in self.echoed:
                    self.echoed.add(message.id)
                    context.send(Echo(message.id, message.value), to=self.members)
            case Echo():
                candidate = BroadcastValue(message.id, message.value)
                self.echoes[candidate].add(sender)
                if len(self.echoes[candidate]) >= self.quorum and message.id not in self.delivered:
                    self.delivered.add(message.id)
                    context.output(candidate)
