"""The event store of stage 3E: its events, requests and replies."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Annotated, TypeAlias

from labkit._schema import Via, tags

PAGE_SIZE = 50
"""A read returns at most this many events."""

_OptionalVersion: TypeAlias = Annotated[
    int | None,
    Via(int, lambda version: -1 if version is None else version, lambda n: None if n < 0 else n),
]


@dataclass(frozen=True, slots=True)
class EventRecord:
    """What happened to an account. `command` is the id of the command that caused it.

    In schema 2, `kind` is "deposited" or "withdrawn", and `amount` is positive, in cents.
    In schema 1, `kind` is "changed", `amount` is in whole dollars and negative for a withdrawal,
    and `command` is empty.
    """

    schema: int = field(default=2, kw_only=True)
    kind: str
    amount: int
    command: str


@dataclass(frozen=True, slots=True)
class StoredEvent:
    """An event in the store.

    `version` counts its account's events, and `position` all events, from 1 and without gaps.
    """

    account: str
    version: int
    position: int
    record: EventRecord


@dataclass(frozen=True, slots=True)
class AppendEvent:
    """Writes an event if the account has the expected version. None accepts any version."""

    account: str
    expected_version: _OptionalVersion
    record: EventRecord


@dataclass(frozen=True, slots=True)
class ReadAccount:
    """Reads a page of one account's events."""

    account: str
    after_version: int


@dataclass(frozen=True, slots=True)
class ReadAll:
    """Reads a page of the events of all accounts."""

    after_position: int


@dataclass(frozen=True, slots=True)
class EventAppended:
    """The reply to `AppendEvent`: the event is written."""

    event: StoredEvent


@dataclass(frozen=True, slots=True)
class VersionConflict:
    """The reply to `AppendEvent`: the account has this version instead. Nothing was written."""

    version: int


@dataclass(frozen=True, slots=True)
class Events:
    """The reply to a read: at most `PAGE_SIZE` events, in order."""

    events: list[StoredEvent]


StoreRequest: TypeAlias = AppendEvent | ReadAccount | ReadAll
StoreReply: TypeAlias = EventAppended | VersionConflict | Events
tags(StoreRequest, 0)
tags(StoreReply, 0)
