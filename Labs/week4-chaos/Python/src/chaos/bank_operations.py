"""Stage 4D: what each operation does to its accounts."""

from labkit.chaos.bank import (
    ACCOUNTS,
    AccountId,
    BankOperation,
    BankReply,
    NoteTransaction,
    ReadAll,
    Transfer,
    WithdrawLinked,
)

from chaos.bank_messages import Accounts


def accounts_of(operation: BankOperation) -> list[AccountId]:
    """The accounts that the operation reads or changes, each once."""
    match operation:
        case Transfer(_, source, other) | WithdrawLinked(_, source, other):
            return sorted({source, other})
        case ReadAll():
            return list(ACCOUNTS)
        case NoteTransaction(steps):
            return sorted({step.account for step in steps})


def apply(operation: BankOperation, accounts: Accounts) -> BankReply:
    """Replaces the changed entries of `accounts`, and returns the reply for the client."""
    raise NotImplementedError
