"""Charges and refunds users, once per order (stage 3C)."""

from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field, replace

from labkit import Disk, NodeId, Token
from labkit.events.consumers import (
    PAYMENTS_GROUPS,
    ConsumerContext,
    ConsumerNode,
    ConsumerStatus,
    TotalsReply,
    TotalsRequest,
    Transfer,
)
from labkit.events.messages import PROVIDER, Answer, MakeTransfer, ServiceMessage, Transferred
from labkit.events.orders import OrderCancelled, OrderEvent, OrderPlaced, OrderReturned

from events.consumer import TICK_TIMER, Batch, EventConsumer

RETRY_TIMER = "retry"
TICK_MS = 100
RETRY_MS = 100


@dataclass
class Payment:
    charge: Transfer | None = None
    """None if the order was closed before it was seen to be placed."""
    is_closed: bool = False


@dataclass
class PaymentLedger:
    """The payments by order id, and the transfers that the provider has not acknowledged.

    A transfer's id is derived from its order, so that the provider recognizes a retry.
    """

    payments: dict[str, Payment] = field(default_factory=dict)
    due: list[Transfer] = field(default_factory=list)

    @property
    def first_due(self) -> Transfer | None:
        return self.due[0] if self.due else None

    def apply(self, event: OrderEvent) -> None:
        """Applying an event again changes nothing."""
        payment = self.payments.setdefault(event.key, Payment())
        match event:
            case OrderPlaced(placed) if payment.charge is None:
                payment.charge = Transfer(
                    f"charge {placed.id}", placed.id, placed.user, placed.cents
                )
                if not payment.is_closed:
                    self.due.append(payment.charge)
            case OrderCancelled() | OrderReturned() if not payment.is_closed:
                payment.is_closed = True
                if charge := payment.charge:
                    self.due.append(replace(charge, id=f"refund {event.key}", cents=-charge.cents))

    def totals(self) -> dict[str, int]:
        """What each user will have paid once the due transfers are executed."""
        totals: Counter[str] = Counter()
        for payment in self.payments.values():
            if payment.charge and not payment.is_closed:
                totals[payment.charge.user] += payment.charge.cents
        return dict(totals)


class PaymentService(ConsumerNode):
    """Persists each transfer as due, and then retries it until the provider acknowledges it."""

    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.ledger = PaymentLedger()
        self.consumer = EventConsumer(PAYMENTS_GROUPS, member=node_id)

    def status(self) -> ConsumerStatus:
        ledger = self.ledger
        return ConsumerStatus(len(ledger.payments), len(ledger.due), self.consumer.partition_count)

    def start(self, disk: Disk, context: ConsumerContext) -> None:
        self.ledger = disk.get("ledger", self.ledger)
        self.consumer.start(context)
        context.set_timer(TICK_TIMER, TICK_MS)
        self.send_first_due(context)

    def timer_fired(self, timer: str, context: ConsumerContext) -> None:
        if timer == RETRY_TIMER:
            self.send_first_due(context)
        else:
            self.consumer.tick(context)
            context.set_timer(TICK_TIMER, TICK_MS)

    def receive(self, message: ServiceMessage, sender: NodeId, context: ConsumerContext) -> None:
        match message:
            case Answer():
                if batch := self.consumer.receive(message.reply, message.call, context):
                    self.process(batch, context)
            case Transferred(transfer_id):
                first = self.ledger.first_due
                if first and first.id == transfer_id:
                    with self.transaction(context) as ledger:
                        del ledger.due[0]

    def process(self, batch: Batch, context: ConsumerContext) -> None:
        with self.transaction(context) as ledger:
            for record in batch.records:
                if event := OrderEvent.from_record(record):
                    ledger.apply(event)
        self.consumer.finish(batch, context)

    def handle(self, request: TotalsRequest, token: Token, context: ConsumerContext) -> None:
        context.reply(TotalsReply(self.ledger.totals()), to=token)

    @contextmanager
    def transaction(self, context: ConsumerContext) -> Iterator[PaymentLedger]:
        """Persists the ledger after a change, and then sends the first transfer if that is new."""
        first = self.ledger.first_due
        yield self.ledger
        context.persist("ledger", self.ledger)
        if self.ledger.first_due != first:
            self.send_first_due(context)

    def send_first_due(self, context: ConsumerContext) -> None:
        """Sends only the first transfer, so that no refund can overtake its charge."""
        if transfer := self.ledger.first_due:
            context.send(MakeTransfer(transfer), to=PROVIDER)
            context.set_timer(RETRY_TIMER, RETRY_MS)
