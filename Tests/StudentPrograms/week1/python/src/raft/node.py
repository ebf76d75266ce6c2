"""Raft 노드."""

import logging
from typing import NamedTuple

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
    Restored,
    Role,
)

from raft.config import Config, Timer
from raft.log import Log, Snapshot
from raft.log_entry import LogEntry
from raft.messages import (
    AppendEntries,
    AppendEntriesReply,
    InstallSnapshot,
    Message,
    RequestVote,
    RequestVoteReply,
)
from raft.progress import Progress

logger = logging.getLogger(__name__)
DEFAULT_CONFIG = Config()


class HardState(NamedTuple):
    term: int = 0
    voted_for: NodeId | None = None


class Raft(RaftNode[Message]):
    def __init__(
        self, node_id: NodeId, members: list[NodeId], config: Config = DEFAULT_CONFIG
    ) -> None:
        self.id = node_id
        self.peers = [member for member in members if member != node_id]
        self.quorum = len(members) // 2 + 1
        self.config = config

        self.current_term = 0
        self.voted_for: NodeId | None = None
        self.log = Log()

        self.role = Role.FOLLOWER
        self.leader: NodeId | None = None
        self.commit_index = 0
        self.last_applied = 0
        self.votes: set[NodeId] = set()
        self.progress: dict[NodeId, Progress] = {}

    @classmethod
    def elastic(cls, node_id: NodeId, members: list[NodeId]) -> "Raft":
        return cls(node_id, members)

    def status(self) -> RaftStatus:
        return RaftStatus(
            self.role,
            self.current_term,
            self.voted_for,
            self.leader,
            self.commit_index,
            self.log.last_index,
            self.log.base,
        )

    def entry(self, index: int) -> EntryMark | None:
        if index not in self.log:
            return None
        entry = self.log[index]
        return EntryMark(entry.term, entry.command.id if entry.command else 0)

    # 이벤트

    def start(self, disk: Disk, context: RaftContext) -> None:
        self.current_term, self.voted_for = disk.get("state", HardState())
        self.log = disk.get("log", Log())
        if self.log.base:
            self.restore(context)
        self.reset_election_timer(context)

    def timer_fired(self, timer: str, context: RaftContext) -> None:
        match Timer(timer):
            case Timer.ELECTION:
                self.start_election(context)
            case Timer.HEARTBEAT if self.role is Role.LEADER:
                self.heartbeat(context)
            case Timer.QUORUM if self.role is Role.LEADER:
                self.check_quorum(context)

    def receive(self, message: Message, sender: NodeId, context: RaftContext) -> None:
        if message.term > self.current_term:
            self.current_term, self.voted_for = message.term, None
            self.save_state(context)
            self.step_down(context)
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
                self.on_install_snapshot(message, sender, context)

    def propose(self, command: Command, token: Token, context: RaftContext) -> None:
        if self.role is not Role.LEADER:
            context.reply(NotLeader(self.leader), to=token)
            return
        index = self.log.append(LogEntry(self.current_term, command))
        self.save_log(context)
        context.reply(Accepted(index, self.current_term), to=token)
        for peer in self.peers:
            self.replicate(peer, context)

    def compact(self, index: int, snapshot: bytes, context: RaftContext) -> None:
        if not self.log.base < index <= self.last_applied:
            return
        self.log.install(Snapshot(index, self.log[index].term, snapshot))
        self.save_log(context)

    def administer(self, request: AdminRequest, token: Token, context: RaftContext) -> None:
        raise NotImplementedError

    # 공통

    def save_state(self, context: RaftContext) -> None:
        context.persist("state", HardState(self.current_term, self.voted_for))

    def save_log(self, context: RaftContext) -> None:
        context.persist("log", self.log)

    def reset_election_timer(self, context: RaftContext) -> None:
        context.set_timer(Timer.ELECTION, after_ms=context.randint(*self.config.election_ms))

    def step_down(self, context: RaftContext) -> None:
        if self.role is Role.LEADER:
            logger.info("%s: 리더에서 물러남 (텀 %d)", self.id, self.current_term)
            context.cancel_timer(Timer.HEARTBEAT)
            context.cancel_timer(Timer.QUORUM)
            self.reset_election_timer(context)
        self.role = Role.FOLLOWER
        self.leader = None

    def follow(self, leader: NodeId, context: RaftContext) -> None:
        self.role = Role.FOLLOWER
        self.leader = leader
        self.reset_election_timer(context)

    def commit(self, index: int, context: RaftContext) -> None:
        self.commit_index = max(self.commit_index, index)
        while self.last_applied < self.commit_index:
            self.last_applied += 1
            entry = self.log[self.last_applied]
            context.output(Applied(self.last_applied, entry.term, entry.command))

    def restore(self, context: RaftContext) -> None:
        self.commit_index = self.last_applied = self.log.base
        context.output(Restored(self.log.base, self.log.snapshot.data))

    # 선거

    def start_election(self, context: RaftContext) -> None:
        self.role = Role.CANDIDATE
        self.leader = None
        self.current_term += 1
        self.voted_for = self.id
        self.votes = {self.id}
        self.save_state(context)
        self.reset_election_timer(context)
        request = RequestVote(self.current_term, self.log.last_index, self.log.last_term)
        context.send(request, to=self.peers)

    def on_request_vote(
        self, request: RequestVote, candidate: NodeId, context: RaftContext
    ) -> None:
        theirs = (request.last_log_term, request.last_log_index)
        mine = (self.log.last_term, self.log.last_index)
        granted = (
            request.term == self.current_term
            and self.voted_for in (None, candidate)
            and theirs >= mine
        )
        if granted:
            self.voted_for = candidate
            self.save_state(context)
            self.reset_election_timer(context)
        context.send(RequestVoteReply(self.current_term, granted), to=candidate)

    def on_request_vote_reply(
        self, reply: RequestVoteReply, voter: NodeId, context: RaftContext
    ) -> None:
        if self.role is not Role.CANDIDATE or reply.term != self.current_term:
            return
        if reply.vote_granted:
            self.votes.add(voter)
        if len(self.votes) >= self.quorum:
            self.become_leader(context)

    def become_leader(self, context: RaftContext) -> None:
        logger.info("%s: 텀 %d의 리더가 됨", self.id, self.current_term)
        self.role = Role.LEADER
        self.leader = self.id
        self.progress = {peer: Progress(self.log.last_index + 1) for peer in self.peers}
        self.log.append(LogEntry(self.current_term, None))
        self.save_log(context)
        context.cancel_timer(Timer.ELECTION)
        context.set_timer(Timer.QUORUM, after_ms=self.config.quorum_ms)
        self.heartbeat(context)

    def check_quorum(self, context: RaftContext) -> None:
        if 1 + sum(p.heard for p in self.progress.values()) < self.quorum:
            self.step_down(context)
            return
        for progress in self.progress.values():
            progress.heard = False
        context.set_timer(Timer.QUORUM, after_ms=self.config.quorum_ms)

    # 복제: 리더

    def heartbeat(self, context: RaftContext) -> None:
        for peer in self.peers:
            self.replicate(peer, context)
        context.set_timer(Timer.HEARTBEAT, after_ms=self.config.heartbeat_ms)

    def replicate(self, peer: NodeId, context: RaftContext) -> None:
        progress = self.progress[peer]
        prev_index = progress.next_index - 1
        prev_term = self.log.term_at(prev_index)
        if prev_term is None:
            context.send(InstallSnapshot(self.current_term, self.log.snapshot), to=peer)
            progress.next_index = self.log.base + 1
            return
        entries = self.log.slice(progress.next_index, self.config.max_batch)
        request = AppendEntries(
            self.current_term, prev_index, prev_term, entries, self.commit_index
        )
        context.send(request, to=peer)
        progress.next_index += len(entries)

    def on_append_entries_reply(
        self, reply: AppendEntriesReply, follower: NodeId, context: RaftContext
    ) -> None:
        if self.role is not Role.LEADER or reply.term != self.current_term:
            return
        progress = self.progress[follower]
        progress.heard = True
        if reply.success:
            if progress.acknowledge(reply.match_index):
                self.advance_commit(context)
                if progress.next_index <= self.log.last_index:
                    self.replicate(follower, context)
        elif reply.retry_from is not None and progress.back_off(reply.retry_from):
            self.replicate(follower, context)

    def advance_commit(self, context: RaftContext) -> None:
        matches = [self.log.last_index] + [p.match_index for p in self.progress.values()]
        index = sorted(matches, reverse=True)[self.quorum - 1]
        if self.log.term_at(index) == self.current_term:
            self.commit(index, context)

    # 복제: 팔로워

    def on_append_entries(
        self, request: AppendEntries, leader: NodeId, context: RaftContext
    ) -> None:
        if request.term < self.current_term:
            context.send(AppendEntriesReply(self.current_term, False), to=leader)
            return
        self.follow(leader, context)

        prev = request.prev_log_index
        if prev >= self.log.base and self.log.term_at(prev) != request.prev_log_term:
            if prev > self.log.last_index:
                retry_from = self.log.last_index + 1
            else:
                retry_from = self.log.first_index_of_term(prev)
            reply = AppendEntriesReply(self.current_term, False, retry_from=retry_from)
            context.send(reply, to=leader)
            return

        if self.log.merge(prev, request.entries):
            self.save_log(context)
        matched = prev + len(request.entries)
        self.commit(min(request.leader_commit, matched), context)
        context.send(AppendEntriesReply(self.current_term, True, matched), to=leader)

    def on_install_snapshot(
        self, request: InstallSnapshot, leader: NodeId, context: RaftContext
    ) -> None:
        if request.term < self.current_term:
            context.send(AppendEntriesReply(self.current_term, False), to=leader)
            return
        self.follow(leader, context)
        snapshot = request.snapshot
        if snapshot.last_index > self.commit_index:
            self.log.install(snapshot)
            self.save_log(context)
            self.restore(context)
        context.send(AppendEntriesReply(self.current_term, True, snapshot.last_index), to=leader)
