"""Stage 4A: a circuit breaker in front of each service. The messages are in `calls`."""

from __future__ import annotations

from abc import abstractmethod
from dataclasses import dataclass
from typing import NoReturn, TypeAlias

from labkit._context import Context
from labkit._contract import derive
from labkit._node import Node
from labkit._schema import tags
from labkit._values import NodeId
from labkit.chaos._replies import Answered, Refused, SettingsApplied
from labkit.chaos.calls import CallMessage

__all__ = [
    "MARGIN_MS",
    "Answered",
    "BreakerLimit",
    "BreakerSettings",
    "CallService",
    "CallerContext",
    "CallerNode",
    "CallerReply",
    "CallerRequest",
    "CallerStatus",
    "ConsecutiveFailures",
    "Failed",
    "FailureRate",
    "Refused",
    "Rejected",
    "SettingsApplied",
    "TimedOut",
    "UseSettings",
]

MARGIN_MS = 1
"""How late `TimedOut` may be. No call arrives this close to the end of an open period."""


@dataclass(frozen=True, slots=True)
class ConsecutiveFailures:
    """Open after this many failures without a success between them."""

    count: int


@dataclass(frozen=True, slots=True)
class FailureRate:
    """Open when at least `percent` % of the last `window` outcomes are failures.

    With fewer than `min_outcomes` outcomes since it closed, the breaker stays closed.
    """

    percent: int
    window: int
    min_outcomes: int


BreakerLimit: TypeAlias = ConsecutiveFailures | FailureRate


@dataclass(frozen=True, slots=True)
class BreakerSettings:
    """A circuit breaker's configuration."""

    limit: BreakerLimit = ConsecutiveFailures(5)
    open_ms: int = 60_000
    """How long an open breaker rejects every call before it becomes half-open."""
    probes: int = 1
    """How many consecutive probes must succeed before a half-open breaker closes."""
    timeout_ms: int = 1000
    """A call with no response after this time has timed out."""
    slow_ms: int = 1000
    """A call that takes longer is a failure, but its client still gets the response."""


@dataclass(frozen=True, slots=True)
class UseSettings:
    """Reset all breakers to closed, with these settings.

    Calls in flight keep their timeouts, and the new breakers ignore their outcomes.
    """

    settings: BreakerSettings


@dataclass(frozen=True, slots=True)
class CallService:
    """Send this question to a service."""

    service: NodeId
    question: str


@dataclass(frozen=True, slots=True)
class Failed:
    """The service responded with `Failure`."""


@dataclass(frozen=True, slots=True)
class TimedOut:
    """The service did not respond before the timeout."""


@dataclass(frozen=True, slots=True)
class Rejected:
    """The breaker blocked the call, so the service never saw it."""


@dataclass(slots=True)
class CallerStatus:
    """The numbers of open breakers, half-open breakers and calls in flight. It is never checked."""

    open: int = 0
    half_open: int = 0
    calls: int = 0


CallerRequest: TypeAlias = UseSettings | CallService
CallerReply: TypeAlias = SettingsApplied | Answered | Refused | Failed | TimedOut | Rejected
CallerContext: TypeAlias = Context[CallerReply, NoReturn]

tags(BreakerLimit, 0)
tags(CallerRequest, 0x10)
tags(CallerReply, 0x12)


class CallerNode(Node[CallMessage, CallerRequest, CallerReply, NoReturn]):
    """A node that calls services through one circuit breaker per service."""

    _contract = derive(CallerRequest, CallerReply, status=CallerStatus, message=CallMessage)

    @abstractmethod
    def status(self) -> CallerStatus:
        """What diagrams show after every handler."""
