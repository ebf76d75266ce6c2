"""Raft (Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", extended)."""

from labkit import Disk, EntryMark, NodeId, Token
from labkit.raft import AdminRequest, Command, RaftContext, RaftNode, RaftStatus, Role

from raft.log_entry import LogEntry
from raft.messages import AppendEntries, AppendEntriesReply, Message, RequestVote, RequestVoteReply

ELECTION_TIMER = "election"
HEARTBEAT_TIMER = "heartbeat"

MIN_ELECTION_MS = 150
MAX_ELECTION_MS = 300
# Well below the shortest election timeout, so that one lost heartbeat does not cause an election.
HEARTBEAT_MS = 50


class Raft(RaftNode[Message]):
    """A Raft node.

    Fill in the methods that raise `NotImplementedError`.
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

        # The nodes that voted for this candidate. It is a set because a reply can be duplicated.
        self.votes: set[NodeId] = set()

    @classmethod
    def elastic(cls, node_id: NodeId, members: list[NodeId]) -> "Raft":
        """Creates the node for stage 1F.

        To enable a feature such as pre-vote only in 1F, set an option here.
        """
        # Begin stage 1F by returning `cls(node_id, members)`.
        raise NotImplementedError

    @property
    def majority(self) -> int:
        """More than half of all nodes, including this one."""
        return (len(self.peers) + 1) // 2 + 1

    @property
    def last_index(self) -> int:
        return len(self.log)

    @property
    def last_term(self) -> int:
        return self.log[-1].term if self.log else 0

    def status(self) -> RaftStatus:
        """What the checkers read after every handler."""
        return RaftStatus(
            self.role,
            self.current_term,
            self.voted_for,
            self.leader,
            self.commit_index,
            self.last_index,
        )

    def entry(self, index: int) -> EntryMark | None:
        """The term and digest of the entry at `index`. Log indices start at 1, as in the paper."""
        if not 1 <= index <= len(self.log):
            return None
        entry = self.log[index - 1]
        return EntryMark(entry.term, entry.command.id if entry.command else 0)

    # Events

    def start(self, disk: Disk, context: RaftContext) -> None:
        """Called on the first start and after every crash.

        Restore the persisted state (the term and vote from stage 1A on, the log from 1C on), and
        set the election timer.
        """
        self.current_term, self.voted_for = disk.get("term_and_vote", (0, None))
        self.reset_election_timer(context)

    def timer_fired(self, timer: str, context: RaftContext) -> None:
        """Called when a timer that you set fires."""
        if timer == ELECTION_TIMER:
            self.start_election(context)
        elif timer == HEARTBEAT_TIMER:
            self.send_heartbeats(context)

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

    # Terms and roles (5.1)

    def persist_term_and_vote(self, context: RaftContext) -> None:
        """Writes one value, so that a crash cannot save the term without the vote."""
        context.persist("term_and_vote", (self.current_term, self.voted_for))

    def enter_term(self, term: int, context: RaftContext) -> None:
        """Adopts a newer term, in which this node has not voted yet."""
        self.current_term = term
        self.voted_for = None
        self.persist_term_and_vote(context)
        self.become_follower(None, context)

    def become_follower(self, leader: NodeId | None, context: RaftContext) -> None:
        """Keeps `voted_for`, because clearing it within a term would allow a second vote."""
        if self.role is Role.LEADER:
            context.cancel_timer(HEARTBEAT_TIMER)
            self.reset_election_timer(context)
        self.role = Role.FOLLOWER
        self.leader = leader

    def become_leader(self, context: RaftContext) -> None:
        self.role = Role.LEADER
        self.leader = self.id
        context.cancel_timer(ELECTION_TIMER)
        self.send_heartbeats(context)

    # RequestVote (5.2, 5.4.1)

    def reset_election_timer(self, context: RaftContext) -> None:
        """Draws a new timeout every time, so that split votes do not repeat."""
        context.set_timer(ELECTION_TIMER, context.randint(MIN_ELECTION_MS, MAX_ELECTION_MS))

    def start_election(self, context: RaftContext) -> None:
        self.role = Role.CANDIDATE
        self.leader = None
        self.votes.clear()
        self.current_term += 1
        self.voted_for = self.id
        self.persist_term_and_vote(context)
        self.reset_election_timer(context)
        context.send(RequestVote(self.current_term, self.last_index, self.last_term), to=self.peers)
        self.count_vote(self.id, context)

    def on_request_vote(
        self, request: RequestVote, candidate: NodeId, context: RaftContext
    ) -> None:
        """Grants at most one vote per term, and persists it before replying."""
        can_vote = self.voted_for in (None, candidate)
        granted = request.term == self.current_term and can_vote and self.is_up_to_date(request)
        if granted:
            self.voted_for = candidate
            self.persist_term_and_vote(context)
            # A rejection must not do this, or a candidate that cannot win would block the others.
            self.reset_election_timer(context)
        context.send(RequestVoteReply(self.current_term, granted), to=candidate)

    def is_up_to_date(self, request: RequestVote) -> bool:
        """Whether the candidate's log is at least as up to date as this node's."""
        return (request.last_log_term, request.last_log_index) >= (self.last_term, self.last_index)

    def on_request_vote_reply(
        self, reply: RequestVoteReply, voter: NodeId, context: RaftContext
    ) -> None:
        if self.role is Role.CANDIDATE and reply.term == self.current_term and reply.vote_granted:
            self.count_vote(voter, context)

    def count_vote(self, voter: NodeId, context: RaftContext) -> None:
        self.votes.add(voter)
        if len(self.votes) >= self.majority:
            self.become_leader(context)

    # AppendEntries on the leader (5.2, 5.3)

    def send_heartbeats(self, context: RaftContext) -> None:
        heartbeat = AppendEntries(
            self.current_term, prev_log_index=0, prev_log_term=0, entries=[], leader_commit=0
        )
        context.send(heartbeat, to=self.peers)
        context.set_timer(HEARTBEAT_TIMER, HEARTBEAT_MS)

    def on_append_entries_reply(
        self, reply: AppendEntriesReply, follower: NodeId, context: RaftContext
    ) -> None:
        # While the log is empty, only a newer term matters, and `receive` has handled that.
        if reply.match_index > 0:
            raise NotImplementedError("handling a follower's reply to new entries")

    # AppendEntries on a follower (5.2, 5.3)

    def on_append_entries(
        self, request: AppendEntries, leader: NodeId, context: RaftContext
    ) -> None:
        if request.term < self.current_term:
            # The reply's term makes the outdated leader step down.
            context.send(AppendEntriesReply(self.current_term, False, 0), to=leader)
            return
        self.become_follower(leader, context)
        self.reset_election_timer(context)
        if request.entries:
            raise NotImplementedError("adding the leader's entries to the log")
        context.send(AppendEntriesReply(self.current_term, True, 0), to=leader)
