"""Handles one step of every order, without an orchestrator (stage 3G)."""

from collections.abc import Iterator
from contextlib import contextmanager

from labkit import Disk, NodeId
from labkit.events.choreography import (
    MIN_STEP_TIMEOUT_MS,
    SagaStep,
    StepContext,
    StepEvent,
    StepNode,
    StepStatus,
)
from labkit.events.log import Append, Appended, ConsumerGroup
from labkit.events.messages import LOG, Answer, Ask, Compensated, Failed, Performed, ServiceMessage

from events.consumer import TICK_TIMER, Batch, EventConsumer
from events.step_ledger import Phase, StepLedger

TICK_MS = 100
TIMEOUT_TICKS = MIN_STEP_TIMEOUT_MS // TICK_MS + 3


class StepService(StepNode):
    """Performs its step when the previous one is done, and undoes it if the next is cancelled."""

    def __init__(self, step: SagaStep) -> None:
        self.ledger = StepLedger(step)
        neighbours = [self.ledger.before, self.ledger.after]
        groups = [ConsumerGroup(str(step), neighbour.topic) for neighbour in neighbours]
        self.consumer = EventConsumer(groups, member=str(step))
        # For how many ticks each order's step has been in progress, since the last restart.
        self.ticks: dict[str, int] = {}

    def status(self) -> StepStatus:
        phases = list(self.ledger.phases.values())
        done, cancelled = phases.count(Phase.DONE), phases.count(Phase.CANCELLED)
        return StepStatus(len(phases) - done - cancelled, done, cancelled)

    # Events

    def start(self, disk: Disk, context: StepContext) -> None:
        self.ledger = disk.get("ledger", self.ledger)
        self.consumer.start(context)
        self.retry(context)

    def timer_fired(self, timer: str, context: StepContext) -> None:
        self.consumer.tick(context)
        self.retry(context)
        self.cancel_slow_steps(context)

    def receive(self, message: ServiceMessage, sender: NodeId, context: StepContext) -> None:
        match message:
            case Answer(reply=Appended()):
                if message.call == self.first_event_call and self.ledger.outbox:
                    with self.transaction(context) as ledger:
                        ledger.remove_first_event()
            case Answer():
                if batch := self.consumer.receive(message.reply, message.call, context):
                    self.process(batch, context)
            case Performed(action):
                with self.transaction(context) as ledger:
                    ledger.performed(action.order)
            case Failed(action):
                with self.transaction(context) as ledger:
                    ledger.failed(action.order)
            case Compensated(action):
                with self.transaction(context) as ledger:
                    ledger.compensated(action.order)

    # Steps

    def process(self, batch: Batch, context: StepContext) -> None:
        with self.transaction(context) as ledger:
            for record in batch.records:
                if event := StepEvent.from_record(record):
                    ledger.apply(event)
        self.consumer.finish(batch, context)

    def retry(self, context: StepContext) -> None:
        """Sends again what the participant and the log have not answered."""
        for request in self.ledger.requests():
            context.send(request, to=self.ledger.step.participant)
        self.publish_first_event(context)
        context.set_timer(TICK_TIMER, TICK_MS)

    def cancel_slow_steps(self, context: StepContext) -> None:
        performing = self.ledger.orders_in(Phase.PERFORMING)
        self.ticks = {order: self.ticks.get(order, 0) + 1 for order in performing}
        if slow := [order for order, ticks in self.ticks.items() if ticks > TIMEOUT_TICKS]:
            with self.transaction(context) as ledger:
                for order in slow:
                    ledger.cancel(order)

    @contextmanager
    def transaction(self, context: StepContext) -> Iterator[StepLedger]:
        """Persists the ledger if it has changed, and then sends what is new."""
        before = self.ledger.copy()
        yield self.ledger
        if self.ledger == before:
            return
        context.persist("ledger", self.ledger)
        already_sent = before.requests()
        for request in self.ledger.requests():
            if request not in already_sent:
                context.send(request, to=self.ledger.step.participant)
        if self.ledger.outbox[:1] != before.outbox[:1]:
            self.publish_first_event(context)

    # The outbox

    @property
    def first_event_call(self) -> int:
        """The first event's call id, which survives a restart. The consumer's are above 0."""
        return -1 - self.ledger.published_count

    def publish_first_event(self, context: StepContext) -> None:
        if self.ledger.outbox:
            event = self.ledger.outbox[0]
            append = Append(event.step.topic, event.order, event.value)
            context.send(Ask(append, self.first_event_call), to=LOG)
