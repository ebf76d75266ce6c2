"""A node of a leaderless store (DeCandia and others, "Dynamo", 2007, 4.5)."""

from functools import reduce

from labkit import Disk, NodeId, Token
from labkit.placement import PlacementHash
from labkit.store import (
    REPLICAS,
    Failed,
    Found,
    Get,
    Linearizable,
    Locate,
    MembershipView,
    Put,
    Replicas,
    Sloppy,
    StoreContext,
    Stored,
    StoreNode,
    StoreReply,
    StoreRequest,
    StoreStatus,
    Unknown,
)

from store.hash_ring import HashRing
from store.messages import (
    Forward,
    Message,
    Offer,
    Outcome,
    Read,
    ReadReply,
    Ready,
    Replicate,
    Replicated,
)
from store.operation import Forwarded, Forwarder, Offering, Operation, Reading, Replicating
from store.record import Record

# Fires when it is time to resend to the replicas that have not replied.
RETRY_TIMER = "retry"
RETRY_INTERVAL_MS = 200
# How long an operation is retried. Every request needs a reply within 3 s.
TIMEOUT_MS = 1200
# Separates records from anything else on disk, because clients may use any string as a key.
RECORD_PREFIX = "key/"


def merge_replies(replies: dict[NodeId, Record]) -> Record:
    return reduce(Record.merged, replies.values(), Record())


