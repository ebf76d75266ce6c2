"""Stage 3E: event-sourced accounts, and the queries on them."""

from __future__ import annotations

from abc import abstractmethod
from dataclasses import dataclass
from typing import NoReturn, TypeAlias

from labkit._context import Context
from labkit._contract import derive
from labkit._node import Node
from labkit._schema import tags
from labkit.events._payloads import Letter
from labkit.events._store import (
    PAGE_SIZE,
    AppendEvent,
    EventAppended,
    EventRecord,
    Events,
    ReadAccount,
    ReadAll,
    StoredEvent,
    StoreReply,
    StoreRequest,
    VersionConflict,
)
from labkit.events.messages import ServiceMessage

__all__ = [
    "MAX_LETTER_MS",
    "MAX_REBUILD_MS",
    "MAX_RECOVERY_MS",
    "MAX_REPLY_MS",
    "MAX_REREAD_EVENTS",
    "MAX_STALENESS_MS",
    "MIN_LETTER_CENTS",
    "PAGE_SIZE",
    "AccountCommand",
    "AccountContext",
    "AccountNode",
    "AccountReply",
    "AccountRequest",
    "AccountStatus",
    "AppendEvent",
    "Balance",
    "Deposit",
    "Done",
    "EventAppended",
    "EventRecord",
    "Events",
    "Execute",
    "GetBalance",
    "GetTotal",
    "Insufficient",
    "Letter",
    "ReadAccount",
    "ReadAll",
    "Rebuild",
    "Rebuilding",
    "StoreReply",
    "StoreRequest",
    "StoredEvent",
    "Total",
    "VersionConflict",
    "Withdraw",
]

MIN_LETTER_CENTS = 10_000
"""A withdrawal of at least this amount needs a letter, unless its event has schema 1."""
MAX_REPLY_MS = 1000
"""Without faults, a request must be answered within this time."""
MAX_STALENESS_MS = 1000
"""Without faults, a query must reflect every event that is older than this."""
MAX_LETTER_MS = 3000
"""Without faults, a letter must be mailed within this time."""
MAX_REBUILD_MS = 2000
"""Without faults, a rebuild must read all existing events within this time."""
MAX_RECOVERY_MS = 15_000
"""Every command must be answered, and every letter mailed, within this time of the last fault."""
MAX_REREAD_EVENTS = 100
"""After a restart, a node may reread this many events per account, and of all events."""


@dataclass(frozen=True, slots=True)
class Deposit:
    """Adds a positive amount to an account."""

    cents: int


@dataclass(frozen=True, slots=True)
class Withdraw:
    """Takes a positive amount from an account. A balance must never be negative."""

    cents: int


AccountCommand: TypeAlias = Deposit | Withdraw
tags(AccountCommand, 0)

# Requests


@dataclass(frozen=True, slots=True)
class Execute:
    """Executes a command once. A retry has the same id, and may arrive at either node."""

    command: AccountCommand
    account: str
    id: str


@dataclass(frozen=True, slots=True)
class GetBalance:
    """Requests an account's balance at this version or a later one."""

    account: str
    min_version: int


@dataclass(frozen=True, slots=True)
class GetTotal:
    """Requests the sum of all balances."""


@dataclass(frozen=True, slots=True)
class Rebuild:
    """Recomputes the projection from the first event."""


# Replies


@dataclass(frozen=True, slots=True)
class Done:
    """The reply to `Execute`: its event is in the store at this version, now or from earlier."""

    version: int


@dataclass(frozen=True, slots=True)
class Insufficient:
    """The reply to `Execute`: the balance is too low for the withdrawal. Nothing was written."""


@dataclass(frozen=True, slots=True)
class Balance:
    """The reply to `GetBalance`. An account without events has 0 at version 0."""

    cents: int
    version: int


@dataclass(frozen=True, slots=True)
class Total:
    """The reply to `GetTotal`: the sum of all events up to this position."""

    cents: int
    position: int


@dataclass(frozen=True, slots=True)
class Rebuilding:
    """The immediate reply to `Rebuild`."""


@dataclass(slots=True)
class AccountStatus:
    """The projection's position, the open commands and the unacknowledged letters, for diagrams."""

    position: int = 0
    commands: int = 0
    letters: int = 0


AccountRequest: TypeAlias = Execute | GetBalance | GetTotal | Rebuild
AccountReply: TypeAlias = Done | Insufficient | Balance | Total | Rebuilding
AccountContext: TypeAlias = Context[AccountReply, NoReturn]
tags(AccountRequest, 0xF0)
tags(AccountReply, 0xF8)


class AccountNode(Node[ServiceMessage, AccountRequest, AccountReply, NoReturn]):
    """One of the account service's two nodes. They run beside `EVENT_STORE` and `POST_OFFICE`."""

    _contract = derive(AccountRequest, AccountReply, status=AccountStatus, message=ServiceMessage)

    @abstractmethod
    def status(self) -> AccountStatus:
        """Shown in diagrams; not checked. It is called after every handler."""
