"""Hands parcels to a carrier, with a dead-letter queue and backpressure (stage 3F)."""

from collections.abc import Iterator
from contextlib import contextmanager

from labkit import Disk, NodeId, Token
from labkit.events.dispatch import (
    DEAD_LETTERS_TOPIC,
    DISPATCH_GROUP,
    DispatchContext,
    DispatchNode,
    DispatchRequest,
    DispatchStatus,
    GetHeldBack,
    HeldBack,
    Redrive,
    Redriving,
)
from labkit.events.log import Append, Appended
from labkit.events.messages import (
    CARRIER,
    LOG,
    Answer,
    Ask,
    HandOver,
    Rejected,
    ServiceMessage,
    TakenOver,
)

from events.consumer import TICK_TIMER, EventConsumer
from events.parcel_queues import ParcelQueues

TICK_MS = 100
# One poll per partition may still return 10 records, which makes at most 60 parcels in flight.
PAUSE_THRESHOLD = 20


class DispatchService(DispatchNode):
    """Keeps each customer's parcels in order. A poison parcel blocks only its own customer."""

    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.queues = ParcelQueues()
        self.consumer = EventConsumer([DISPATCH_GROUP], member=node_id)

    def status(self) -> DispatchStatus:
        return DispatchStatus(self.queues.in_flight(), self.queues.held_back())

    # Events

    def start(self, disk: Disk, context: DispatchContext) -> None:
        self.queues = disk.get("queues", self.queues)
        self.apply_backpressure()
        self.consumer.start(context)
        self.retry(context)

    def timer_fired(self, timer: str, context: DispatchContext) -> None:
        self.consumer.tick(context)
        self.retry(context)

    def receive(self, message: ServiceMessage, sender: NodeId, context: DispatchContext) -> None:
        match message:
            case Answer(reply=Appended()):
                if message.call == self.dead_letter_call and self.queues.dead_letters:
                    with self.transaction(context) as queues:
                        queues.remove_dead_letter()
            case Answer():
                if batch := self.consumer.receive(message.reply, message.call, context):
                    with self.transaction(context) as queues:
                        queues.add(batch.partition, batch.records)
                    self.consumer.finish(batch, context)
            case TakenOver(parcel_id):
                if parcel := self.queues.ready_with_id(parcel_id):
                    with self.transaction(context) as queues:
                        queues.accept(parcel)
            case Rejected(parcel_id):
                if parcel := self.queues.ready_with_id(parcel_id):
                    with self.transaction(context) as queues:
                        queues.reject(parcel)

    def handle(self, request: DispatchRequest, token: Token, context: DispatchContext) -> None:
        match request:
            case Redrive(customer):
                if self.queues.held_back_of(customer):
                    with self.transaction(context) as queues:
                        queues.redrive(customer)
                context.reply(Redriving(), to=token)
            case GetHeldBack(customer):
                context.reply(HeldBack(self.queues.held_back_of(customer)), to=token)

    # Parcels

    def retry(self, context: DispatchContext) -> None:
        """Sends again what was rejected or not answered."""
        for parcel in self.queues.ready():
            context.send(HandOver(parcel), to=CARRIER)
        self.send_dead_letter(context)
        context.set_timer(TICK_TIMER, TICK_MS)

    @contextmanager
    def transaction(self, context: DispatchContext) -> Iterator[ParcelQueues]:
        """Persists the queues after a change, and then sends what has become the first."""
        ready, first_dead_letter = self.queues.ready(), self.queues.dead_letters[:1]
        yield self.queues
        context.persist("queues", self.queues)
        self.apply_backpressure()
        for parcel in self.queues.ready():
            if parcel not in ready:
                context.send(HandOver(parcel), to=CARRIER)
        if self.queues.dead_letters[:1] != first_dead_letter:
            self.send_dead_letter(context)

    def apply_backpressure(self) -> None:
        self.consumer.is_paused = self.queues.in_flight() >= PAUSE_THRESHOLD

    # Dead letters

    @property
    def dead_letter_call(self) -> int:
        """The first dead letter's call id, which survives a restart. The consumer's are above 0."""
        return -1 - self.queues.written_count

    def send_dead_letter(self, context: DispatchContext) -> None:
        """Sends only the first one, so that no dead letter can overtake another."""
        if self.queues.dead_letters:
            parcel = self.queues.dead_letters[0]
            append = Append(DEAD_LETTERS_TOPIC, key=parcel.customer, value=parcel.id)
            context.send(Ask(append, self.dead_letter_call), to=LOG)
