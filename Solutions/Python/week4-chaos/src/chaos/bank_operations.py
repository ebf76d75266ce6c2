"""Stage 4D: what each operation does to its accounts."""

from dataclasses import replace

from labkit.chaos.bank import (
    ACCOUNTS,
    AccountId,
    AppendNote,
    Balances,
    BankOperation,
    BankReply,
    Done,
    Notes,
    NoteTransaction,
    ReadAll,
    Refused,
    Transfer,
    WithdrawLinked,
)

from chaos.bank_messages import Accounts


def accounts_of(operation: BankOperation) -> set[AccountId]:
    """The accounts that the operation reads or changes."""
    match operation:
        case Transfer(_, source, other) | WithdrawLinked(_, source, other):
            return {source, other}
        case ReadAll():
            return set(ACCOUNTS)
        case NoteTransaction(steps):
            return {step.account for step in steps}


def apply(operation: BankOperation, accounts: Accounts) -> BankReply:
    """Replaces the changed entries of `accounts`, and returns the reply for the client."""

    def add(cents: int, name: AccountId) -> None:
        accounts[name] = replace(accounts[name], cents=accounts[name].cents + cents)

    match operation:
        case Transfer(cents, source, target):
            # A negative amount would overdraw the target.
            if not 0 <= cents <= accounts[source].cents:
                return Refused()
            add(-cents, source)
            add(cents, target)
            return Done()
        case WithdrawLinked(cents, source, linked):
            # An account that is linked to itself counts once.
            if not 0 <= cents <= sum(accounts[name].cents for name in {source, linked}):
                return Refused()
            add(-cents, source)
            return Done()
        case ReadAll():
            return Balances([accounts[name].cents for name in ACCOUNTS])
        case NoteTransaction(steps):
            reads = []
            for step in steps:
                account = accounts[step.account]
                if isinstance(step, AppendNote):
                    accounts[step.account] = replace(account, notes=(*account.notes, step.note))
                else:
                    reads.append(account.notes)
            return Notes(reads)
