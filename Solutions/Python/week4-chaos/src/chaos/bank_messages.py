"""Stage 4D: the messages between bank nodes.

The node that receives a request is the transaction's coordinator, and the nodes that store its
accounts are the participants. Every node plays both roles.
"""

from dataclasses import dataclass
from typing import TypeAlias

from labkit import NodeId
from labkit.chaos.bank import INITIAL_CENTS, AccountId


@dataclass(frozen=True, slots=True)
class TransactionId:
    """Unique across restarts, because it includes the coordinator's incarnation number."""

    coordinator: NodeId
    incarnation: int
    number: int

    def __str__(self) -> str:
        return f"{self.coordinator}/{self.incarnation}.{self.number}"


@dataclass(frozen=True, slots=True)
class Account:
    """The contents of an account. It is immutable, so a change cannot leak out before a commit."""

    cents: int = INITIAL_CENTS
    notes: tuple[int, ...] = ()
    version: int = 0
    """Increases with every change, so that a late decision cannot restore old contents."""


Accounts: TypeAlias = dict[AccountId, Account]


@dataclass(slots=True)
class Prepare:
    """Asks a participant to lock these accounts until it learns the decision."""

    transaction: TransactionId
    accounts: list[AccountId]


@dataclass(slots=True)
class Prepared:
    """The participant has persisted the locks. Carries the accounts' contents."""

    transaction: TransactionId
    contents: Accounts


@dataclass(slots=True)
class Inquiry:
    """Asks the coordinator for the decision."""

    transaction: TransactionId


@dataclass(slots=True)
class Decision:
    """The new contents of every changed account. Empty if the transaction aborted."""

    transaction: TransactionId
    changes: Accounts


@dataclass(slots=True)
class Acknowledged:
    """The participant has persisted the decision's changes."""

    transaction: TransactionId


BankMessage: TypeAlias = Prepare | Prepared | Inquiry | Decision | Acknowledged
