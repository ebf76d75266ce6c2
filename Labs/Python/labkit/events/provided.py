"""For your tests: the requests that configure the provided nodes, and those nodes' outputs.

Send a request with `cluster.ask(request, to=node)`, and read `cluster.outputs[node]`. The log
takes a `LogRequest`. Your services cannot send these requests; they use `labkit.events.messages`.
"""

from __future__ import annotations

from dataclasses import dataclass
from enum import Enum
from typing import TypeAlias

from labkit._contract import PROVIDED, Provided
from labkit._schema import tags
from labkit._values import NodeId
from labkit.events._payloads import Letter, Parcel, SagaAction, SagaStep, Transfer
from labkit.events._store import EventRecord, StoredEvent
from labkit.events.log import LogRecord, LogReply, LogRequest, Partition

__all__ = [
    "ALWAYS",
    "AccountRead",
    "CarrierConfigured",
    "CarrierEffect",
    "CarrierRequest",
    "ConfigureStep",
    "Configured",
    "EffectKind",
    "EventWritten",
    "GetPrice",
    "GetTransfers",
    "LetterRequested",
    "LogOutput",
    "PartitionPolled",
    "Preload",
    "RecordAppended",
    "RejectParcel",
    "SagaEffect",
    "SlowDown",
    "StoreOutput",
    "StreamRead",
    "Transfers",
    "UnitPrice",
]

ALWAYS = 2**63 - 1
"""Makes `RejectParcel` permanent."""

# The log, which has outputs in 3F and 3G


@dataclass(frozen=True, slots=True)
class PartitionPolled:
    """A service has read a partition up to this offset."""

    partition: Partition
    next_offset: int


@dataclass(frozen=True, slots=True)
class RecordAppended:
    """A service has appended a record."""

    record: LogRecord
    topic: str


LogOutput: TypeAlias = PartitionPolled | RecordAppended
tags(LogOutput, 0xE0)

# The catalogue


@dataclass(frozen=True, slots=True)
class GetPrice:
    """Requests an item's price, which depends on the seed."""

    item: str


@dataclass(frozen=True, slots=True)
class UnitPrice:
    """The reply to `GetPrice`."""

    cents: int


# The payment provider, which outputs each `Transfer` that it executes


@dataclass(frozen=True, slots=True)
class GetTransfers:
    """Requests all executed transfers."""


@dataclass(frozen=True, slots=True)
class Transfers:
    """The reply to `GetTransfers`, oldest first."""

    transfers: list[Transfer]


tags(GetTransfers, 0x90)
tags(Transfers, 0x91)

# The participants


@dataclass(frozen=True, slots=True)
class ConfigureStep:
    """Makes a participant refuse an order's step, be slow, or reply `NotNow` several times."""

    order: str
    step: SagaStep
    refuses: bool = False
    duration_ms: int = 0
    not_now_count: int = 0


@dataclass(frozen=True, slots=True)
class Configured:
    """The reply to `ConfigureStep` and `Preload`."""


class EffectKind(Enum):
    """What happened to a step. `BLOCKED` means that it was compensated before it was done."""

    BEGUN = 0
    DONE = 1
    REFUSED = 2
    UNDONE = 3
    BLOCKED = 4
    CANNOT_BE_UNDONE = 5


@dataclass(frozen=True, slots=True)
class SagaEffect:
    """A participant's output."""

    action: SagaAction
    kind: EffectKind


tags(ConfigureStep, 0xB0)
tags(SagaEffect, 0xB1)
tags(Configured, 0xB8)

# The event store


@dataclass(frozen=True, slots=True)
class Preload:
    """Adds events to the store. Each is a pair of an account and a record."""

    events: list[tuple[str, EventRecord]]


@dataclass(frozen=True, slots=True)
class EventWritten:
    """A node has appended an event."""

    event: StoredEvent
    node: NodeId


@dataclass(frozen=True, slots=True)
class AccountRead:
    """A node has read some of an account's events."""

    account: str
    after_version: int
    count: int
    node: NodeId


@dataclass(frozen=True, slots=True)
class StreamRead:
    """A node has read some of the events of all accounts."""

    after_position: int
    count: int
    node: NodeId


StoreOutput: TypeAlias = EventWritten | AccountRead | StreamRead
tags(Preload, 0xE8)
tags(StoreOutput, 0xE9)

# The post office


@dataclass(frozen=True, slots=True)
class LetterRequested:
    """A node has posted a letter. It is mailed only if its id is new."""

    letter: Letter
    is_new: bool
    node: NodeId


tags(LetterRequested, 0xEC)

# The carrier


@dataclass(frozen=True, slots=True)
class RejectParcel:
    """Makes the carrier reject a parcel this many times, or `ALWAYS`."""

    id: str
    times: int


@dataclass(frozen=True, slots=True)
class SlowDown:
    """Makes the carrier take this long per parcel, one parcel at a time."""

    duration_ms: int


@dataclass(frozen=True, slots=True)
class CarrierConfigured:
    """The reply to `RejectParcel` and `SlowDown`."""


@dataclass(frozen=True, slots=True)
class CarrierEffect:
    """The carrier has accepted a parcel for the first time, or rejected it."""

    parcel: Parcel
    is_accepted: bool


CarrierRequest: TypeAlias = RejectParcel | SlowDown
tags(CarrierRequest, 0xD0)
tags(CarrierEffect, 0xD2)
tags(CarrierConfigured, 0xD8)

_LOG = Provided(LogRequest, LogReply, LogOutput)
_PARTICIPANT = Provided(ConfigureStep, Configured, SagaEffect)
PROVIDED.update(
    orders=(_LOG, Provided(GetPrice, UnitPrice)),
    inventory=(_LOG,),
    payments=(_LOG, Provided(GetTransfers, Transfers, Transfer)),
    saga=(_PARTICIPANT,) * 4,
    accounts=(Provided(Preload, Configured, StoreOutput), Provided(output=LetterRequested)),
    dispatch=(_LOG, Provided(CarrierRequest, CarrierConfigured, CarrierEffect)),
    choreography=(_LOG, *(_PARTICIPANT,) * 3),
)
