"""A replica of PBFT (stages BC and BD)."""

from labkit import NodeId, Token
from labkit.pbft import (
    Assignment,
    Commit,
    NewView,
    PBFTContext,
    PBFTMessage,
    PBFTNode,
    PBFTNumber,
    PBFTStatus,
    Prepare,
    PrePrepare,
    Request,
    RequestMessage,
    Signed,
    ViewChange,
    ViewChangeMessage,
)


class PBFTReplica(PBFTNode):
    """Executes the clients' requests in the same order as every other correct replica."""

    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        """`members` lists the replicas in order, and includes `node_id`."""
        self.id = node_id
        self.members = members
        # f, the number of faulty replicas that the cluster tolerates.
        self.max_faulty = (len(members) - 1) // 3
        self.view = 0
        # The last sequence number that was executed.
        self.executed = 0
        # The service's state: the sum of all executed amounts.
        self.total = 0

    def primary(self, view: int) -> NodeId:
        return self.members[view % len(self.members)]

    def status(self) -> PBFTStatus:
        """Shown in diagrams; never checked."""
        return PBFTStatus(self.view, self.executed, self.total)

    def handle(self, request: PBFTNumber, token: Token, context: PBFTContext) -> None:
        """Users ask clients, never replicas."""

    def receive(self, message: PBFTMessage, sender: NodeId, context: PBFTContext) -> None:
        """Handles a message. `sender` is authentic; anything inside the message may be a lie."""
        match message:
            case RequestMessage():
                self.on_request(message.request, context)
            case PrePrepare():
                self.on_pre_prepare(message, context)
            case Prepare():
                self.on_prepare(message.vote, context)
            case Commit():
                self.on_commit(message.assignment, sender, context)
            case ViewChangeMessage():
                self.on_view_change(message.vote, context)
            case NewView():
                self.on_new_view(message, sender, context)

    # The normal case (stage BC)

    def on_request(self, request: Signed[Request], context: PBFTContext) -> None:
        """A client's request. The primary gives it the next sequence number."""
        raise NotImplementedError

    def on_pre_prepare(self, proposal: PrePrepare, context: PBFTContext) -> None:
        """The primary's proposal. A backup that accepts it sends a prepare."""
        raise NotImplementedError

    def on_prepare(self, vote: Signed[Assignment], context: PBFTContext) -> None:
        """A backup's vote. It may arrive before the pre-prepare."""
        raise NotImplementedError

    def on_commit(self, assignment: Assignment, sender: NodeId, context: PBFTContext) -> None:
        """The sender says that it has a prepared certificate."""
        raise NotImplementedError

    # View change (stage BD). Stage BC passes with these methods empty.

    def timer_fired(self, timer: str, context: PBFTContext) -> None:
        """Called when a timer fires. Setting a running timer again reschedules it."""

    def on_view_change(self, vote: Signed[ViewChange], context: PBFTContext) -> None:
        """A replica asks for a new view."""

    def on_new_view(self, announcement: NewView, sender: NodeId, context: PBFTContext) -> None:
        """The sender claims to start a new view."""
