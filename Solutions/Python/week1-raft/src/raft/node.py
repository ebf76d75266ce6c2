"""Raft (Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", extended).

Numbers refer to that paper's sections, and "thesis" to Ongaro's dissertation.
"""

from labkit import Disk, EntryMark, NodeId, Token
from labkit.raft import (
    Accepted,
    AddMember,
    AdminRequest,
    Applied,
    Command,
    NotLeader,
    RaftContext,
    RaftNode,
    RaftStatus,
    Refused,
    RemoveMember,
    Restored,
    Role,
    TransferLeadership,
)

from raft.log import Log
from raft.log_entry import LogEntry, Snapshot
from raft.messages import (
    AppendEntries,
    AppendEntriesReply,
    InstallSnapshot,
    Message,
    PreVote,
    PreVoteReply,
    RequestVote,
    RequestVoteReply,
    TimeoutNow,
)

ELECTION_TIMER = "election"
HEARTBEAT_TIMER = "heartbeat"
QUORUM_TIMER = "quorum"
TRANSFER_TIMER = "transfer"

HEARTBEAT_MS = 50
MIN_ELECTION_MS = 150
MAX_ELECTION_MS = 300


class Raft(RaftNode[Message]):
    """A Raft node."""

    def __init__(self, node_id: NodeId, members: list[NodeId], *, pre_vote: bool = False) -> None:
        self.id = node_id
        self.uses_pre_vote = pre_vote

        # Persistent state on all nodes (Figure 2).
        self.current_term = 0
        self.voted_for: NodeId | None = None
        self.log = Log(node_id, Snapshot(0, 0, tuple(members), b""), [])

        # Volatile state on all nodes.
        self.role = Role.FOLLOWER
        self.leader: NodeId | None = None
        self.leader_heard_ms: float | None = None
        self.commit_index = 0
        self.last_applied = 0

        # Volatile state during an election.
        self.pre_votes: set[NodeId] = set()
        self.votes: set[NodeId] = set()

        # Volatile state on leaders.
        self.next_index: dict[NodeId, int] = {}
        self.match_index: dict[NodeId, int] = {}
        self.round = 0
        self.answered_round: dict[NodeId, int] = {}
        self.heard_from: set[NodeId] = set()
        self.transfer_target: NodeId | None = None

    @classmethod
    def elastic(cls, node_id: NodeId, members: list[NodeId]) -> "Raft":
        """Creates the node for stage 1F, which uses pre-vote."""
        return cls(node_id, members, pre_vote=True)

    def status(self) -> RaftStatus:
        log = self.log
        return RaftStatus(
            self.role,
            self.current_term,
            self.voted_for,
            self.leader,
            self.commit_index,
            log.last_index,
            log.snapshot.index,
            log.config.members,
        )

    def entry(self, index: int) -> EntryMark | None:
        entry = self.log.get(index)
        return None if entry is None else entry.mark()

    # Events

    def start(self, disk: Disk, context: RaftContext) -> None:
        self.current_term, self.voted_for = disk.get("term_and_vote", (0, None))
        if "log" in disk:
            self.log = Log(self.id, *disk["log"])
        if self.log.snapshot.index > 0:
            self.restore_snapshot(context)
        self.reset_election_timer(context)

    def timer_fired(self, timer: str, context: RaftContext) -> None:
        if timer == HEARTBEAT_TIMER:
            self.send_heartbeats(context)
        elif timer == QUORUM_TIMER:
            self.check_quorum(context)
        elif timer == ELECTION_TIMER:
            self.on_election_timeout(context)
        elif timer == TRANSFER_TIMER:
            self.transfer_target = None

    def receive(self, message: Message, sender: NodeId, context: RaftContext) -> None:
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
            case PreVote():
                self.on_pre_vote(message, sender, context)
            case PreVoteReply():
                self.on_pre_vote_reply(message, sender, context)
            case InstallSnapshot():
                self.on_install_snapshot(message, sender, context)
            case TimeoutNow():
                self.on_timeout_now(message, context)

    def propose(self, command: Command, token: Token, context: RaftContext) -> None:
        if self.role is not Role.LEADER:
            context.reply(NotLeader(self.leader), token)
        elif self.transfer_target is not None:
            context.reply(Refused(), token)
        else:
            self.append(LogEntry(self.current_term, command), context)
            context.reply(Accepted(self.log.last_index, self.current_term), token)
            self.replicate(context)

    def compact(self, index: int, snapshot: bytes, context: RaftContext) -> None:
        entry = self.log.get(index)
        if entry is not None and index <= self.last_applied:
            members = self.log.config_at(index).members
            self.log.install(Snapshot(index, entry.term, members, snapshot))
            self.persist_log(context)

    def administer(self, request: AdminRequest, token: Token, context: RaftContext) -> None:
        if self.role is not Role.LEADER:
            context.reply(NotLeader(self.leader), token)
            return
        others = tuple(member for member in self.log.config.members if member != request.node)
        match request:
            case AddMember(node):
                self.change_members((*others, node), token, context)
            case RemoveMember():
                self.change_members(others, token, context)
            case TransferLeadership(node):
                self.start_transfer(node, token, context)

    # Persistence. Each pair is one write, so that a crash cannot separate its halves.

    def persist_term_and_vote(self, context: RaftContext) -> None:
        context.persist("term_and_vote", (self.current_term, self.voted_for))

    def persist_log(self, context: RaftContext) -> None:
        context.persist("log", (self.log.snapshot, self.log.entries))

    # Terms and roles (5.1)

    def enter_term(self, term: int, context: RaftContext) -> None:
        self.current_term = term
        self.voted_for = None
        self.persist_term_and_vote(context)
        self.become_follower(context)

    def become_follower(self, context: RaftContext) -> None:
        """Ends any leadership, election or pre-vote, and waits for a leader."""
        if self.role is Role.LEADER:
            context.cancel_timer(HEARTBEAT_TIMER)
            context.cancel_timer(QUORUM_TIMER)
            context.cancel_timer(TRANSFER_TIMER)
            self.reset_election_timer(context)
        self.role = Role.FOLLOWER
        self.leader = None
        self.pre_votes.clear()
        self.votes.clear()
        self.transfer_target = None

    def accept_leader(self, leader: NodeId, term: int, context: RaftContext) -> bool:
        """Follows the sender of a request, or rejects the request if its term is over."""
        if term < self.current_term:
            # Repeating a round of an earlier term could confirm a read in this one.
            context.send(AppendEntriesReply(self.current_term, False, 0, round=0), leader)
            return False
        if self.leader != leader:
            self.become_follower(context)
            self.leader = leader
        self.leader_heard_ms = context.uptime_ms
        self.reset_election_timer(context)
        return True

    def become_leader(self, context: RaftContext) -> None:
        self.role = Role.LEADER
        self.leader = self.id
        self.next_index = dict.fromkeys(self.log.config.peers, self.log.last_index + 1)
        self.match_index = {}
        self.answered_round = {}
        context.cancel_timer(ELECTION_TIMER)
        self.await_quorum(context)
        self.send_heartbeats(context)

    def await_quorum(self, context: RaftContext) -> None:
        self.heard_from = {self.id}
        context.set_timer(QUORUM_TIMER, MAX_ELECTION_MS)

    def check_quorum(self, context: RaftContext) -> None:
        """Steps down unless a majority has replied since the last check (thesis, 6.2)."""
        if self.log.config.is_majority(self.heard_from):
            self.await_quorum(context)
        else:
            self.become_follower(context)

    # Elections (5.2, 5.4.1)

    def reset_election_timer(self, context: RaftContext) -> None:
        """Draws a new timeout every time, so that split votes do not repeat."""
        context.set_timer(ELECTION_TIMER, context.randint(MIN_ELECTION_MS, MAX_ELECTION_MS))

    def on_election_timeout(self, context: RaftContext) -> None:
        if self.is_outside_cluster():
            self.reset_election_timer(context)
        elif self.uses_pre_vote:
            self.start_pre_vote(context)
        else:
            self.start_election(context)

    def start_election(self, context: RaftContext) -> None:
        self.role = Role.CANDIDATE
        self.leader = None
        self.pre_votes.clear()
        self.votes.clear()
        self.current_term += 1
        self.voted_for = self.id
        self.persist_term_and_vote(context)
        self.reset_election_timer(context)
        request = RequestVote(self.current_term, self.log.last_index, self.log.last_term)
        context.send(request, self.log.config.peers)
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
            self.reset_election_timer(context)
        context.send(RequestVoteReply(self.current_term, granted), candidate)

    def is_up_to_date(self, request: RequestVote | PreVote) -> bool:
        """Whether the candidate's log is at least as up-to-date as this node's."""
        log = self.log
        return (request.last_log_term, request.last_log_index) >= (log.last_term, log.last_index)

    def on_request_vote_reply(
        self, reply: RequestVoteReply, voter: NodeId, context: RaftContext
    ) -> None:
        if self.role is Role.CANDIDATE and reply.term == self.current_term and reply.vote_granted:
            self.count_vote(voter, context)

    def count_vote(self, voter: NodeId, context: RaftContext) -> None:
        self.votes.add(voter)
        if self.log.config.is_majority(self.votes):
            self.become_leader(context)

    # Pre-vote (thesis, 9.6). A node that cannot win does not force the others into a new term.

    def start_pre_vote(self, context: RaftContext) -> None:
        self.become_follower(context)
        self.reset_election_timer(context)
        request = PreVote(self.current_term, self.log.last_index, self.log.last_term)
        context.send(request, self.log.config.peers)
        self.count_pre_vote(self.id, context)

    def on_pre_vote(self, request: PreVote, sender: NodeId, context: RaftContext) -> None:
        """A pre-vote is not binding, so several nodes can get one, and it is not persisted."""
        granted = (
            request.term == self.current_term
            and not self.has_live_leader(context.uptime_ms)
            and self.is_up_to_date(request)
        )
        context.send(PreVoteReply(self.current_term, granted), sender)

    def has_live_leader(self, now_ms: float) -> bool:
        """Whether a leader was heard within the minimum election timeout (thesis, 4.2.3)."""
        if self.role is Role.LEADER:
            return True
        return self.leader_heard_ms is not None and now_ms - self.leader_heard_ms < MIN_ELECTION_MS

    def on_pre_vote_reply(self, reply: PreVoteReply, voter: NodeId, context: RaftContext) -> None:
        if self.pre_votes and reply.term == self.current_term and reply.vote_granted:
            self.count_pre_vote(voter, context)

    def count_pre_vote(self, voter: NodeId, context: RaftContext) -> None:
        self.pre_votes.add(voter)
        if self.log.config.is_majority(self.pre_votes):
            self.start_election(context)

    # Replication on the leader (5.3, 5.4.2)

    def append(self, entry: LogEntry, context: RaftContext) -> None:
        self.log.append(entry)
        self.persist_log(context)

    def append_no_op(self, context: RaftContext) -> None:
        """Once this entry commits, a new leader knows which earlier ones are committed (8)."""
        self.append(LogEntry(self.current_term), context)
        self.replicate(context)

    def replicate(self, context: RaftContext) -> None:
        for peer in self.log.config.peers:
            self.send_entries(peer, context)
        # A cluster of one node gets no replies.
        self.advance_commit_index(context)

    def send_heartbeats(self, context: RaftContext) -> None:
        self.round += 1
        for peer in self.log.config.peers:
            self.send_entries(peer, context)
        context.set_timer(HEARTBEAT_TIMER, HEARTBEAT_MS)

    def confirmed_round(self) -> int:
        """The last round that a majority answered. No newer leader existed when it began."""
        return self.log.config.reached_by_majority(self.answered_round, self.round)

    def send_entries(self, peer: NodeId, context: RaftContext) -> None:
        """Sends each entry once. If it is lost, the peer rejects the next heartbeat."""
        log, term = self.log, self.current_term
        prev_index = self.next_index.get(peer, log.last_index + 1) - 1
        prev_term = log.term_at(prev_index)
        if prev_term is None:
            context.send(InstallSnapshot(term, log.snapshot, self.round), peer)
            return
        entries = log.between(prev_index, log.last_index)
        request = AppendEntries(term, prev_index, prev_term, entries, self.commit_index, self.round)
        context.send(request, peer)
        self.next_index[peer] = log.last_index + 1

    def on_append_entries_reply(
        self, reply: AppendEntriesReply, follower: NodeId, context: RaftContext
    ) -> None:
        if self.role is not Role.LEADER or reply.term != self.current_term:
            return
        self.heard_from.add(follower)
        if reply.round > self.answered_round.get(follower, 0):
            self.answered_round[follower] = reply.round
        matched = self.match_index.get(follower, 0)
        if not reply.success:
            # A late rejection may ask for entries that the follower is known to have.
            retry_index = max(reply.match_index, matched) + 1
            if retry_index < self.next_index.get(follower, 1):
                self.next_index[follower] = retry_index
                self.send_entries(follower, context)
            return
        if reply.match_index > matched:
            self.match_index[follower] = reply.match_index
            self.next_index[follower] = max(reply.match_index + 1, self.next_index.get(follower, 1))
            self.advance_commit_index(context)
        if self.transfer_target is not None:
            self.transfer_if_ready(self.transfer_target, context)

    def advance_commit_index(self, context: RaftContext) -> None:
        """Commits what a majority has, but counts replicas only for entries of this term."""
        index = self.log.config.reached_by_majority(self.match_index, self.log.last_index)
        if index > self.commit_index and self.log.term_at(index) == self.current_term:
            self.commit(index, context)
            if self.is_outside_cluster():
                self.become_follower(context)

    # Replication on a follower (5.3, 7)

    def on_append_entries(
        self, request: AppendEntries, leader: NodeId, context: RaftContext
    ) -> None:
        if not self.accept_leader(leader, request.term, context):
            return
        log, prev_index = self.log, request.prev_log_index
        # Entries in the snapshot are committed, so they match the leader's.
        if prev_index >= log.snapshot.index and log.term_at(prev_index) != request.prev_log_term:
            hint = self.index_before_conflict(prev_index)
            context.send(AppendEntriesReply(self.current_term, False, hint, request.round), leader)
            return
        if request.entries and log.merge(prev_index, request.entries):
            self.persist_log(context)
        # The request proves that the logs match up to here, and no further (Figure 2).
        last_new = prev_index + len(request.entries)
        if request.leader_commit > self.commit_index and last_new > self.commit_index:
            self.commit(min(request.leader_commit, last_new), context)
        context.send(AppendEntriesReply(self.current_term, True, last_new, request.round), leader)

    def index_before_conflict(self, prev_index: int) -> int:
        """Skips the whole conflicting term, so that catching up takes few round trips."""
        term = self.log.term_at(prev_index)
        if term is None:
            return self.log.last_index
        index = prev_index - 1
        while index > self.commit_index and self.log.term_at(index) == term:
            index -= 1
        return index

    def on_install_snapshot(
        self, request: InstallSnapshot, leader: NodeId, context: RaftContext
    ) -> None:
        if not self.accept_leader(leader, request.term, context):
            return
        index = request.snapshot.index
        # An older snapshot would roll the state machine back.
        if index > self.commit_index:
            self.log.install(request.snapshot)
            self.persist_log(context)
            self.restore_snapshot(context)
        context.send(AppendEntriesReply(self.current_term, True, index, request.round), leader)

    # Outputs for the state machine

    def commit(self, index: int, context: RaftContext) -> None:
        self.commit_index = index
        for entry in self.log.between(self.last_applied, index):
            self.last_applied += 1
            context.output(Applied(self.last_applied, entry.term, entry.command))

    def restore_snapshot(self, context: RaftContext) -> None:
        snapshot = self.log.snapshot
        self.commit_index = self.last_applied = snapshot.index
        context.output(Restored(snapshot.index, snapshot.data))

    # Membership changes (thesis, 4.1 and 4.2)

    def change_members(
        self, members: tuple[NodeId, ...], token: Token, context: RaftContext
    ) -> None:
        """Adds or removes one node, so that old and new majorities always overlap."""
        if not members or not self.can_change_members():
            context.reply(Refused(), token)
            # A retry can succeed only after an entry of this term has committed.
            if self.log.last_term < self.current_term and self.transfer_target is None:
                self.append_no_op(context)
            return
        if set(members) != set(self.log.config.members):
            self.append(LogEntry(self.current_term, members=members), context)
        context.reply(Accepted(self.log.last_index, self.current_term), token)
        self.replicate(context)

    def can_change_members(self) -> bool:
        """The previous change must be committed, and so must an entry of this term.

        Otherwise an earlier leader's change could still commit with a disjoint majority
        (Ongaro's correction of 2015).
        """
        return (
            self.log.config.index <= self.commit_index
            and self.log.term_at(self.commit_index) == self.current_term
            and self.transfer_target is None
        )

    def is_outside_cluster(self) -> bool:
        """Until its removal commits, a node may be the only one that can win (thesis, 4.2.2)."""
        config = self.log.config
        return not config.includes_self and config.index <= self.commit_index

    # Leadership transfer (thesis, 3.10)

    def start_transfer(self, target: NodeId, token: Token, context: RaftContext) -> None:
        """Refuses proposals while the target catches up, for at most one election timeout."""
        if self.transfer_target is not None or target not in self.log.config.members:
            context.reply(Refused(), token)
            return
        context.reply(Accepted(self.log.last_index, self.current_term), token)
        if target != self.id:
            self.transfer_target = target
            context.set_timer(TRANSFER_TIMER, MAX_ELECTION_MS)
            self.send_entries(target, context)
            self.transfer_if_ready(target, context)

    def transfer_if_ready(self, target: NodeId, context: RaftContext) -> None:
        """Runs after every successful reply, because TimeoutNow can be lost."""
        if self.match_index.get(target, 0) == self.log.last_index:
            context.send(TimeoutNow(self.current_term), target)

    def on_timeout_now(self, request: TimeoutNow, context: RaftContext) -> None:
        can_campaign = self.role is Role.FOLLOWER and self.log.config.includes_self
        if request.term == self.current_term and can_campaign:
            self.start_election(context)