class StoreServer(StoreNode[Message]):
    """Any node accepts any request, and contacts the key's replicas."""

    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.id = node_id
        self.ring = HashRing(PlacementHash())
        for member in members:
            self.ring.add(member, 1)
        # This node's records, by key.
        self.records: dict[str, Record] = {}
        # The pending operations, by number.
        self.operations: dict[int, Operation] = {}
        self.last_operation = 0
        # The unused tickets that this node has issued, each with the uptime at which it expires.
        self.tickets: dict[int, float] = {}
        self.is_retry_timer_running = False

    def status(self) -> StoreStatus:
        """Shown in diagrams and never checked. `open` is the number of pending client requests."""
        return StoreStatus(keys=len(self.records), open=len(self.operations))

    def replicas(self, key: str) -> list[NodeId]:
        """The nodes that hold a key's replicas."""
        return self.ring.preference_list(key, REPLICAS)

    def record(self, key: str) -> Record:
        return self.records.get(key, Record())

    def store(self, key: str, record: Record, context: StoreContext) -> None:
        """Merges a record into this node's own, and persists it. Call it before you acknowledge."""
        merged = self.record(key).merged(record)
        if merged != self.records.get(key):
            self.records[key] = merged
            context.persist(RECORD_PREFIX + key, merged)

    # Events

    def start(self, disk: Disk, context: StoreContext) -> None:
        """Called on every start and restart. `disk` holds what was persisted before."""
        for name in disk:
            if name.startswith(RECORD_PREFIX):
                self.records[name.removeprefix(RECORD_PREFIX)] = disk[name]
        # Replies to an earlier incarnation must not match a new operation.
        self.last_operation = context.randint(1, 2**40)

    def timer_fired(self, timer: str, context: StoreContext) -> None:
        """Called when a timer fires. Setting a running timer replaces its deadline."""
        if timer == RETRY_TIMER:
            self.retry_operations(context)

    def handle(self, request: StoreRequest, token: Token, context: StoreContext) -> None:
        match request:
            case Get(quorum=Linearizable()) | Put(quorum=Linearizable()):
                self.handle_linearizable(request, token, context)
            case Get():
                self.read(request, token, context)
            case Put():
                self.write(request, token, context)
            case Locate(key):
                context.reply(Replicas(self.replicas(key)), to=token)
            case MembershipView():
                self.adopt(request, token, context)

    def receive(self, message: Message, sender: NodeId, context: StoreContext) -> None:
        match message:
            case Read():
                self.on_read(message, sender, context)
            case ReadReply():
                self.on_read_reply(message, sender, context)
            case Replicate():
                self.on_replicate(message, sender, context)
            case Replicated():
                self.on_replicated(message, sender, context)
            case Offer():
                self.on_offer(message, sender, context)
            case Ready():
                self.on_ready(message, sender, context)
            case Forward():
                self.on_forward(message, sender, context)
            case Outcome():
                self.on_outcome(message, context)
            case _:
                raise NotImplementedError(f"receive({type(message).__name__})")

    # Reading

    def read(self, get: Get, token: Token, context: StoreContext) -> None:
        """Handles a get: asks the key's replicas, and replies once a quorum has responded."""
        reading = Reading()
        operation = self.open(get, token, reading, context)
        self.continue_read(operation, reading, context)
        if self.id in self.replicas(get.key):
            self.on_read_reply(ReadReply(self.record(get.key), operation.number), self.id, context)

    def continue_read(self, operation: Operation, reading: Reading, context: StoreContext) -> None:
        """Asks the other replicas that have not replied yet. Also called on each retry."""
        others = [node for node in self.replicas(operation.key) if node != self.id]
        missing = [node for node in others if node not in reading.replies]
        context.send(Read(operation.key, operation.number), to=missing)

    def on_read(self, request: Read, sender: NodeId, context: StoreContext) -> None:
        context.send(ReadReply(self.record(request.key), request.operation), to=sender)

    def on_read_reply(self, reply: ReadReply, replica: NodeId, context: StoreContext) -> None:
        operation = self.operations.get(reply.operation)
        if operation is None or not isinstance(operation.phase, Reading):
            return
        replies = operation.phase.replies
        replies[replica] = reply.record
        if len(replies) < operation.quorum.count:
            return
        merged = merge_replies(replies)
        # Stage 2D adds read repair. Until then, a read ends as soon as it has its quorum.
        self.finish(operation, Found(merged.siblings(), merged.context()), context)

    # Writing

    def write(self, put: Put, token: Token, context: StoreContext) -> None:
        """Handles a put or a deletion: replicates it, and replies once a quorum has persisted it.

        If this node is not a replica of the key, it forwards the write to one that is.
        """
        if self.id in self.replicas(put.key):
            self.accept(put, token, context)
        else:
            # Any replica may be slow or down, so find a responsive one before forwarding.
            operation = self.open(put, token, Offering(put), context)
            context.send(Offer(operation.number), to=self.replicas(put.key))

    def accept(self, put: Put, caller: Token | Forwarder, context: StoreContext) -> None:
        """Adds the version to this replica's record, persists it, and sends it to the others."""
        record = self.record(put.key).added(put.version, put.context, self.id)
        self.store(put.key, record, context)
        replicating = Replicating(record, confirmed=set())
        operation = self.open(put, caller, replicating, context)
        self.on_replicated(Replicated(operation.number), self.id, context)
        self.replicate(operation, replicating, context)

    def replicate(self, operation: Operation, phase: Replicating, context: StoreContext) -> None:
        """Sends the record to the replicas that have not confirmed it. Also called on a retry."""
        missing = [node for node in self.replicas(operation.key) if node not in phase.confirmed]
        context.send(Replicate(operation.key, phase.record, operation.number), to=missing)

    def on_replicate(self, request: Replicate, sender: NodeId, context: StoreContext) -> None:
        # Persist first, because the node can crash between the two effects.
        self.store(request.key, request.record, context)
        context.send(Replicated(request.operation), to=sender)

    def on_replicated(self, reply: Replicated, replica: NodeId, context: StoreContext) -> None:
        operation = self.operations.get(reply.operation)
        if operation is None or not isinstance(operation.phase, Replicating):
            return
        confirmed = operation.phase.confirmed
        confirmed.add(replica)
        if len(confirmed) < operation.quorum.count:
            return
        self.answer(operation, Stored(), context)
        if confirmed.issuperset(self.replicas(operation.key)):
            del self.operations[operation.number]

    # Forwarding

    def on_offer(self, offer: Offer, coordinator: NodeId, context: StoreContext) -> None:
        ticket = context.randint(1, 2**40)
        self.tickets[ticket] = context.uptime_ms + TIMEOUT_MS
        # The retry timer also removes expired tickets.
        self.start_retry_timer(context)
        context.send(Ready(ticket, offer.operation), to=coordinator)

    def on_ready(self, ready: Ready, replica: NodeId, context: StoreContext) -> None:
        """Only the first replica gets the write. If two did, it would act like two writes."""
        operation = self.operations.get(ready.operation)
        if operation is not None and isinstance(operation.phase, Offering):
            put = operation.phase.put
            operation.phase = Forwarded(put, replica, ready.ticket)
            context.send(Forward(put, ready.ticket, operation.number), to=replica)

    def on_forward(self, forward: Forward, coordinator: NodeId, context: StoreContext) -> None:
        # A ticket is valid once, so a duplicate of this message is ignored.
        if self.tickets.pop(forward.ticket, None) is not None:
            self.accept(forward.put, Forwarder(coordinator, forward.operation), context)

    def on_outcome(self, outcome: Outcome, context: StoreContext) -> None:
        if operation := self.operations.get(outcome.operation):
            self.finish(operation, outcome.reply, context)

    # Operation numbers, replies, retries and timeouts

    def open(
        self,
        request: Get | Put,
        caller: Token | Forwarder,
        phase: Reading | Replicating | Offering,
        context: StoreContext,
    ) -> Operation:
        """Adds a pending operation."""
        self.last_operation += 1
        number = self.last_operation
        operation = Operation(number, request.key, request.quorum, caller, context.uptime_ms, phase)
        self.operations[number] = operation
        self.start_retry_timer(context)
        return operation

    def answer(self, operation: Operation, reply: StoreReply, context: StoreContext) -> None:
        """Replies to the operation's caller, unless it already has a reply."""
        if operation.is_answered:
            return
        operation.is_answered = True
        if isinstance(operation.caller, Token):
            context.reply(reply, to=operation.caller)
        else:
            context.send(Outcome(reply, operation.caller.operation), to=operation.caller.node)

    def finish(self, operation: Operation, reply: StoreReply, context: StoreContext) -> None:
        """Like `answer`, but also removes the operation, so that later messages are ignored."""
        self.answer(operation, reply, context)
        del self.operations[operation.number]

    def start_retry_timer(self, context: StoreContext) -> None:
        # Setting a running timer postpones it, so on a busy node it would never fire.
        if not self.is_retry_timer_running:
            self.is_retry_timer_running = True
            context.set_timer(RETRY_TIMER, after_ms=RETRY_INTERVAL_MS)

    def retry_operations(self, context: StoreContext) -> None:
        self.is_retry_timer_running = False
        now = context.uptime_ms
        # A retry may remove its operation, so iterate over a copy.
        for operation in list(self.operations.values()):
            age_ms = now - operation.started_ms
            if age_ms >= TIMEOUT_MS:
                self.time_out(operation, context)
            # All operations share one timer, so this one may have only just started.
            elif age_ms >= RETRY_INTERVAL_MS / 2:
                self.retry(operation, context)
        self.tickets = {ticket: end for ticket, end in self.tickets.items() if end > now}
        if self.operations or self.tickets:
            self.start_retry_timer(context)

    def time_out(self, operation: Operation, context: StoreContext) -> None:
        # A write that no replica has received can never take effect.
        may_take_effect = isinstance(operation.phase, Replicating | Forwarded)
        self.finish(operation, Unknown() if may_take_effect else Failed(), context)

    def retry(self, operation: Operation, context: StoreContext) -> None:
        match operation.phase:
            case Reading():
                self.continue_read(operation, operation.phase, context)
            case Replicating():
                self.replicate(operation, operation.phase, context)
            case Offering():
                context.send(Offer(operation.number), to=self.replicas(operation.key))
            case Forwarded(put, replica, ticket):
                context.send(Forward(put, ticket, operation.number), to=replica)
        if isinstance(operation.quorum, Sloppy) and not operation.is_answered:
            self.use_fallback_replicas(operation, context)

    # Later stages

    def use_fallback_replicas(self, operation: Operation, context: StoreContext) -> None:
        """Called on each retry of an operation that lacks its sloppy quorum (stage 2E)."""
        raise NotImplementedError

    def adopt(self, view: MembershipView, token: Token, context: StoreContext) -> None:
        """Handles a view (stage 2F): the current members and, during a change, the next ones.

        Reply once the new owners have confirmed every record that this node must transfer.
        """
        raise NotImplementedError

    def handle_linearizable(self, request: Get | Put, token: Token, context: StoreContext) -> None:
        """Handles a get or a put whose quorum is `Linearizable()` (stage 2G)."""
        raise NotImplementedError
