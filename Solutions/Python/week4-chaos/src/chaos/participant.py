"""Stage 4D: a bank node's role as a participant, which stores and locks accounts."""

from dataclasses import dataclass, field

from labkit import Disk, NodeId
from labkit.chaos.bank import AccountId, BankContext, home_of

from chaos.bank_messages import (
    Account,
    Accounts,
    Acknowledged,
    Decision,
    Inquiry,
    Prepare,
    Prepared,
    TransactionId,
)


@dataclass(frozen=True, slots=True)
class Lock:
    transaction: TransactionId
    accounts: tuple[AccountId, ...]


@dataclass(slots=True)
class Vault:
    """A participant's persistent state."""

    accounts: Accounts = field(default_factory=dict)
    """The accounts that have ever changed."""
    locks: list[Lock] = field(default_factory=list)

    def read(self, name: AccountId) -> Account:
        return self.accounts.get(name) or Account()


class Participant:
    def __init__(self, node_id: NodeId) -> None:
        self.id = node_id
        self.vault = Vault()
        # The locks that are not granted yet, in order of arrival.
        self.waiting: list[Lock] = []

    def start(self, disk: Disk) -> None:
        self.vault = disk.get("vault", Vault())

    def resend(self, context: BankContext) -> None:
        """A prepared participant never decides on its own, so it keeps asking."""
        for lock in self.vault.locks:
            context.send(Inquiry(lock.transaction), to=lock.transaction.coordinator)

    def on_prepare(self, message: Prepare, context: BankContext) -> None:
        """A duplicate keeps its lock, or its position in the queue."""
        lock = Lock(message.transaction, tuple(message.accounts))
        if lock in self.vault.locks:
            self.send_prepared(lock, context)
        elif lock not in self.waiting:
            self.waiting.append(lock)
            self.grant_locks(context)

    def on_decision(self, message: Decision, context: BankContext) -> None:
        transaction = message.transaction
        for name, account in message.changes.items():
            # A late duplicate has an old version.
            if home_of(name) == self.id and account.version > self.vault.read(name).version:
                self.vault.accounts[name] = account
        self.vault.locks = [lock for lock in self.vault.locks if lock.transaction != transaction]
        self.waiting = [lock for lock in self.waiting if lock.transaction != transaction]
        context.persist("vault", self.vault)
        if message.changes:
            context.send(Acknowledged(transaction), to=transaction.coordinator)
        self.grant_locks(context)

    def grant_locks(self, context: BankContext) -> None:
        """Grants each lock whose accounts are free and not needed by a lock ahead of it."""
        taken = {name for lock in self.vault.locks for name in lock.accounts}
        granted: list[Lock] = []
        blocked: list[Lock] = []
        for lock in self.waiting:
            (granted if taken.isdisjoint(lock.accounts) else blocked).append(lock)
            taken.update(lock.accounts)
        if not granted:
            return
        self.waiting = blocked
        self.vault.locks += granted
        # The locks must survive a crash, because the coordinator may commit once it hears of them.
        context.persist("vault", self.vault)
        for lock in granted:
            self.send_prepared(lock, context)

    def send_prepared(self, lock: Lock, context: BankContext) -> None:
        contents = {name: self.vault.read(name) for name in lock.accounts}
        context.send(Prepared(lock.transaction, contents), to=lock.transaction.coordinator)
