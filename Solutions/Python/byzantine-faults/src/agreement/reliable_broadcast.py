"""Bracha's reliable broadcast (stage BB)."""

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
    Ready,
)


class ReliableBroadcast(BroadcastNode):
    """All correct nodes deliver the same value, or none does."""

    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        """`members` includes `node_id`."""
        self.members = members
        self.max_faulty = (len(members) - 1) // 3
        # The nodes that have sent an echo, or a ready, for each value.
        self.echoes: dict[BroadcastValue, set[NodeId]] = defaultdict(set)
        self.readies: dict[BroadcastValue, set[NodeId]] = defaultdict(set)
        self.echoed: set[BroadcastId] = set()
        self.ready_sent: set[BroadcastId] = set()
        self.delivered: set[BroadcastId] = set()

    def handle(self, request: BroadcastValue, token: Token, context: BroadcastContext) -> None:
        """Starts a broadcast at its origin."""
        context.send(Initial(request.id, request.value), to=self.members)

    def receive(self, message: BroadcastMessage, sender: NodeId, context: BroadcastContext) -> None:
        candidate = BroadcastValue(message.id, message.value)
        match message:
            case Initial():
                self.on_initial(candidate, sender, context)
            case Echo():
                self.on_echo(candidate, sender, context)
            case Ready():
                self.on_ready(candidate, sender, context)

    def on_initial(
        self, candidate: BroadcastValue, sender: NodeId, context: BroadcastContext
    ) -> None:
        if sender == candidate.id.origin and candidate.id not in self.echoed:
            self.echoed.add(candidate.id)
            context.send(Echo(candidate.id, candidate.value), to=self.members)

    def on_echo(self, candidate: BroadcastValue, sender: NodeId, context: BroadcastContext) -> None:
        self.echoes[candidate].add(sender)
        if len(self.echoes[candidate]) > (len(self.members) + self.max_faulty) // 2:
            self.send_ready(candidate, context)

    def on_ready(
        self, candidate: BroadcastValue, sender: NodeId, context: BroadcastContext
    ) -> None:
        self.readies[candidate].add(sender)
        count = len(self.readies[candidate])
        # One of f + 1 senders is correct, so the value has had a quorum of echoes somewhere.
        if count > self.max_faulty:
            self.send_ready(candidate, context)
        if count > 2 * self.max_faulty and candidate.id not in self.delivered:
            self.delivered.add(candidate.id)
            context.output(candidate)

    def send_ready(self, candidate: BroadcastValue, context: BroadcastContext) -> None:
        """Sends at most one ready per broadcast."""
        if candidate.id not in self.ready_sent:
            self.ready_sent.add(candidate.id)
            context.send(Ready(candidate.id, candidate.value), to=self.members)
