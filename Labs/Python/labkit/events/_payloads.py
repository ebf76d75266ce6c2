"""What messages carry. The stages' modules export these types, and depend on the messages."""

from __future__ import annotations

from dataclasses import dataclass
from enum import Enum
from functools import total_ordering

from labkit import _errors
from labkit._values import NodeId
from labkit.events.log import LogRecord


def check_record(function: str, record: object) -> None:
    if not isinstance(record, LogRecord):
        raise _errors.wrong_argument(function, "LogRecord", record)


@dataclass(frozen=True, slots=True)
class Transfer:
    """A charge, or a refund if `cents` is negative. The provider executes each id once."""

    id: str
    order: str
    user: str
    cents: int


# Not an IntEnum, whose first member would be false in `if step.previous:`.
@total_ordering
class SagaStep(Enum):
    """The steps of an order, in sequence. Shipping is the pivot. A step prints as `payment`."""

    ORDER = 0
    PAYMENT = 1
    INVENTORY = 2
    SHIPPING = 3
    CONFIRMATION = 4

    @property
    def participant(self) -> NodeId:
        """The provided node that executes this step."""
        return ("n1", "n2", "n3", "n4", "n1")[self.value]

    @property
    def is_compensable(self) -> bool:
        """Whether the step can be undone once it is done."""
        return self < SagaStep.SHIPPING

    @property
    def next(self) -> SagaStep | None:
        """The step after this one, or None."""
        return None if self is SagaStep.CONFIRMATION else SagaStep(self.value + 1)

    @property
    def previous(self) -> SagaStep | None:
        """The step before this one, or None."""
        return None if self is SagaStep.ORDER else SagaStep(self.value - 1)

    @property
    def topic(self) -> str:
        """The topic with this step's events in 3G."""
        return str(self)

    def __lt__(self, other: SagaStep) -> bool:
        return self.value < other.value if isinstance(other, SagaStep) else NotImplemented

    def __str__(self) -> str:
        return self.name.lower()


@dataclass(frozen=True, slots=True)
class SagaAction:
    """One step of one saga. A participant executes it once. You choose the saga id."""

    saga: str
    order: str
    step: SagaStep

    @staticmethod
    def for_order(order: str, step: SagaStep) -> SagaAction:
        """An action whose saga id is the order id, which all services know."""
        return SagaAction(order, order, step)


@dataclass(frozen=True, slots=True)
class Letter:
    """Reports the withdrawal that gave an account this version. Each id is mailed once."""

    id: str
    account: str
    version: int


@dataclass(frozen=True, slots=True)
class Parcel:
    """A customer's parcel. The carrier accepts each id once."""

    id: str
    customer: str

    @staticmethod
    def from_record(record: LogRecord) -> Parcel:
        """Parses a record, whose key is the customer and whose value is the parcel id."""
        check_record("Parcel.from_record", record)
        return Parcel(id=record.value, customer=record.key)
