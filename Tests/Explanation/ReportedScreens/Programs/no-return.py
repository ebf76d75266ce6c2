"""Raft (Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", extended)."""

from labkit import EntryMark, NodeId, Token
from labkit.raft import AdminRequest, Command, RaftContext, RaftNode, RaftStatus, Role

from raft.log_entry import LogEntry
from raft.messages import AppendEntries, AppendEntriesReply, Message, RequestVote, RequestVoteReply

ELECTION_TIMER = "election"
HEARTBEAT_TIMER = "heartbeat"


class Raft(RaftNode[Message]):
    """A Raft node.

    Fill in the methods that raise `NotImplementedError`. Stage 1A needs `start`, `timer_fired`,
    the two RequestVote handlers, and enough of the two AppendEntries handlers for heartbeats and
    their replies.
    """

    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.id = node_id
        self.peers = [member for member in members if member != node_id]

        # Persistent state on all nodes: it must survive a crash (Figure 2).
        self.current_term = 0
        self.voted_for: NodeId | None = None
        self.log: list[LogEntry] = []

        # Volatile state on all nodes: a restart resets it, and you need not persist it (Figure 2).
        self.role = Role.FOLLOWER
        self.leader: NodeId | None = None
        self.commit_index = 0
        self.last_applied = 0
        self.votes = set()

    @classmethod
    def elastic(cls, node_id: NodeId, members: list[NodeId]) -> "Raft":
        """Creates the node for stage 1F.

        To enable a feature such as pre-vote only in 1F, set an option here.
        """
        return cls(node_id, members)

    def status(self) -> RaftStatus:
        """What the checkers read after every handler."""
        return RaftStatus(
            self.role,
            self.current_term,
            self.voted_for,
            self.leader,
            self.commit_index,
            len(self.log),
        )

    def entry(self, index: int) -> EntryMark | None:
        """The term and digest of the entry at `index`. Log indices start at 1, as in the paper."""
        if not 1 <= index <= len(self.log):
            return None
        entry = self.log[index - 1]
        return EntryMark(entry.term, entry.command.id if entry.command else 0)

    # Events

    def start(self, disk, context):
        self.reset_election_timer(context)

    def timer_fired(self, timer, context):
        if timer == ELECTION_TIMER:
            self.start_election(context)

    def receive(self, message: Message, sender: NodeId, context: RaftContext) -> None:
        """Called when a message from another node arrives."""
        if message.term > self.current_term:
            self.enter_term(message.term, context)
        match message:
            case AppendEntries():
                self.on_append_entries(message, sender, context)
            case AppendEntriesReply():
                self.on_append_entries_reply(message, sender, context)
            case RequestVote():
                self.on_request_vote(message, sender, context)
            case RequestVoteReply():
                self.on_request_vote_reply(message, sender, context)
            case _:
                raise NotImplementedError(f"receive({type(message).__name__})")

    def propose(self, command: Command, token: Token, context: RaftContext) -> None:
        """A client proposes a command (stage 1B)."""
        raise NotImplementedError

    def compact(self, index: int, snapshot: bytes, context: RaftContext) -> None:
        """`snapshot` is the state machine's state at `index` (stage 1D).

        Store it, and discard the log up to there.
        """
        raise NotImplementedError

    def administer(self, request: AdminRequest, token: Token, context: RaftContext) -> None:
        """An administrator requests a membership change or a leadership transfer (stage 1F)."""
        raise NotImplementedError

    # RequestVote (5.2, 5.4.1)

    def on_request_vote(self, request, candidate, context):
        granted = request.term == self.current_term and self.voted_for in (None, candidate)
        if granted:
            self.voted_for = candidate
            self.reset_election_timer(context)
        context.send(RequestVoteReply(self.current_term, granted), candidate)

    def on_request_vote_reply(self, reply, voter, context):
        if reply.vote_granted and reply.term == self.current_term and self.role == Role.CANDIDATE:
            self.count_vote(voter, context)

    # AppendEntries (5.3)

    def on_append_entries(
        self, request: AppendEntries, leader: NodeId, context: RaftContext
    ) -> None:
        raise NotImplementedError

    def on_append_entries_reply(
        self, reply: AppendEntriesReply, follower: NodeId, context: RaftContext
    ) -> None:
        raise NotImplementedError

    def reset_election_timer(self, context):
        context.set_timer(ELECTION_TIMER, context.randint(150, 300))

    def start_election(self, context):
        self.role = Role.CANDIDATE
        self.leader = None
        self.current_term += 1
        self.voted_for = self.id
        self.reset_election_timer(context)
        context.send(RequestVote(self.current_term, 0, 0), to=self.peers)
        self.count_vote(self.id, context)

    def become_follower(self, leader, context):
        self.role = Role.FOLLOWER
        self.leader = leader

    def enter_term(self, term, context):
        self.current_term = term
        self.voted_for = None
        self.become_follower(None, context)

    def majority(self):
        return (len(self.peers) + 1) // 2 + 1

    def won(self):
        len(self.votes) >= self.majority()  # noqa: B015

    def become_leader(self, context):
        self.role = Role.LEADER
        self.leader = self.id
        context.cancel_timer(ELECTION_TIMER)

    def count_vote(self, voter, context):
        self.votes.add(voter)
        if self.won():
            self.become_leader(context)
