"""A broker of a partitioned log (stage 3A; Kreps, Narkhede and Rao, "Kafka", 2011)."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import TypeAlias

from labkit import Disk, NodeId, Token
from labkit.events.log import (
    PARTITION_COUNT,
    Append,
    Appended,
    Assigned,
    Commit,
    Committed,
    ConsumerGroup,
    GetOffsets,
    Join,
    Leave,
    Left,
    LogContext,
    LogNode,
    LogReply,
    LogRequest,
    LogStatus,
    Offsets,
    Partition,
    Poll,
    Refused,
    Retain,
    Retained,
    Unknown,
    hash_text,
)

from events.group_state import GroupState
from events.log_messages import Forward, ForwardReply, LogMessage, Release, Remove, Task
from events.partition_log import PartitionLog

RETRY_TIMER = "retry"
RETRY_MS = 150
CALL_TIMEOUT_MS = 2000
SESSION_TIMEOUT_MS = 1500


@dataclass(frozen=True, slots=True)
class RemoteCaller:
    """Another broker that waits for a reply."""

    node: NodeId
    call: int


Caller: TypeAlias = Token | RemoteCaller


@dataclass(frozen=True, slots=True)
class Call:
    """A forwarded task that has no reply yet."""

    task: Task
    owner: NodeId
    caller: Caller
    deadline_ms: float


class LogServer(LogNode[LogMessage]):
    """Accepts any request, and forwards it if another broker is responsible for it.

    Each partition is stored on one broker. The owner of a topic's first partition also
    coordinates the topic's groups.
    """

    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.id = node_id
        self.members = sorted(members)

        # Persistent state
        self.partitions: dict[Partition, PartitionLog] = {}
        self.groups: dict[ConsumerGroup, GroupState] = {}

        # Volatile state
        self.calls: dict[int, Call] = {}
        self.last_call = 0
        self.heartbeats_ms: dict[ConsumerGroup, dict[str, float]] = {}

    def status(self) -> LogStatus:
        return LogStatus(
            records=sum([len(log.records) for log in self.partitions.values()]),
            open=len(self.calls),
            generation=max([state.generation for state in self.groups.values()], default=0),
        )

    # Ownership

    def partition_of(self, key: str, topic: str) -> Partition:
        """Every process must compute the same partition, which rules out `hash`."""
        return Partition(topic, hash_text(key) % PARTITION_COUNT)

    def owner(self, partition: Partition) -> NodeId:
        return self.members[(hash_text(partition.topic) + partition.number) % len(self.members)]

    def coordinator(self, topic: str) -> NodeId:
        return self.owner(Partition(topic, 0))

    def broker_for(self, task: Task) -> NodeId:
        match task:
            case Append():
                return self.owner(self.partition_of(task.key, task.topic))
            case Poll() | Retain() | Remove():
                return self.owner(task.partition)
            case Release():
                return self.coordinator(task.partition.topic)
            case Join() | Leave() | Commit() | GetOffsets():
                return self.coordinator(task.group.topic)

    # Events

    def start(self, disk: Disk, context: LogContext) -> None:
        for partition in disk.get("partitions", []):
            self.partitions[partition] = disk[str(partition)]
        self.groups = disk.get("groups", {})
        # Every member gets a full session timeout.
        for group, state in self.groups.items():
            self.heartbeats_ms[group] = dict.fromkeys(state.members, context.uptime_ms)
        # A reply to a call from before the restart must not match a new call.
        self.last_call = context.randint(1, 2**40)

    def handle(self, request: LogRequest, token: Token, context: LogContext) -> None:
        self.route(request, token, context)

    def receive(self, message: LogMessage, sender: NodeId, context: LogContext) -> None:
        match message:
            case Forward():
                self.route(message.task, RemoteCaller(sender, message.call), context)
            case ForwardReply():
                if call := self.calls.pop(message.call, None):
                    self.reply(message.reply, call.caller, context)

    def timer_fired(self, timer: str, context: LogContext) -> None:
        for call_id, call in list(self.calls.items()):
            if context.uptime_ms < call.deadline_ms:
                context.send(Forward(call.task, call_id), to=call.owner)
            else:
                del self.calls[call_id]
                self.reply(Unknown(), call.caller, context)
        if self.calls:
            context.set_timer(RETRY_TIMER, RETRY_MS)

    # Routing

    def route(self, task: Task, caller: Caller, context: LogContext) -> None:
        broker = self.broker_for(task)
        if broker == self.id:
            self.execute(task, caller, context)
            return
        # If every new call reset the timer, it would never fire on a busy broker.
        if not self.calls:
            context.set_timer(RETRY_TIMER, RETRY_MS)
        self.last_call += 1
        self.calls[self.last_call] = Call(task, broker, caller, context.uptime_ms + CALL_TIMEOUT_MS)
        context.send(Forward(task, self.last_call), to=broker)

    def reply(self, reply: LogReply, caller: Caller, context: LogContext) -> None:
        if isinstance(caller, Token):
            context.reply(reply, to=caller)
        else:
            context.send(ForwardReply(reply, caller.call), to=caller.node)

    def execute(self, task: Task, caller: Caller, context: LogContext) -> None:
        match task:
            case Append():
                self.reply(self.append(task, context), caller, context)
            case Poll(partition, offset, limit):
                self.reply(self.log_of(partition).poll(offset, limit), caller, context)
            case Join():
                self.reply(self.join(task, context), caller, context)
            case Leave(group, member):
                self.set_members(group, self.live_members(group, context) - {member}, context)
                self.reply(Left(), caller, context)
            case Commit():
                self.reply(self.commit(task, context), caller, context)
            case GetOffsets(group):
                self.reply(Offsets(self.groups.get(group, GroupState()).offsets), caller, context)
            case Retain(partition, last):
                # Unlike a count, an offset deletes no new records if the message arrives late.
                before = self.log_of(partition).offset_of_last(last)
                self.route(Release(partition, before), caller, context)
            case Release(partition, before):
                before = min([before, *self.committed_offsets(partition)])
                self.route(Remove(partition, before), caller, context)
            case Remove(partition, before):
                log = self.log_of(partition)
                log.remove_before(before)
                self.store(partition, log, context)
                self.reply(Retained(log.start), caller, context)

    # Partitions

    def log_of(self, partition: Partition) -> PartitionLog:
        return self.partitions.get(partition) or PartitionLog()

    def append(self, request: Append, context: LogContext) -> Appended:
        partition = self.partition_of(request.key, request.topic)
        log = self.log_of(partition)
        offset = log.append(request.key, request.value)
        self.store(partition, log, context)
        return Appended(partition, offset)

    def store(self, partition: Partition, log: PartitionLog, context: LogContext) -> None:
        context.persist(str(partition), log)
        if partition not in self.partitions:
            self.partitions[partition] = log
            context.persist("partitions", list(self.partitions))

    # Groups

    def join(self, request: Join, context: LogContext) -> Assigned:
        group, member = request.group, request.member
        state = self.set_members(group, self.live_members(group, context) | {member}, context)
        self.heartbeats_ms[group][member] = context.uptime_ms
        return Assigned(state.generation, state.partitions_of(member))

    def commit(self, request: Commit, context: LogContext) -> Committed | Refused:
        state = self.set_members(request.group, self.live_members(request.group, context), context)
        if not state.accepts(request):
            return Refused(state.generation)
        state.commit(request.offsets)
        context.persist("groups", self.groups)
        return Committed()

    def live_members(self, group: ConsumerGroup, context: LogContext) -> set[str]:
        """Sessions expire when a request arrives. No client can tell that from a timer."""
        oldest_ms = context.uptime_ms - SESSION_TIMEOUT_MS
        heartbeats = self.heartbeats_ms.get(group, {})
        return {member for member, time_ms in heartbeats.items() if time_ms >= oldest_ms}

    def set_members(
        self, group: ConsumerGroup, members: Iterable[str], context: LogContext
    ) -> GroupState:
        state = self.groups.get(group) or GroupState()
        if state.set_members(members):
            self.groups[group] = state
            context.persist("groups", self.groups)
            heartbeats = self.heartbeats_ms.get(group, {})
            self.heartbeats_ms[group] = {
                member: time_ms for member, time_ms in heartbeats.items() if member in state.members
            }
        return state

    def committed_offsets(self, partition: Partition) -> list[int]:
        """The next offset to read, for each group that has ever joined the partition's topic."""
        return [
            state.offsets.get(partition.number, 0)
            for group, state in self.groups.items()
            if group.topic == partition.topic
        ]
