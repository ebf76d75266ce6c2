"""A replica of PBFT (stages BC and BD)."""

from collections import defaultdict

from labkit import NodeId, Token
from labkit.pbft import (
    Assignment,
    Certificate,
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

from agreement.validation import (
    carried_over,
    is_valid_new_view,
    is_valid_pre_prepare,
    is_valid_request,
    is_valid_view_change,
)

VIEW_TIMER = "view"
FIRST_TIMEOUT_MS = 500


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
        # Each client's request that is not executed yet.
        self.waiting: dict[NodeId, Signed[Request]] = {}

        # The accepted pre-prepares of this view, by sequence number.
        self.accepted: dict[int, PrePrepare] = {}
        # Votes are stored by assignment and voter, so only matching ones count, and each one once.
        self.prepares: dict[Assignment, dict[NodeId, Signed[Assignment]]] = defaultdict(dict)
        self.commits: dict[Assignment, set[NodeId]] = defaultdict(set)
        # The newest certificate of each sequence number.
        self.certificates: dict[int, Certificate] = {}
        # The committed pre-prepares, by sequence number.
        self.committed: dict[int, PrePrepare] = {}
        # As the primary: the last sequence number used, and the timestamp of each client's last
        # request that got one in this view.
        self.last_assigned = 0
        self.assigned_timestamps: dict[NodeId, int] = {}

        # False from this replica's view change until the new-view message.
        self.is_view_active = True
        # Pre-prepares that arrived before their view started.
        self.early: list[PrePrepare] = []
        # The valid view changes, by view and signer.
        self.view_changes: dict[int, dict[NodeId, Signed[ViewChange]]] = defaultdict(dict)
        self.timeout_ms = FIRST_TIMEOUT_MS
        self.is_timer_running = False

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
        client, timestamp = request.content.client, request.content.timestamp
        if not is_valid_request(request) or timestamp <= self.last_executed.get(client, 0):
            return
        if client in self.waiting and timestamp <= self.waiting[client].content.timestamp:
            return
        self.waiting[client] = request
        if self.is_view_active:
            self.start_timer_if_stopped(context)
        self.propose_waiting_requests(context)

    def propose_waiting_requests(self, context: PBFTContext) -> None:
        if self.is_view_active and self.id == self.primary(self.view):
            for client in sorted(self.waiting):
                self.propose(self.waiting[client], context)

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
        if assignment.view < self.view or not is_valid_pre_prepare(proposal, self.members):
            return
        if assignment.view > self.view or not self.is_view_active:
            self.early.append(proposal)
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
        certificate = self.certificates.get(sequence)
        if certificate is None or certificate.pre_prepare.assignment.content.view < assignment.view:
            self.certificates[sequence] = Certificate(proposal, list(votes.values()))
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
        waiting = self.waiting.get(request.client)
        if waiting is not None and waiting.content.timestamp <= request.timestamp:
            del self.waiting[request.client]
            self.restart_timer_if_waiting(context)

    # The timer (PBFT, 4.4 and 4.5.2)

    def timer_fired(self, timer: str, context: PBFTContext) -> None:
        """A request or a new view has taken too long."""
        self.is_timer_running = False
        self.timeout_ms *= 2
        self.start_view_change(self.view + 1, context)

    def start_timer_if_stopped(self, context: PBFTContext) -> None:
        if not self.is_timer_running:
            self.is_timer_running = True
            context.set_timer(VIEW_TIMER, self.timeout_ms)

    def restart_timer_if_waiting(self, context: PBFTContext) -> None:
        self.stop_timer(context)
        if self.waiting:
            self.start_timer_if_stopped(context)

    def stop_timer(self, context: PBFTContext) -> None:
        if self.is_timer_running:
            self.is_timer_running = False
            context.cancel_timer(VIEW_TIMER)

    # View change (PBFT, 4.4 and 4.5.2)

    def start_view_change(self, view: int, context: PBFTContext) -> None:
        self.view = view
        self.is_view_active = False
        # Without accepted pre-prepares, late votes cannot cause a commit in the old view.
        self.accepted.clear()
        self.stop_timer(context)
        certificates = [self.certificates[sequence] for sequence in sorted(self.certificates)]
        vote = sign(ViewChange(view, certificates), context)
        context.send(ViewChangeMessage(vote), to=self.members)

    def on_view_change(self, vote: Signed[ViewChange], context: PBFTContext) -> None:
        """A replica asks for a new view."""
        if vote.content.view < self.view:
            return
        if not is_valid_view_change(vote, self.members, self.max_faulty):
            return
        self.view_changes[vote.content.view][vote.signer] = vote
        # One of f + 1 replicas is correct, so join them without waiting for the timer.
        later = [view for view in self.view_changes if view > self.view]
        supported = [view for view in later if self.count_voters(view) > self.max_faulty]
        if supported:
            self.start_view_change(max(supported), context)
        if not self.is_view_active and self.count_voters(self.view) > 2 * self.max_faulty:
            self.start_timer_if_stopped(context)
            self.announce_view_if_ready(context)

    def count_voters(self, min_view: int) -> int:
        """How many replicas have asked for this view or a later one."""
        voters: set[NodeId] = set()
        for view, votes in self.view_changes.items():
            if view >= min_view:
                voters.update(votes)
        return len(voters)

    def announce_view_if_ready(self, context: PBFTContext) -> None:
        votes = list(self.view_changes.get(self.view, {}).values())
        if self.id != self.primary(self.view) or len(votes) <= 2 * self.max_faulty:
            return
        proposals = [
            PrePrepare(sign(assignment, context), request)
            for assignment, request in carried_over(votes, self.view).items()
        ]
        announcement = NewView(self.view, votes, proposals)
        context.send(announcement, to=[member for member in self.members if member != self.id])
        self.enter_view(announcement, context)

    def on_new_view(self, announcement: NewView, sender: NodeId, context: PBFTContext) -> None:
        """The sender claims to start a new view."""
        min_view = self.view + 1 if self.is_view_active else self.view
        if announcement.view < min_view or sender != self.primary(announcement.view):
            return
        if is_valid_new_view(announcement, self.members, self.max_faulty):
            self.enter_view(announcement, context)

    def enter_view(self, announcement: NewView, context: PBFTContext) -> None:
        self.view = announcement.view
        self.is_view_active = True
        self.accepted.clear()
        self.assigned_timestamps.clear()
        self.last_assigned = len(announcement.pre_prepares)
        self.restart_timer_if_waiting(context)
        # The announcement's pre-prepares come first, so an early one cannot take their numbers.
        proposals = [*announcement.pre_prepares, *self.early]
        self.early.clear()
        for proposal in proposals:
            self.on_pre_prepare(proposal, context)
        self.propose_waiting_requests(context)
