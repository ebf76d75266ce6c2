"""Stage 4D: a bank node, with two-phase locking and two-phase commit.

A participant is prepared once its locks are on disk. When all participants are prepared, the
coordinator knows the accounts' contents, computes the changes, and commits by persisting them
(Bernstein, Hadzilacos and Goodman, 1987, 3.2 and 7.4).
"""

from labkit import Disk, NodeId, Token
from labkit.chaos.bank import BankContext, BankNode, BankRequest, BankStatus

from chaos.bank_messages import Acknowledged, BankMessage, Decision, Inquiry, Prepare, Prepared
from chaos.coordinator import Coordinator
from chaos.participant import Participant

RESEND_TIMER = "resend"
RESEND_INTERVAL_MS = 150


class Bank(BankNode[BankMessage]):
    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.coordinator = Coordinator(node_id)
        self.participant = Participant(node_id)

    def status(self) -> BankStatus:
        locked = sum(len(lock.accounts) for lock in self.participant.vault.locks)
        coordinator = self.coordinator
        return BankStatus(len(coordinator.transactions), locked, len(coordinator.journal.decisions))

    def start(self, disk: Disk, context: BankContext) -> None:
        self.participant.start(disk)
        self.coordinator.start(disk, context)
        self.resend(context)

    def timer_fired(self, timer: str, context: BankContext) -> None:
        self.coordinator.abort_overdue(context)
        self.resend(context)

    def handle(self, request: BankRequest, token: Token, context: BankContext) -> None:
        self.coordinator.handle(request, token, context)

    def receive(self, message: BankMessage, sender: NodeId, context: BankContext) -> None:
        match message:
            case Prepare():
                self.participant.on_prepare(message, context)
            case Decision():
                self.participant.on_decision(message, context)
            case Prepared():
                self.coordinator.on_prepared(message, sender, context)
            case Inquiry():
                self.coordinator.on_inquiry(message.transaction, sender, context)
            case Acknowledged():
                self.coordinator.on_acknowledged(message.transaction, sender)

    def resend(self, context: BankContext) -> None:
        """Repeats every message that may have been lost."""
        self.coordinator.resend(context)
        self.participant.resend(context)
        context.set_timer(RESEND_TIMER, RESEND_INTERVAL_MS)
