"""A linearizable key-value service on top of Raft (section 8; thesis, chapter 6)."""

from collections import deque
from dataclasses import dataclass

from labkit import Disk, EntryMark, NodeId, PartResult, Token, decode, encode
from labkit.keyvalue import Get, KeyValueContext, KeyValueNode, KeyValueRequest, Unknown
from labkit.raft import (
    COMPACTION_ENTRIES,
    Accepted,
    Applied,
    NotLeader,
    RaftOutput,
    RaftReply,
    RaftStatus,
    Refused,
    Restored,
)

from raft.messages import Message
from raft.node import Raft
from raft.state_machine import StateMachine


@dataclass(slots=True)
class PendingWrite:
    """A write that waits until its entry is applied."""

    term: int
    token: Token


@dataclass(slots=True)
class PendingRead:
    """A read that waits until a round of heartbeats is confirmed and `index` is applied."""

    operation: Get
    round: int
    index: int
    token: Token


class KeyValueServer(KeyValueNode[Message]):
    """Writes go through the log. Reads only ask a majority whether this node still leads."""

    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.raft = Raft(node_id, members)
        self.state = StateMachine()

        # State on leaders. Writes are keyed by log index.
        self.leader_term: int | None = None
        self.no_op_index = 0
        self.writes: dict[int, PendingWrite] = {}
        self.reads: deque[PendingRead] = deque()

    def status(self) -> RaftStatus:
        return self.raft.status()

    def entry(self, index: int) -> EntryMark | None:
        return self.raft.entry(index)

    # Events

    def start(self, disk: Disk, context: KeyValueContext) -> None:
        self.process(context.run(self.raft.start, disk), context)

    def receive(self, message: Message, sender: NodeId, context: KeyValueContext) -> None:
        self.process(context.run(self.raft.receive, message, sender), context)

    def timer_fired(self, timer: str, context: KeyValueContext) -> None:
        self.process(context.run(self.raft.timer_fired, timer), context)

    def handle(self, request: KeyValueRequest, token: Token, context: KeyValueContext) -> None:
        if self.leader_term is None:
            context.reply(NotLeader(self.raft.leader), token)
        elif isinstance(request.operation, Get):
            self.read(request.operation, token, context)
        elif (reply := self.state.earlier_reply(request)) is not None:
            context.reply(reply, token)
        else:
            self.process(context.run(self.raft.propose, request.to_command(), token), context)

    def process(self, result: PartResult[RaftReply, RaftOutput], context: KeyValueContext) -> None:
        """Handles the replies, outputs and change of role from one of Raft's handlers."""
        for reply, token in result.replies:
            match reply:
                case Accepted():
                    self.writes[reply.index] = PendingWrite(reply.term, token)
                case NotLeader():
                    context.reply(reply, token)
                case Refused():
                    context.reply(NotLeader(), token)
        for output in result.outputs:
            match output:
                case Applied():
                    self.apply(output, context)
                case Restored():
                    self.state = decode(output.snapshot)
            context.output(output)

        raft = self.raft
        leader_term = raft.current_term if raft.leader == raft.id else None
        if leader_term != self.leader_term:
            self.on_leadership_change(leader_term, context)
        if self.reads:
            self.answer_reads(context)
        if result.outputs and raft.last_applied - raft.log.snapshot.index >= COMPACTION_ENTRIES:
            context.run(raft.compact, raft.last_applied, encode(self.state))

    def apply(self, entry: Applied, context: KeyValueContext) -> None:
        """Executes an entry, and replies to the client that waits for its index."""
        request = KeyValueRequest.from_command(entry.command) if entry.command else None
        reply = self.state.execute(request) if request else Unknown()
        if write := self.writes.pop(entry.index, None):
            # Another leader's entry may have replaced the client's.
            context.reply(reply if write.term == entry.term else Unknown(), write.token)

    def on_leadership_change(self, leader_term: int | None, context: KeyValueContext) -> None:
        """Tells the waiting clients to retry. A new leader then appends a no-op."""
        for write in self.writes.values():
            context.reply(Unknown(), write.token)
        for read in self.reads:
            context.reply(NotLeader(self.raft.leader), read.token)
        self.writes.clear()
        self.reads.clear()
        self.leader_term = leader_term
        if leader_term is not None:
            self.no_op_index = self.raft.log.last_index + 1
            self.process(context.run(self.raft.append_no_op), context)

    # Reads (thesis, 6.4)

    def read(self, operation: Get, token: Token, context: KeyValueContext) -> None:
        # A new leader's commit index may be out of date until its no-op commits.
        index = max(self.raft.commit_index, self.no_op_index)
        result = context.run(self.raft.send_heartbeats)
        self.reads.append(PendingRead(operation, self.raft.round, index, token))
        self.process(result, context)

    def answer_reads(self, context: KeyValueContext) -> None:
        """Rounds and indices only grow, so reads become ready in the order of their arrival."""
        confirmed, applied = self.raft.confirmed_round(), self.raft.last_applied
        while self.reads and self.reads[0].round <= confirmed and self.reads[0].index <= applied:
            read = self.reads.popleft()
            context.reply(self.state.store.apply(read.operation), read.token)
