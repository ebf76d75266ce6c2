"""Raft (Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", extended)."""

from labkit import Disk, EntryMark, NodeId, Token
from labkit.raft import (
    Accepted,
    AdminRequest,
    Applied,
    Command,
    NotLeader,
    RaftContext,
    RaftNode,
    RaftStatus,
    Role,
)

from raft.log_entry import LogEntry
from raft.log_storage import persist_log, restore_log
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

        # On leaders: for each peer, the next index to send and the last one known to match.
        self.next_index: dict[NodeId, int] = {}
        self.match_index: dict[NodeId, int] = {}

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

    def term_at(self, index: int) -> int | None:
        """The term of the entry at `index`, or None beyond the end. Index 0 has term 0."""
        if index > self.last_index:
            return None
        return self.log[index - 1].term if index > 0 else 0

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
        self.log = restore_log(disk)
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
        if self.role is not Role.LEADER:
            context.reply(NotLeader(self.leader), to=token)
            return
        self.log.append(LogEntry(self.current_term, command))
        persist_log(self.log, context)
        context.reply(Accepted(self.last_index, self.current_term), to=token)
        self.replicate(context)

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
        # Another leader may have changed the peers' logs since this node last led.
        self.next_index = dict.fromkeys(self.peers, self.last_index + 1)
        self.match_index = dict.fromkeys(self.peers, 0)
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
        for peer in self.peers:
            self.send_entries(peer, context)
        context.set_timer(HEARTBEAT_TIMER, HEARTBEAT_MS)

    def replicate(self, context: RaftContext) -> None:
        for peer in self.peers:
            self.send_entries(peer, context)
        # A cluster of one node gets no replies.
        self.advance_commit_index(context)

    def send_entries(self, peer: NodeId, context: RaftContext) -> None:
        """Sends each entry once. If the request is lost, the peer rejects the next one."""
        prev_index = self.next_index[peer] - 1
        prev_term = self.term_at(prev_index)
        assert prev_term is not None, f"the leader's log has no entry {prev_index}"
        request = AppendEntries(
            self.current_term, prev_index, prev_term, self.log[prev_index:], self.commit_index
        )
        context.send(request, to=peer)
        self.next_index[peer] = self.last_index + 1

    def on_append_entries_reply(
        self, reply: AppendEntriesReply, follower: NodeId, context: RaftContext
    ) -> None:
        """In a rejection, `match_index` is only a hint: the `prev_log_index` to try next."""
        if self.role is not Role.LEADER or reply.term != self.current_term:
            return
        # Replies can be reordered, so never go below the index that is known to match.
        index = max(reply.match_index, self.match_index[follower])
        if reply.success:
            self.match_index[follower] = index
            self.next_index[follower] = max(self.next_index[follower], index + 1)
            self.advance_commit_index(context)
        elif index + 1 < self.next_index[follower]:
            self.next_index[follower] = index + 1
            self.send_entries(follower, context)

    def advance_commit_index(self, context: RaftContext) -> None:
        """Commits the highest index that a majority stores, if its entry is from this term.

        An entry from an earlier term can still be overwritten (5.4.2, Figure 8).
        """
        stored = [self.last_index, *(self.match_index[peer] for peer in self.peers)]
        index = sorted(stored, reverse=True)[self.majority - 1]
        if self.term_at(index) == self.current_term:
            self.commit(index, context)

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
        if self.term_at(request.prev_log_index) != request.prev_log_term:
            hint = self.index_before_conflict(request.prev_log_index)
            context.send(AppendEntriesReply(self.current_term, False, hint), to=leader)
            return
        self.merge(request.prev_log_index, request.entries, context)
        # The request proves that the logs match up to here, and no further (Figure 2).
        last_new = request.prev_log_index + len(request.entries)
        self.commit(min(request.leader_commit, last_new), context)
        context.send(AppendEntriesReply(self.current_term, True, last_new), to=leader)

    def index_before_conflict(self, prev_index: int) -> int:
        """Skips the whole conflicting term, so that catching up takes few round trips."""
        term = self.term_at(prev_index)
        if term is None:
            return self.last_index
        index = prev_index - 1
        while index > self.commit_index and self.term_at(index) == term:
            index -= 1
        return index

    def merge(self, prev_index: int, entries: list[LogEntry], context: RaftContext) -> None:
        """Only a conflict truncates the log, because a late request must not undo a newer one."""
        for offset, entry in enumerate(entries):
            index = prev_index + 1 + offset
            if self.term_at(index) != entry.term:
                self.log[index - 1 :] = entries[offset:]
                persist_log(self.log, context)
                return

    # Outputs for the state machine

    def commit(self, index: int, context: RaftContext) -> None:
        """Raises the commit index, and applies the newly committed entries in order."""
        self.commit_index = max(self.commit_index, index)
        while self.last_applied < self.commit_index:
            self.last_applied += 1
            entry = self.log[self.last_applied - 1]
            context.output(Applied(self.last_applied, entry.term, entry.command))
