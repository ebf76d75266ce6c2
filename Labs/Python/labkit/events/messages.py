"""Stages 3B to 3G: the messages between your services and the provided nodes, and those nodes' ids.

You choose each `call` id, and the reply echoes it.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any, NoReturn, TypeAlias

from labkit._context import Context
from labkit._schema import tags
from labkit._values import NodeId
from labkit.events._payloads import Letter, Parcel, SagaAction, Transfer
from labkit.events._store import StoreReply, StoreRequest
from labkit.events.log import LogReply, LogRequest

__all__ = [
    "CARRIER",
    "CATALOGUE",
    "EVENT_STORE",
    "LOG",
    "POST_OFFICE",
    "PROVIDER",
    "Answer",
    "Ask",
    "AskPrice",
    "AskStore",
    "Compensate",
    "Compensated",
    "Declined",
    "Failed",
    "HandOver",
    "MakeTransfer",
    "NotNow",
    "Perform",
    "Performed",
    "Post",
    "Posted",
    "Price",
    "Rejected",
    "ServiceContext",
    "ServiceMessage",
    "StoreAnswer",
    "TakenOver",
    "Transferred",
]

LOG: NodeId = "n1"
"""The log, in 3B, 3C, 3F and 3G."""
CATALOGUE: NodeId = "n2"
"""The catalogue, in 3B."""
PROVIDER: NodeId = "n2"
"""The payment provider, in 3C."""
EVENT_STORE: NodeId = "n1"
"""The event store, in 3E."""
POST_OFFICE: NodeId = "n2"
"""The post office, in 3E."""
CARRIER: NodeId = "n2"
"""The carrier, in 3F."""


@dataclass(frozen=True, slots=True)
class Ask:
    """To the log."""

    request: LogRequest
    call: int


@dataclass(frozen=True, slots=True)
class Answer:
    """From the log."""

    reply: LogReply
    call: int


@dataclass(frozen=True, slots=True)
class AskPrice:
    """To the catalogue: requests an item's unit price."""

    item: str
    call: int


@dataclass(frozen=True, slots=True)
class Price:
    """From the catalogue: the unit price, which never changes."""

    cents: int
    call: int


@dataclass(frozen=True, slots=True)
class MakeTransfer:
    """To the payment provider: execute this transfer."""

    transfer: Transfer


@dataclass(frozen=True, slots=True)
class Transferred:
    """From the payment provider: the transfer was executed, now or earlier."""

    id: str


@dataclass(frozen=True, slots=True)
class Declined:
    """From the payment provider: the id belongs to a different transfer. No money was moved."""

    id: str


@dataclass(frozen=True, slots=True)
class Perform:
    """To `step.participant`: do this step."""

    action: SagaAction


@dataclass(frozen=True, slots=True)
class Compensate:
    """To `step.participant`: undo this step, or block it if it is not done."""

    action: SagaAction


@dataclass(frozen=True, slots=True)
class Performed:
    """From a participant: the step is done, now or earlier."""

    action: SagaAction


@dataclass(frozen=True, slots=True)
class Failed:
    """From a participant: the step is not done, and never will be."""

    action: SagaAction


@dataclass(frozen=True, slots=True)
class Compensated:
    """From a participant: the step is undone or blocked, now or earlier."""

    action: SagaAction


@dataclass(frozen=True, slots=True)
class NotNow:
    """From a participant: it temporarily refuses a compensation or a confirmation."""

    action: SagaAction


@dataclass(frozen=True, slots=True)
class HandOver:
    """To the carrier: accept this parcel."""

    parcel: Parcel


@dataclass(frozen=True, slots=True)
class TakenOver:
    """From the carrier: the parcel was accepted, now or earlier."""

    id: str


@dataclass(frozen=True, slots=True)
class Rejected:
    """From the carrier: the parcel was refused, temporarily or permanently."""

    id: str


@dataclass(frozen=True, slots=True)
class AskStore:
    """To the event store."""

    request: StoreRequest
    call: int


@dataclass(frozen=True, slots=True)
class StoreAnswer:
    """From the event store."""

    reply: StoreReply
    call: int


@dataclass(frozen=True, slots=True)
class Post:
    """To the post office: mail this letter."""

    letter: Letter


@dataclass(frozen=True, slots=True)
class Posted:
    """From the post office: the letter was mailed, now or earlier."""

    id: str


ServiceMessage: TypeAlias = (
    Ask
    | Answer
    | AskPrice
    | Price
    | MakeTransfer
    | Transferred
    | Declined
    | Perform
    | Compensate
    | Performed
    | Failed
    | Compensated
    | NotNow
    | HandOver
    | TakenOver
    | Rejected
    | AskStore
    | StoreAnswer
    | Post
    | Posted
)
ServiceContext: TypeAlias = Context[Any, NoReturn]
"""The context of any service, for code that several services share."""

tags(
    ServiceMessage,
    "ask",
    "answer",
    "askPrice",
    "price",
    "transfer",
    "transferred",
    "declined",
    "perform",
    "compensate",
    "performed",
    "failed",
    "compensated",
    "notNow",
    "handOver",
    "takenOver",
    "rejected",
    "askStore",
    "storeAnswer",
    "post",
    "posted",
)
