"""Raft (Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", extended)."""

from labkit import EntryMark, NodeId, Token
from labkit.raft import (
    Accepted,
    AdminRequest,
    Applied,
    NotLeader,
    RaftContext,
    RaftNode,
    RaftStatus,
    Restored,
    Role,
)

from raft.log_entry import LogEntry
from raft.messages import (
    AppendEntries,
    AppendEntriesReply,
    InstallSnapshot,
    Message,
    RequestVote,
    RequestVoteReply,
)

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
        self.base, self.base_term, self.snapshot = 0, 0, b""
        self.next_index = {}
        self.match_index = {}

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
            self.last_index(),
            self.base,
        )

    def entry(self, index: int) -> EntryMark | None:
        """The term and digest of the entry at `index`. Log indices start at 1, as in the paper."""
        if not self.base < index <= self.last_index():
            return None
        entry = self.log[index - self.base - 1]
        return EntryMark(entry.term, entry.command.id if entry.command else 0)

    # Events

    def start(self, disk, context):
        self.current_term, self.voted_for = disk.get("term_and_vote", (0, None))
        self.base, self.base_term, self.snapshot, self.log = disk.get("log", (0, 0, b"", []))
        if self.base:
            self.commit_index = self.last_applied = self.base
            context.output(Restored(self.base, self.snapshot))
        self.reset_election_timer(context)

    def timer_fired(self, timer, context):
        if timer == ELECTION_TIMER:
            self.start_election(context)
        else:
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
            case InstallSnapshot():
                self.on_snapshot(message, sender, context)
            case _:
                raise NotImplementedError(f"receive({type(message).__name__})")

    def propose(self, command, token, context):
        if self.role != Role.LEADER:
            context.reply(NotLeader(self.leader), to=token)
            return
        self.log.append(LogEntry(self.current_term, command))
        self.save_log(context)
        context.reply(Accepted(self.last_index(), self.current_term), to=token)
        for peer in self.peers:
            self.send_entries(peer, context)

    def compact(self, index, snapshot, context):
        self.base_term = self.term_at(index)
        self.log = self.log[index - self.base :]
        self.base = index
        self.snapshot = snapshot
        self.save_log(context)

    def administer(self, request: AdminRequest, token: Token, context: RaftContext) -> None:
        """An administrator requests a membership change or a leadership transfer (stage 1F)."""
        raise NotImplementedError

    # RequestVote (5.2, 5.4.1)

    def on_request_vote(self, request, candidate, context):
        granted = request.term == self.current_term and self.voted_for in (None, candidate)
        mine = (self.term_at(self.last_index()), self.last_index())
        granted = granted and (request.last_log_term, request.last_log_index) >= mine
        if granted:
            self.voted_for = candidate
            self.save(context)
            self.reset_election_timer(context)
        context.send(RequestVoteReply(self.current_term, granted), candidate)

    def on_request_vote_reply(self, reply, voter, context):
        if reply.vote_granted and reply.term == self.current_term and self.role == Role.CANDIDATE:
            self.count_vote(voter, context)

    # AppendEntries (5.3)

    def on_append_entries(self, request, leader, context):
        if request.term < self.current_term:
            context.send(AppendEntriesReply(self.current_term, False, 0), leader)
            return
        self.become_follower(leader, context)
        self.reset_election_timer(context)
        prev = request.prev_log_index
        if self.term_at(prev) != request.prev_log_term:
            context.send(AppendEntriesReply(self.current_term, False, self.commit_index), leader)
            return
        for i, entry in enumerate(request.entries):
            if self.term_at(prev + 1 + i) != entry.term:
                self.log = self.log[: prev + i] + request.entries[i:]
                self.save_log(context)
                break
        match = prev + len(request.entries)
        self.commit(min(request.leader_commit, match), context)
        context.send(AppendEntriesReply(self.current_term, True, match), leader)

    def on_append_entries_reply(self, reply, follower, context):
        if self.role != Role.LEADER or reply.term != self.current_term:
            return
        if reply.success:
            self.match_index[follower] = max(self.match_index[follower], reply.match_index)
            self.next_index[follower] = self.match_index[follower] + 1
            self.advance_commit_index(context)
        else:
            self.next_index[follower] = max(self.match_index[follower], reply.match_index) + 1
            self.send_entries(follower, context)

    def reset_election_timer(self, context):
        context.set_timer(ELECTION_TIMER, context.randint(150, 300))

    def start_election(self, context):
        self.role = Role.CANDIDATE
        self.leader = None
        self.current_term += 1
        self.voted_for = self.id
        self.save(context)
        self.reset_election_timer(context)
        context.send(
            RequestVote(self.current_term, self.last_index(), self.term_at(self.last_index())),
            to=self.peers,
        )
        self.votes = set()
        self.count_vote(self.id, context)

    def become_follower(self, leader, context):
        if self.role == Role.LEADER:
            context.cancel_timer(HEARTBEAT_TIMER)
            self.reset_election_timer(context)
        self.role = Role.FOLLOWER
        self.leader = leader

    def enter_term(self, term, context):
        self.current_term = term
        self.voted_for = None
        self.save(context)
        self.become_follower(None, context)

    def majority(self):
        return (len(self.peers) + 1) // 2 + 1

    def won(self):
        return len(self.votes) >= self.majority()

    def become_leader(self, context):
        self.role = Role.LEADER
        self.leader = self.id
        self.next_index = {peer: self.last_index() + 1 for peer in self.peers}
        self.match_index = {peer: 0 for peer in self.peers}
        context.cancel_timer(ELECTION_TIMER)
        self.send_heartbeats(context)

    def count_vote(self, voter, context):
        self.votes.add(voter)
        if self.won():
            self.become_leader(context)

    def send_heartbeats(self, context):
        for peer in self.peers:
            self.send_entries(peer, context)
        context.set_timer(HEARTBEAT_TIMER, 50)

    def save(self, context):
        context.persist("term_and_vote", (self.current_term, self.voted_for))

    def last_index(self):
        return self.base + len(self.log)

    def term_at(self, index):
        if index == self.base:
            return self.base_term
        if index > self.last_index():
            return None
        return self.log[index - self.base - 1].term

    def send_entries(self, peer, context):
        prev = self.next_index[peer] - 1
        if prev < self.base:
            context.send(
                InstallSnapshot(self.current_term, self.base, self.base_term, self.snapshot), peer
            )
            return
        entries = self.log[prev - self.base :]
        context.send(
            AppendEntries(self.current_term, prev, self.term_at(prev), entries, self.commit_index),
            peer,
        )

    def advance_commit_index(self, context):
        values = sorted(list(self.match_index.values()) + [self.last_index()], reverse=True)
        index = values[self.majority() - 1]
        if self.term_at(index) == self.current_term:
            self.commit(index, context)

    def commit(self, index, context):
        self.commit_index = max(self.commit_index, index)
        while self.last_applied < self.commit_index:
            self.last_applied += 1
            entry = self.log[self.last_applied - self.base - 1]
            context.output(Applied(self.last_applied, entry.term, entry.command))

    def save_log(self, context):
        context.persist("log", (self.base, self.base_term, self.snapshot, self.log))

    def on_snapshot(self, request, leader, context):
        if request.term < self.current_term:
            context.send(AppendEntriesReply(self.current_term, False, 0), leader)
            return
        self.become_follower(leader, context)
        self.reset_election_timer(context)
        if request.index > self.commit_index:
            if self.term_at(request.index) == request.last_term:
                self.log = self.log[request.index - self.base :]
            else:
                self.log = []
            self.base, self.base_term = request.index, request.last_term
            self.commit_index = self.last_applied = request.index
            self.save_log(context)
            context.output(Restored(request.index, request.data))
        context.send(AppendEntriesReply(self.current_term, True, request.index), leader)
