"""A client of PBFT (stage BC)."""

from collections import defaultdict

from labkit import NodeId, Token
from labkit.pbft import (
    PBFTContext,
    PBFTMessage,
    PBFTNode,
    PBFTNumber,
    PBFTStatus,
    Reply,
    Request,
    RequestMessage,
    sign,
)


class PBFTClient(PBFTNode):
    """It has one request at a time."""

    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        """`members` lists the replicas."""
        self.id = node_id
        self.replicas = members
        self.max_faulty = (len(members) - 1) // 3
        self.timestamp = 0
        self.pending: Token | None = None
        # The replicas that have sent each total for the pending request.
        self.results: dict[int, set[NodeId]] = defaultdict(set)

    def status(self) -> PBFTStatus:
        """Shown in diagrams; never checked."""
        return PBFTStatus()

    def handle(self, request: PBFTNumber, token: Token, context: PBFTContext) -> None:
        """The user wants to add `request.value`. Reply with the new total once you can trust it."""
        self.timestamp += 1
        self.pending = token
        self.results.clear()
        signed = sign(Request(self.id, self.timestamp, request.value), context)
        context.send(RequestMessage(signed), to=self.replicas)

    def receive(self, message: PBFTMessage, sender: NodeId, context: PBFTContext) -> None:
        """Handles `Reply`. A faulty replica may also send any other message."""
        if not isinstance(message, Reply) or message.timestamp != self.timestamp:
            return
        self.results[message.total].add(sender)
        # One of f + 1 replicas is correct.
        if self.pending is not None and len(self.results[message.total]) > self.max_faulty:
            context.reply(PBFTNumber(message.total), to=self.pending)
            self.pending = None

    def timer_fired(self, timer: str, context: PBFTContext) -> None:
        """The network loses nothing, so a client that asks every replica needs no timer."""
