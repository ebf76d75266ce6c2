"""Stage 3D: an orchestrator that completes every step of an order, or undoes them all."""

from __future__ import annotations

from abc import abstractmethod
from dataclasses import dataclass
from typing import NoReturn, TypeAlias

from labkit._context import Context
from labkit._contract import derive
from labkit._node import Node
from labkit._schema import tags
from labkit.events._payloads import SagaAction, SagaStep
from labkit.events.messages import ServiceMessage

__all__ = [
    "MAX_COMPLETION_MS",
    "MAX_DECISION_MS",
    "MAX_RECOVERY_MS",
    "MAX_REPLY_MS",
    "MIN_STEP_TIMEOUT_MS",
    "Cancelled",
    "Completed",
    "GetOutcome",
    "NoSuchOrder",
    "OrchestratorNode",
    "Running",
    "SagaAction",
    "SagaContext",
    "SagaReply",
    "SagaRequest",
    "SagaStatus",
    "SagaStep",
    "Start",
    "Started",
]

MAX_REPLY_MS = 500
"""A request must be answered within this time."""
MAX_COMPLETION_MS = 1000
"""Without faults or slow steps, an order must be completed within this time."""
MIN_STEP_TIMEOUT_MS = 1000
"""You must wait for a step that takes up to this time."""
MAX_DECISION_MS = 5000
"""Without faults, an order must be completed or cancelled within this time."""
MAX_RECOVERY_MS = 15_000
"""Every order must be completed or cancelled within this time of the last fault."""


@dataclass(frozen=True, slots=True)
class Start:
    """Starts an order's saga. An order has one saga, however often it is started."""

    order: str


@dataclass(frozen=True, slots=True)
class GetOutcome:
    """Requests the outcome of an order's saga."""

    order: str


@dataclass(frozen=True, slots=True)
class Started:
    """The immediate reply to `Start`: the saga is on disk, now or from earlier."""


@dataclass(frozen=True, slots=True)
class Running:
    """The reply to `GetOutcome`: the saga has not ended."""


@dataclass(frozen=True, slots=True)
class Completed:
    """The reply to `GetOutcome`: all steps are done."""


@dataclass(frozen=True, slots=True)
class Cancelled:
    """The reply to `GetOutcome`: no step is done or in progress, and none will be done."""


@dataclass(frozen=True, slots=True)
class NoSuchOrder:
    """The reply to `GetOutcome` for an order that was never started."""


@dataclass(slots=True)
class SagaStatus:
    """How many sagas are performing a step, are compensating one, and have ended, for diagrams."""

    forward: int = 0
    back: int = 0
    ended: int = 0


SagaRequest: TypeAlias = Start | GetOutcome
SagaReply: TypeAlias = Started | Running | Completed | Cancelled | NoSuchOrder
SagaContext: TypeAlias = Context[SagaReply, NoReturn]
tags(SagaRequest, 0xA0)
tags(SagaReply, 0xA8)


class OrchestratorNode(Node[ServiceMessage, SagaRequest, SagaReply, NoReturn]):
    """The orchestrator. It runs beside the four participants."""

    _contract = derive(SagaRequest, SagaReply, status=SagaStatus, message=ServiceMessage)

    @abstractmethod
    def status(self) -> SagaStatus:
        """Shown in diagrams; not checked. It is called after every handler."""
