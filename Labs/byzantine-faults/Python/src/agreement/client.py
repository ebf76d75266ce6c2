"""A client of PBFT (stage BC)."""

from labkit import NodeId, Token
from labkit.pbft import PBFTContext, PBFTMessage, PBFTNode, PBFTNumber, PBFTStatus


class PBFTClient(PBFTNode):
    """It has one request at a time."""

    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        """`members` lists the replicas."""
        self.id = node_id
        self.replicas = members

    def status(self) -> PBFTStatus:
        """Shown in diagrams; never checked."""
        return PBFTStatus()

    def handle(self, request: PBFTNumber, token: Token, context: PBFTContext) -> None:
        """The user wants to add `request.value`. Reply with the new total once you can trust it."""
        raise NotImplementedError

    def receive(self, message: PBFTMessage, sender: NodeId, context: PBFTContext) -> None:
        """Handles `Reply`. A faulty replica may also send any other message."""
        raise NotImplementedError

    def timer_fired(self, timer: str, context: PBFTContext) -> None:
        """The network loses nothing, so a client that asks every replica needs no timer."""
