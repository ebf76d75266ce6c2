"""Stage 4D: a bank node's role as the coordinator of the requests that it receives."""

from dataclasses import dataclass, field, replace

from labkit import Disk, NodeId, Token
from labkit.chaos.bank import Aborted, AccountId, BankContext, BankReply, BankRequest, home_of

from chaos.bank_messages import Accounts, Decision, Prepare, Prepared, TransactionId
from chaos.bank_operations import accounts_of, apply

# An undecided transaction is aborted after this time, so that others can lock its accounts.
TIMEOUT_MS = 2000


@dataclass(slots=True)
class Transaction:
    """An undecided transaction. It is only in memory, so a crash of the coordinator aborts it."""

    id: TransactionId
    request: BankRequest
    token: Token
    started_ms: float
    unprepared: dict[NodeId, list[AccountId]]
    """The accounts that are not locked yet, by participant."""
    contents: Accounts = field(default_factory=dict)
    """The accounts that are locked."""


@dataclass(frozen=True, slots=True)
class LastReply:
    number: int
    reply: BankReply


@dataclass(slots=True)
class Journal:
    """A coordinator's persistent state."""

    incarnation: int = 0
    decisions: dict[TransactionId, Accounts] = field(default_factory=dict)
    """The committed changes that their participants have not acknowledged yet."""
    replies: dict[int, LastReply] = field(default_factory=dict)
    """For each client, the last request that changed something."""


class Coordinator:
    def __init__(self, node_id: NodeId) -> None:
        self.id = node_id
        self.journal = Journal()
        self.transactions: dict[TransactionId, Transaction] = {}
        self.last_number = 0

    def start(self, disk: Disk, context: BankContext) -> None:
        self.journal = disk.get("journal", Journal())
        self.journal.incarnation += 1
        context.persist("journal", self.journal)

    def abort_overdue(self, context: BankContext) -> None:
        for transaction in list(self.transactions.values()):
            if context.uptime_ms - transaction.started_ms > TIMEOUT_MS:
                self.announce(transaction, {}, Aborted(), context)

    def resend(self, context: BankContext) -> None:
        for transaction in self.transactions.values():
            self.prepare_next(transaction, context)
        for transaction_id, changes in self.journal.decisions.items():
            context.send(Decision(transaction_id, changes), to=sorted(set(map(home_of, changes))))

    def handle(self, request: BankRequest, token: Token, context: BankContext) -> None:
        """Starts a transaction, unless the request is a retry of a committed or running one."""
        last = self.journal.replies.get(request.client)
        if last is not None and last.number == request.number:
            context.reply(last.reply, to=token)
            return
        for transaction in self.transactions.values():
            if transaction.request == request:
                transaction.token = token
                return
        self.last_number += 1
        transaction_id = TransactionId(self.id, self.journal.incarnation, self.last_number)
        transaction = Transaction(transaction_id, request, token, context.uptime_ms, {})
        for name in sorted(accounts_of(request.operation)):
            transaction.unprepared.setdefault(home_of(name), []).append(name)
        self.transactions[transaction_id] = transaction
        self.prepare_next(transaction, context)

    def prepare_next(self, transaction: Transaction, context: BankContext) -> None:
        """Every transaction locks the nodes in ascending order, so no deadlock can form."""
        if transaction.unprepared:
            node = min(transaction.unprepared)
            context.send(Prepare(transaction.id, transaction.unprepared[node]), to=node)

    def on_prepared(self, message: Prepared, participant: NodeId, context: BankContext) -> None:
        transaction = self.transactions.get(message.transaction)
        if transaction is None:
            self.on_inquiry(message.transaction, participant, context)
        elif participant in transaction.unprepared:
            del transaction.unprepared[participant]
            transaction.contents |= message.contents
            if transaction.unprepared:
                self.prepare_next(transaction, context)
            else:
                self.commit(transaction, context)

    def commit(self, transaction: Transaction, context: BankContext) -> None:
        """Executes a transaction that holds all of its locks."""
        request, accounts = transaction.request, dict(transaction.contents)
        reply = apply(request.operation, accounts)
        changes = {
            name: replace(account, version=account.version + 1)
            for name, account in accounts.items()
            if account != transaction.contents[name]
        }
        if changes:
            # One atomic write has both the decision and the reply, before either is announced.
            self.journal.decisions[transaction.id] = changes
            self.journal.replies[request.client] = LastReply(request.number, reply)
            context.persist("journal", self.journal)
        self.announce(transaction, changes, reply, context)

    def announce(
        self, transaction: Transaction, changes: Accounts, reply: BankReply, context: BankContext
    ) -> None:
        del self.transactions[transaction.id]
        participants = {*map(home_of, transaction.contents), *transaction.unprepared}
        context.send(Decision(transaction.id, changes), to=sorted(participants))
        context.reply(reply, to=transaction.token)

    def on_inquiry(
        self, transaction_id: TransactionId, participant: NodeId, context: BankContext
    ) -> None:
        """Presumed abort: a transaction without a record has no changes left to apply."""
        if transaction_id not in self.transactions:
            changes = self.journal.decisions.get(transaction_id, {})
            context.send(Decision(transaction_id, changes), to=participant)

    def on_acknowledged(self, transaction_id: TransactionId, participant: NodeId) -> None:
        changes = self.journal.decisions.pop(transaction_id, {})
        rest = {name: account for name, account in changes.items() if home_of(name) != participant}
        if rest:
            self.journal.decisions[transaction_id] = rest
