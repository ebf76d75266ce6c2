"""Stage 3G: three services that run a saga by reacting to each other's events."""

from __future__ import annotations

from abc import ABC, abstractmethod
from dataclasses import dataclass
from typing import NoReturn, TypeAlias, TypeVar

from labkit._context import Context
from labkit._contract import derive
from labkit._node import Node
from labkit._values import NodeId, Token
from labkit.events._payloads import SagaAction, SagaStep, check_record
from labkit.events.log import LogRecord
from labkit.events.messages import ServiceMessage

__all__ = [
    "MAX_CANCEL_MS",
    "MAX_DECISION_MS",
    "MAX_RECOVERY_MS",
    "MIN_STEP_TIMEOUT_MS",
    "NoRequest",
    "SagaAction",
    "SagaStep",
    "StepCancelled",
    "StepContext",
    "StepDone",
    "StepEvent",
    "StepNode",
    "StepStatus",
]

MIN_STEP_TIMEOUT_MS = 2000
"""You must wait if payment and inventory take up to this time together."""
MAX_CANCEL_MS = 1000
"""Without faults, shipping must not start later than this after the user cancelled."""
MAX_DECISION_MS = 10_000
"""Without faults, an order must end within this time, even if a step never finishes."""
MAX_RECOVERY_MS = 15_000
"""Every order must end within this time of the last fault."""

# n1 to n4 are the log and the participants.
_STEPS = {"n5": SagaStep.PAYMENT, "n6": SagaStep.INVENTORY}
_Service = TypeVar("_Service", bound="StepNode")


@dataclass(frozen=True, slots=True)
class StepEvent(ABC):
    """A `StepDone` or a `StepCancelled`: a record in `step.topic`, with `order` as its key.

    Users publish the events of `SagaStep.ORDER`, and your services publish the others.
    """

    step: SagaStep
    order: str

    @property
    @abstractmethod
    def value(self) -> str:
        """The value of the event's record."""

    @staticmethod
    def from_record(record: LogRecord) -> StepEvent | None:
        """Parses a record, or returns None if it is malformed."""
        check_record("StepEvent.from_record", record)
        step = SagaStep.__members__.get(record.value.partition(" ")[0].upper())
        if step is None:
            return None
        events = StepDone(step, record.key), StepCancelled(step, record.key)
        return next((event for event in events if event.value == record.value), None)


@dataclass(frozen=True, slots=True)
class StepDone(StepEvent):
    """The step is done."""

    @property
    def value(self) -> str:
        return f"{self.step} of {self.order} is done"


@dataclass(frozen=True, slots=True)
class StepCancelled(StepEvent):
    """The step is not done, and never will be."""

    @property
    def value(self) -> str:
        return f"{self.step} of {self.order} is cancelled"


@dataclass(slots=True)
class StepStatus:
    """For how many orders the step is in progress, done and cancelled, for diagrams."""

    open: int = 0
    done: int = 0
    cancelled: int = 0


@dataclass(frozen=True, slots=True)
class NoRequest:
    """Stands for the request type of a service that only consumes events."""


StepContext: TypeAlias = Context[NoReturn, NoReturn]


class StepNode(Node[ServiceMessage, NoRequest, NoReturn, NoReturn]):
    """The service for one step of every order. It runs beside `LOG` and the participants."""

    _contract = derive(NoRequest, status=StepStatus, message=ServiceMessage)

    @abstractmethod
    def __init__(self, step: SagaStep) -> None:
        """Creates the service before every start."""

    @classmethod
    def for_node(cls: type[_Service], node_id: NodeId, members: list[NodeId]) -> _Service:
        """Creates a node's service: n5 has payment, n6 inventory and n7 shipping."""
        return cls(_STEPS.get(node_id, SagaStep.SHIPPING))

    @abstractmethod
    def status(self) -> StepStatus:
        """Shown in diagrams; not checked. It is called after every handler."""

    def handle(self, request: NoRequest, token: Token, context: StepContext) -> None:
        """Clients send no requests to this service."""
