"""Runs gets and puts against a key's replicas (Dynamo, 4.5)."""

from functools import reduce

from labkit import NodeId, Token
from labkit.store import (
    REPLICAS,
    Failed,
    Found,
    Get,
    Linearizable,
    Put,
    Sloppy,
    StoreContext,
    Stored,
    StoreReply,
    Strict,
    Unknown,
)

from store.messages import (
    Forward,
    Offer,
    Outcome,
    Read,
    ReadReply,
    Ready,
    Repair,
    Replicate,
    Replicated,
    StoreHint,
)
from store.operation import Forwarded, Forwarder, Offering, Operation, Reading, Replicating
from store.record import Record
from store.storage import Storage

RETRY_TIMER = "retry"
RETRY_INTERVAL_MS = 200
# A linearizable put is two operations in a row, and needs a reply within 3 s.
TIMEOUT_MS = 1200


def merge_replies(replies: dict[NodeId, Record]) -> Record:
    return reduce(Record.merged, replies.values(), Record())


class Coordinator:
    """The pending operations of one node. A crash erases them."""

    def __init__(self, storage: Storage) -> None:
        self.id = storage.id
        self.storage = storage
        self.operations: dict[int, Operation] = {}
        self.last_operation = 0
        # The unused tickets that this node has issued, each with the uptime at which it expires.
        self.tickets: dict[int, float] = {}

    def start(self, context: StoreContext) -> None:
        # Replies to an earlier incarnation must not match a new operation.
        self.last_operation = context.randint(1, 2**40)

    def replicas(self, key: str) -> tuple[NodeId, ...]:
        return self.storage.membership.replicas(key)

    # Reading

    def read(self, get: Get, token: Token, context: StoreContext) -> None:
        reading = Reading()
        operation = self.open(get, token, reading, context)
        self.ask(operation, reading, self.replicas(get.key), context)

    def ask(
        self,
        operation: Operation,
        reading: Reading,
        nodes: tuple[NodeId, ...],
        context: StoreContext,
    ) -> None:
        """Asks those of the nodes for their records that have not replied yet."""
        missing = [node for node in nodes if node != self.id and node not in reading.replies]
        context.send(Read(operation.key, operation.number), to=missing)
        if self.id in nodes:
            reply = ReadReply(self.storage.known(operation.key), operation.number)
            self.on_read_reply(reply, self.id, context)

    def retry_read(self, operation: Operation, reading: Reading, context: StoreContext) -> None:
        nodes = self.replicas(operation.key)
        if isinstance(operation.quorum, Sloppy):
            nodes += self.storage.membership.fallbacks(operation.key)
        self.ask(operation, reading, nodes, context)

    def on_read_reply(self, reply: ReadReply, node: NodeId, context: StoreContext) -> None:
        operation = self.operations.get(reply.operation)
        if operation is None or not isinstance(operation.phase, Reading):
            return
        reading = operation.phase
        reading.replies[node] = reply.record
        if not operation.is_answered and self.storage.membership.is_quorum(
            reading.replies, operation.quorum, operation.key
        ):
            if isinstance(operation.quorum, Linearizable):
                self.start_second_round(operation, reading, context)
                return
            merged = merge_replies(reading.replies)
            self.answer(operation, Found(merged.siblings(), merged.context()), context)
        if all(replica in reading.replies for replica in self.replicas(operation.key)):
            self.end_read(operation, reading, context)

    def end_read(self, operation: Operation, reading: Reading, context: StoreContext) -> None:
        """Ends a read, and repairs the replicas whose replies were stale (Dynamo, 5)."""
        self.finish(operation, Failed(), context)
        merged = merge_replies(reading.replies)
        for replica in self.replicas(operation.key):
            if replica not in reading.replies or reading.replies[replica] == merged:
                continue
            if replica == self.id:
                self.storage.merge(operation.key, merged, context)
            else:
                context.send(Repair(operation.key, merged), to=replica)

    def restart_reads(self, context: StoreContext) -> None:
        """Discards the replies from before a new view, including those still in flight.

        A new owner may have replied before it received the key.
        """
        for operation in list(self.operations.values()):
            if isinstance(operation.phase, Reading):
                del self.operations[operation.number]
                operation.number = self.next_number()
                self.operations[operation.number] = operation
                operation.phase.replies.clear()
                self.retry_read(operation, operation.phase, context)

    # Writing

    def write(self, put: Put, caller: Token | Forwarder, context: StoreContext) -> None:
        if isinstance(put.quorum, Linearizable):
            reading = Reading(put)
            self.retry_read(self.open(put, caller, reading, context), reading, context)
        elif self.storage.is_replica(put.key):
            self.accept(put, caller, context)
        else:
            # Any replica may be slow or down, so find a responsive one before forwarding.
            operation = self.open(put, caller, Offering(put), context)
            context.send(Offer(operation.number), to=self.replicas(put.key))

    def accept(self, put: Put, caller: Token | Forwarder, context: StoreContext) -> None:
        """Assigns the write's dot, persists the record, and sends it to the other replicas."""
        record = self.storage.record(put.key).added(put.version, put.context, self.storage.issuer)
        self.storage.store(put.key, record, context)
        replicating = Replicating(record, {self.id})
        operation = self.open(put, caller, replicating, context)
        others = [node for node in self.replicas(put.key) if node != self.id]
        context.send(Replicate(put.key, record, operation.number), to=others)
        self.answer_if_stored(operation, replicating, context)

    def on_replicated(self, reply: Replicated, node: NodeId, context: StoreContext) -> None:
        operation = self.operations.get(reply.operation)
        if operation is not None and isinstance(operation.phase, Replicating):
            operation.phase.confirmed.add(node)
            self.answer_if_stored(operation, operation.phase, context)

    def answer_if_stored(
        self, operation: Operation, replicating: Replicating, context: StoreContext
    ) -> None:
        record, confirmed = replicating.record, replicating.confirmed
        is_complete = confirmed.issuperset(self.replicas(operation.key))
        if not operation.is_answered and (
            is_complete
            or self.storage.membership.is_quorum(confirmed, operation.quorum, operation.key)
        ):
            # Only a get writes with a linearizable quorum. It returns the greatest sibling.
            if isinstance(operation.quorum, Linearizable):
                self.answer(operation, Found(record.siblings()[-1:], record.context()), context)
            else:
                self.answer(operation, Stored(), context)
        if is_complete:
            del self.operations[operation.number]

    def retry_write(
        self, operation: Operation, replicating: Replicating, context: StoreContext
    ) -> None:
        """Resends the record. For a sloppy quorum, each retry also asks other fallback replicas."""
        if operation.number not in self.operations:
            return
        key, record, confirmed = operation.key, replicating.record, replicating.confirmed
        missing = [node for node in self.replicas(key) if node not in confirmed]
        context.send(Replicate(key, record, operation.number), to=missing)
        if not isinstance(operation.quorum, Sloppy) or len(confirmed) >= REPLICAS:
            return
        fallbacks = self.storage.membership.fallbacks(key)
        if not fallbacks:
            return
        for index, replica in enumerate(missing):
            fallback = fallbacks[(operation.retries + index) % len(fallbacks)]
            if fallback == self.id:
                self.storage.merge_hint(replica, key, record, context)
                self.on_replicated(Replicated(operation.number), self.id, context)
            else:
                context.send(StoreHint(key, record, replica, operation.number), to=fallback)

    # Writing a key of which this node is not a replica

    def on_offer(self, offer: Offer, coordinator: NodeId, context: StoreContext) -> None:
        ticket = context.randint(1, 2**40)
        self.tickets[ticket] = context.uptime_ms + TIMEOUT_MS
        self.start_retry_timer(context)
        context.send(Ready(ticket, offer.operation), to=coordinator)

    def on_ready(self, ready: Ready, replica: NodeId, context: StoreContext) -> None:
        """Only the first replica gets the write. If two accepted it, it would have two dots."""
        operation = self.operations.get(ready.operation)
        if operation is not None and isinstance(operation.phase, Offering):
            put = operation.phase.put
            operation.phase = Forwarded(put, replica, ready.ticket)
            context.send(Forward(put, ready.ticket, operation.number), to=replica)

    def on_forward(self, forward: Forward, coordinator: NodeId, context: StoreContext) -> None:
        # A ticket is valid once, so a duplicate of this message is ignored.
        if self.tickets.pop(forward.ticket, None) is not None:
            self.write(forward.put, Forwarder(coordinator, forward.operation), context)

    def on_outcome(self, outcome: Outcome, context: StoreContext) -> None:
        if operation := self.operations.get(outcome.operation):
            self.finish(operation, outcome.reply, context)

    def accept_as_fallback(self, operation: Operation, put: Put, context: StoreContext) -> None:
        """No replica responds to a sloppy write, so this node accepts it as a hint."""
        replica = self.replicas(put.key)[0]
        hint = self.storage.hint(replica, put.key) or Record()
        record = hint.added(put.version, put.context, self.storage.new_issuer(context))
        self.storage.merge_hint(replica, put.key, record, context)
        operation.phase = Replicating(record, {self.id})
        self.answer_if_stored(operation, operation.phase, context)
        self.retry_write(operation, operation.phase, context)

    # Linearizable requests (Attiya, Bar-Noy and Dolev, 1995; Lynch and Shvartsman, 1997)

    def start_second_round(
        self, operation: Operation, reading: Reading, context: StoreContext
    ) -> None:
        """A majority has replied. A put replaces all that it found, and a get writes it back."""
        merged = merge_replies(reading.replies)
        if put := reading.put:
            del self.operations[operation.number]
            informed = Put(put.key, put.version, merged.context(), Strict(put.quorum.count))
            self.write(informed, operation.caller, context)
            return
        confirmed = {node for node, record in reading.replies.items() if record == merged}
        if self.storage.is_replica(operation.key):
            self.storage.merge(operation.key, merged, context)
            confirmed.add(self.id)
        operation.phase = Replicating(merged, confirmed)
        self.answer_if_stored(operation, operation.phase, context)
        self.retry_write(operation, operation.phase, context)

    # Operation numbers, replies, retries and timeouts

    def next_number(self) -> int:
        self.last_operation += 1
        return self.last_operation

    def open(
        self,
        request: Get | Put,
        caller: Token | Forwarder,
        phase: Reading | Replicating | Offering,
        context: StoreContext,
    ) -> Operation:
        number = self.next_number()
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
        # Setting a running timer postpones it, so only the first operation or ticket sets it.
        if len(self.operations) + len(self.tickets) == 1:
            context.set_timer(RETRY_TIMER, after_ms=RETRY_INTERVAL_MS)

    def on_retry_timer(self, context: StoreContext) -> None:
        now = context.uptime_ms
        for operation in list(self.operations.values()):
            # All operations share one timer, so this one may have only just started.
            if now - operation.started_ms >= RETRY_INTERVAL_MS / 2:
                operation.retries += 1
                self.retry(operation, context)
        self.tickets = {ticket: end for ticket, end in self.tickets.items() if end > now}
        if self.operations or self.tickets:
            context.set_timer(RETRY_TIMER, after_ms=RETRY_INTERVAL_MS)

    def retry(self, operation: Operation, context: StoreContext) -> None:
        has_timed_out = context.uptime_ms - operation.started_ms >= TIMEOUT_MS
        match operation.phase:
            case Reading() as reading if has_timed_out or operation.is_answered:
                self.end_read(operation, reading, context)
            case Reading() as reading:
                self.retry_read(operation, reading, context)
            case Replicating() if has_timed_out:
                is_get = isinstance(operation.quorum, Linearizable)
                self.finish(operation, Failed() if is_get else Unknown(), context)
            case Replicating() as replicating:
                self.retry_write(operation, replicating, context)
            case Offering() if has_timed_out:
                # No replica has received the write, so it can never take effect.
                self.finish(operation, Failed(), context)
            case Offering(put) if isinstance(put.quorum, Sloppy):
                self.accept_as_fallback(operation, put, context)
            case Offering():
                context.send(Offer(operation.number), to=self.replicas(operation.key))
            case Forwarded() if has_timed_out:
                self.finish(operation, Unknown(), context)
            case Forwarded(put, replica, ticket):
                context.send(Forward(put, ticket, operation.number), to=replica)
