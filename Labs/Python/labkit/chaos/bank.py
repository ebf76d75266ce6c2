"""Stage 4D: a bank whose accounts are spread over five nodes."""

from __future__ import annotations

from abc import abstractmethod
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Annotated, NoReturn, TypeAlias

from labkit import _errors
from labkit._context import Context
from labkit._contract import derive
from labkit._node import Message, Node
from labkit._schema import Via, tags
from labkit._values import NODE_NAMES, NodeId

__all__ = [
    "ACCOUNTS",
    "INITIAL_CENTS",
    "MAX_RECOVERY_MS",
    "MAX_REPLY_MS",
    "MIN_DONE_PERCENT",
    "NODE_COUNT",
    "Aborted",
    "AccountId",
    "AppendNote",
    "Balances",
    "BankContext",
    "BankNode",
    "BankOperation",
    "BankReply",
    "BankRequest",
    "BankStatus",
    "Done",
    "NoteStep",
    "NoteTransaction",
    "Notes",
    "ReadAll",
    "ReadNotes",
    "Refused",
    "Transfer",
    "WithdrawLinked",
    "home_of",
]

NODE_COUNT = 5
INITIAL_CENTS = 100
"""Each account's balance at the start."""
MAX_REPLY_MS = 5000
"""Without faults, every request must get a reply within this time."""
MAX_RECOVERY_MS = 15_000
"""Every request must get a reply within this time of the last fault."""
MIN_DONE_PERCENT = 50
"""Without faults, at least this share of the transfers must end with `Done`."""

_NAMES = {number: f"a{number}" for number in range(1, 11)}
_NUMBERS = {name: number for number, name in _NAMES.items()}
_HOMES = {name: NODE_NAMES[(number - 1) % NODE_COUNT + 1] for number, name in _NAMES.items()}

AccountId: TypeAlias = Annotated[
    str, Via(int, _NUMBERS.__getitem__, _NAMES.__getitem__, "AccountId")
]
"""An account's name: "a1" to "a10"."""

ACCOUNTS: tuple[AccountId, ...] = tuple(_NUMBERS)
"""All accounts, in the order of `Balances`. `sorted` differs, because it puts "a10" before "a2"."""


def home_of(account: AccountId) -> NodeId:
    """The only node that stores an account."""
    try:
        return _HOMES[account]
    except (KeyError, TypeError):
        raise _errors.wrong_argument("home_of", "AccountId", account) from None


@dataclass(frozen=True, slots=True)
class ReadNotes:
    """Reads all notes of an account, including those that earlier steps appended."""

    account: AccountId


@dataclass(frozen=True, slots=True)
class AppendNote:
    """Appends a note to an account's list of notes, which starts empty."""

    note: int
    account: AccountId


NoteStep: TypeAlias = ReadNotes | AppendNote


@dataclass(frozen=True, slots=True)
class Transfer:
    """Moves money, if `source` holds at least `cents`. `target` may equal `source`."""

    cents: int
    source: AccountId
    target: AccountId


@dataclass(frozen=True, slots=True)
class WithdrawLinked:
    """Debits `source`, if it and `linked` together hold at least `cents`.

    The balance of `source` may become negative.
    """

    cents: int
    source: AccountId
    linked: AccountId


@dataclass(frozen=True, slots=True)
class ReadAll:
    """Reads the balances of all accounts."""


@dataclass(frozen=True, slots=True)
class NoteTransaction:
    """Executes these steps in order."""

    steps: Sequence[NoteStep]


BankOperation: TypeAlias = Transfer | WithdrawLinked | ReadAll | NoteTransaction


@dataclass(frozen=True, slots=True)
class BankRequest:
    """A client numbers its requests from 1, and has one in flight at a time.

    If it gets no reply, it sends the same request to the same node again.
    """

    client: int
    number: int
    operation: BankOperation


@dataclass(frozen=True, slots=True)
class Done:
    """The transfer or withdrawal has been committed."""


@dataclass(frozen=True, slots=True)
class Refused:
    """The funds are insufficient, so the transfer or withdrawal has had no effect."""


@dataclass(frozen=True, slots=True)
class Aborted:
    """The request has had no effect and never will."""


@dataclass(frozen=True, slots=True)
class Balances:
    """The reply to `ReadAll`: the balances in the order of `ACCOUNTS`."""

    cents: Sequence[int]


@dataclass(frozen=True, slots=True)
class Notes:
    """The reply to a committed `NoteTransaction`: one list of notes per read, in order."""

    reads: Sequence[Sequence[int]]


@dataclass(slots=True)
class BankStatus:
    """The numbers of requests in progress, locked accounts and unacknowledged decisions.

    It is never checked.
    """

    open: int = 0
    locked: int = 0
    decided: int = 0


BankReply: TypeAlias = Done | Refused | Aborted | Balances | Notes
BankContext: TypeAlias = Context[BankReply, NoReturn]

tags(NoteStep, 0)
tags(BankOperation, 0)
tags(BankRequest, 0x38)
tags(BankReply, 0x39)


class BankNode(Node[Message, BankRequest, BankReply, NoReturn]):
    """A node of the bank. You define the messages between the nodes."""

    _contract = derive(BankRequest, BankReply, status=BankStatus)

    @abstractmethod
    def status(self) -> BankStatus:
        """What diagrams show after every handler."""
