"""A consumer group client for the services of stages 3C, 3F and 3G. You may change its design."""

from collections.abc import Iterable
from dataclasses import dataclass, field

from labkit.events.log import (
    Assigned,
    Commit,
    Committed,
    ConsumerGroup,
    GetOffsets,
    Join,
    LogRecord,
    LogReply,
    LogRequest,
    Offsets,
    Partition,
    Poll,
    Records,
    Refused,
)
from labkit.events.messages import LOG, Ask, ServiceContext

TICK_TIMER = "tick"
POLL_LIMIT = 10


@dataclass(frozen=True, slots=True)
class Batch:
    """Records from one partition. The service persists their result, and then calls `finish`."""

    group: ConsumerGroup
    partition: int
    records: list[LogRecord]
    next_offset: int
    """The next offset to poll, which is also the offset to commit."""


@dataclass
class Membership:
    """What the consumer knows about one of its groups. Offsets are by partition number."""

    group: ConsumerGroup
    generation: int = -1
    partitions: list[int] = field(default_factory=list)
    next_offsets: dict[int, int] | None = None
    """Where to poll next, or None while the committed offsets are unknown."""
    committed: dict[int, int] = field(default_factory=dict)


class EventConsumer:
    """Joins one group per topic, polls the assigned partitions, and commits what was processed.

    Each `tick` drops the pending calls and starts again with a join, which recovers from lost
    messages.
    """

    def __init__(self, groups: Iterable[ConsumerGroup], member: str) -> None:
        self.member = member
        self.memberships = {group.topic: Membership(group) for group in groups}
        # The unanswered requests since the last tick, by call id.
        self.pending: dict[int, LogRequest] = {}
        self.last_call = 0

    @property
    def partition_count(self) -> int:
        return sum([len(membership.partitions) for membership in self.memberships.values()])

    def start(self, context: ServiceContext) -> None:
        # A reply to a call from before the restart must not match a new call.
        self.last_call = context.randint(1, 2**40)
        self.tick(context)

    def tick(self, context: ServiceContext) -> None:
        """Sends the heartbeats, whose replies restart polling.

        The interval must allow three round trips: for the assignment, the offsets and the records.
        """
        self.pending.clear()
        for membership in self.memberships.values():
            self.ask(Join(membership.group, self.member), context)

    def receive(self, reply: LogReply, call: int, context: ServiceContext) -> Batch | None:
        """Handles a reply from the log. Returns a batch if there are records to process."""
        request = self.pending.pop(call, None)
        if isinstance(request, Poll):
            if isinstance(reply, Records) and reply.records:
                group = self.memberships[request.partition.topic].group
                return Batch(group, request.partition.number, reply.records, reply.next_offset)
        elif isinstance(request, (Join, GetOffsets, Commit)):
            self.on_group_reply(self.memberships[request.group.topic], request, reply, context)
        return None

    def finish(self, batch: Batch, context: ServiceContext) -> None:
        """Commits a batch whose result is persisted, and polls its partition again."""
        membership = self.memberships[batch.group.topic]
        if membership.next_offsets is None:
            return
        membership.next_offsets[batch.partition] = batch.next_offset
        self.commit(membership, {batch.partition: batch.next_offset}, context)
        self.poll(batch.group.topic, batch.partition, batch.next_offset, context)

    def on_group_reply(
        self, membership: Membership, request: LogRequest, reply: LogReply, context: ServiceContext
    ) -> None:
        match reply:
            case Assigned():
                if reply.generation != membership.generation:
                    membership.generation = reply.generation
                    membership.partitions = reply.partitions
                    membership.next_offsets = None
                self.advance(membership, context)
            case Offsets(offsets):
                membership.committed = offsets
                membership.next_offsets = {n: offsets.get(n, 0) for n in membership.partitions}
                self.advance(membership, context)
            case Committed() if isinstance(request, Commit):
                for number, offset in request.offsets.items():
                    membership.committed[number] = max(offset, membership.committed.get(number, 0))
            case Refused():
                # The group has rebalanced. Stop polling until the next join returns the assignment.
                membership.next_offsets = None

    def advance(self, membership: Membership, context: ServiceContext) -> None:
        """Fetches the committed offsets if they are unknown, or retries lost commits and polls."""
        if membership.next_offsets is None:
            self.ask(GetOffsets(membership.group), context)
            return
        uncommitted = {
            number: offset
            for number, offset in membership.next_offsets.items()
            if offset > membership.committed.get(number, 0)
        }
        if uncommitted:
            self.commit(membership, uncommitted, context)
        for number, offset in membership.next_offsets.items():
            self.poll(membership.group.topic, number, offset, context)

    def poll(self, topic: str, number: int, offset: int, context: ServiceContext) -> None:
        self.ask(Poll(Partition(topic, number), offset, POLL_LIMIT), context)

    def commit(
        self, membership: Membership, offsets: dict[int, int], context: ServiceContext
    ) -> None:
        self.ask(Commit(membership.group, self.member, membership.generation, offsets), context)

    def ask(self, request: LogRequest, context: ServiceContext) -> None:
        self.last_call += 1
        self.pending[self.last_call] = request
        context.send(Ask(request, self.last_call), to=LOG)
