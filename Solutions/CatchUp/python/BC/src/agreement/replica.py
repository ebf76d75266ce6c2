"""A replica of PBFT (stages BC and BD)."""

from collections import defaultdict

from labkit import NodeId, Token
from labkit.pbft import (
    Assignment,
    Commit,
    NewView,
    PBFTContext,
    PBFTExecution,
    PBFTMessage,
    PBFTNode,
    PBFTNumber,
    PBFTStatus,
    Prepare,
    PrePrepare,
    Reply,
    Request,
    RequestMessage,
    Signed,
    ViewChange,
    ViewChangeMessage,
    sign,
)

from agreement.validation import is_valid_pre_prepare, is_valid_request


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
        # The timestamp of each client's last executed request.
        self.last_executed: dict[NodeId, int] = {}

        # The accepted pre-prepares of this view, by sequence number.
        self.accepted: dict[int, PrePrepare] = {}
        # Votes are stored by assignment and voter, so only matching ones count, and each one once.
        self.prepares: dict[Assignment, dict[NodeId, Signed[Assignment]]] = defaultdict(dict)
        self.commits: dict[Assignment, set[NodeId]] = defaultdict(set)
        # The assignments for which this replica has sent its commit.
        self.prepared: set[Assignment] = set()
        # The committed pre-prepares, by sequence number.
        self.committed: dict[int, PrePrepare] = {}
        # As the primary: the last sequence number used, and the timestamp of each client's last
        # request that got one in this view.
        self.last_assigned = 0
        self.assigned_timestamps: dict[NodeId, int] = {}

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

    # The normal case (PBFT, 4.2). A replica sends each of its messages to itself too.

    def on_request(self, request: Signed[Request], context: PBFTContext) -> None:
        """A client's request. The primary gives it the next sequence number."""
        if is_valid_request(request) and self.id == self.primary(self.view):
            self.propose(request, context)

    def propose(self, request: Signed[Request], context: PBFTContext) -> None:
        client, timestamp = request.content.client, request.content.timestamp
        # A request must not get a second sequence number in this view.
        if timestamp <= self.assigned_timestamps.get(client, 0):
            return
        self.assigned_timestamps[client] = timestamp
        self.last_assigned += 1
        assignment = Assignment(self.view, self.last_assigned, request.content.digest)
        context.send(PrePrepare(sign(assignment, context), request), to=self.members)

    def on_pre_prepare(self, proposal: PrePrepare, context: PBFTContext) -> None:
        """The primary's proposal. A backup that accepts it sends a prepare."""
        assignment = proposal.assignment.content
        if assignment.view != self.view or not is_valid_pre_prepare(proposal, self.members):
            return
        # A faulty primary may propose two requests for one sequence number. Only the first counts.
        if assignment.sequence in self.accepted:
            return
        self.accepted[assignment.sequence] = proposal
        if self.id != self.primary(self.view):
            context.send(Prepare(sign(assignment, context)), to=self.members)
        self.advance(assignment.sequence, context)

    def on_prepare(self, vote: Signed[Assignment], context: PBFTContext) -> None:
        """A backup's vote. It may arrive before the pre-prepare."""
        # The pre-prepare already counts as the primary's vote.
        if not vote.is_valid or vote.signer == self.primary(vote.content.view):
            return
        self.prepares[vote.content][vote.signer] = vote
        self.advance(vote.content.sequence, context)

    def on_commit(self, assignment: Assignment, sender: NodeId, context: PBFTContext) -> None:
        """The sender says that it has a prepared certificate."""
        self.commits[assignment].add(sender)
        self.advance(assignment.sequence, context)

    def advance(self, sequence: int, context: PBFTContext) -> None:
        """Takes a sequence number as far as its votes allow, in whatever order they arrived."""
        proposal = self.accepted.get(sequence)
        if proposal is None:
            return
        assignment = proposal.assignment.content
        votes = self.prepares.get(assignment, {})
        if len(votes) < 2 * self.max_faulty:
            return
        if assignment not in self.prepared:
            self.prepared.add(assignment)
            context.send(Commit(assignment), to=self.members)
        if len(self.commits.get(assignment, ())) > 2 * self.max_faulty:
            self.committed[sequence] = proposal
            self.execute_committed(context)

    def execute_committed(self, context: PBFTContext) -> None:
        """Requests can commit in any order, but every replica executes them in the same order."""
        while self.executed + 1 in self.committed:
            self.executed += 1
            request = self.committed[self.executed].request
            if request is not None:
                self.execute(request.content, context)

    def execute(self, request: Request, context: PBFTContext) -> None:
        # A faulty primary may give one request several sequence numbers.
        if request.timestamp <= self.last_executed.get(request.client, 0):
            return
        self.last_executed[request.client] = request.timestamp
        self.total += request.amount
        context.output(PBFTExecution(request, self.executed))
        context.send(Reply(self.view, request.timestamp, self.total), to=request.client)

    # View change (stage BD). No timer is set yet, so `BD.silent` stalls without reaching these.

    def timer_fired(self, timer: str, context: PBFTContext) -> None:
        """Called when a timer fires. Setting a running timer again reschedules it."""
        raise NotImplementedError

    def on_view_change(self, vote: Signed[ViewChange], context: PBFTContext) -> None:
        """A replica asks for a new view."""
        raise NotImplementedError

    def on_new_view(self, announcement: NewView, sender: NodeId, context: PBFTContext) -> None:
        """The sender claims to start a new view."""
        raise NotImplementedError
