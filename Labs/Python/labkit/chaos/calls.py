"""Stages 4A and 4B: the messages between a calling node and a called node.

The caller chooses each message's `call` number, and the response repeats it.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from enum import Enum
from typing import Annotated, TypeAlias

from labkit._contract import PROVIDED, Provided
from labkit._schema import Via, tags
from labkit._values import NodeId
from labkit.chaos._behavior import BehaviorSet

__all__ = [
    "Answer",
    "Ask",
    "AskReceived",
    "BehaviorSet",
    "Busy",
    "CallFinished",
    "CallMessage",
    "Failure",
    "GiveUp",
    "NotRepeatable",
    "Pass",
    "PassReceived",
    "ProxyCall",
    "Refusal",
    "Repeatable",
    "Repetition",
    "ServiceBehavior",
    "ServiceOutcome",
    "ServiceOutput",
    "WithKey",
]


@dataclass(frozen=True, slots=True)
class Repeatable:
    """The call only reads, so it is always safe to retry."""


@dataclass(frozen=True, slots=True)
class WithKey:
    """The service executes each idempotency key once, so a retry with the same key is safe."""

    key: str


@dataclass(frozen=True, slots=True)
class NotRepeatable:
    """The service executes every attempt, so a retry is safe only after `Busy`."""


Repetition: TypeAlias = Repeatable | WithKey | NotRepeatable
tags(Repetition, 0)


def _microseconds(ms: float) -> int:
    # At the deadline, a rounding error can leave a correct proxy with 1e-13 ms. Sending that as 0
    # would make the checker report an attempt that started with no time left.
    microseconds = round(ms * 1000)
    return 1 if microseconds == 0 and ms > 0 else microseconds


_TimeLeft: TypeAlias = Annotated[float, Via(int, _microseconds, lambda count: count / 1000)]


@dataclass(frozen=True, slots=True)
class ProxyCall:
    """A call on its way through proxies to a service."""

    question: str
    route: Sequence[NodeId]
    """The nodes that the call has yet to reach. The last one is the service."""
    time_left_ms: _TimeLeft
    """The time from the call's arrival to its deadline."""
    repetition: Repetition


@dataclass(frozen=True, slots=True)
class Ask:
    """In 4A: calls a service."""

    question: str
    call: int


@dataclass(frozen=True, slots=True)
class Pass:
    """In 4B: one attempt of a call, sent to a proxy or a service."""

    proxy_call: ProxyCall
    call: int


@dataclass(frozen=True, slots=True)
class Answer:
    """The service has executed the call."""

    text: str
    call: int


@dataclass(frozen=True, slots=True)
class Refusal:
    """The service is working and says no, as in "no such user". A retry would change nothing."""

    call: int


@dataclass(frozen=True, slots=True)
class Failure:
    """The service had an error. It may still have executed the call."""

    call: int


@dataclass(frozen=True, slots=True)
class Busy:
    """In 4B: the service or proxy is overloaded. It has not started the call, and will not."""

    call: int


@dataclass(frozen=True, slots=True)
class GiveUp:
    """In 4B: a proxy has given up on the call. The receiver must not retry it."""

    call: int


CallMessage: TypeAlias = Ask | Pass | Answer | Refusal | Failure | Busy | GiveUp
tags(CallMessage, "ask", "pass", "answer", "refusal", "failure", "busy", "givenUp")


# The rest is for tests, which control and observe the provided services.


class ServiceOutcome(Enum):
    """How a provided service responds to a call."""

    ANSWER = 0
    REFUSAL = 1
    FAILURE = 2
    SILENCE = 3
    BUSY = 4


@dataclass(frozen=True, slots=True)
class ServiceBehavior:
    """A request that sets how a service responds to a question. "" stands for all others."""

    question: str
    outcome: ServiceOutcome = ServiceOutcome.ANSWER
    delay_ms: int = 0
    from_attempt: int = 1


@dataclass(frozen=True, slots=True)
class AskReceived:
    """A service has received an `Ask`."""

    question: str


@dataclass(frozen=True, slots=True)
class PassReceived:
    """A service has received a `Pass`."""

    proxy_call: ProxyCall


@dataclass(frozen=True, slots=True)
class CallFinished:
    """A service has finished its work on a call."""

    question: str
    outcome: ServiceOutcome


ServiceOutput: TypeAlias = AskReceived | CallFinished | PassReceived
tags(ServiceBehavior, 0x18)
tags(ServiceOutput, 0x1A, 0x1B, 0x1E)

_SERVICE = Provided(ServiceBehavior, BehaviorSet, ServiceOutput)
PROVIDED["breaker"] = PROVIDED["proxy"] = (_SERVICE, _SERVICE)
