"""Stage 4B: a proxy with deadlines, retries and bulkheads.

`ProxyCall` and the messages are in `calls`.
"""

from __future__ import annotations

from abc import abstractmethod
from dataclasses import dataclass
from typing import NoReturn, TypeAlias

from labkit._context import Context
from labkit._contract import derive
from labkit._node import Node
from labkit._schema import tags
from labkit.chaos._replies import Answered, Refused, SettingsApplied
from labkit.chaos.calls import CallMessage, ProxyCall

__all__ = [
    "MARGIN_MS",
    "MAX_ATTEMPTS_PERCENT",
    "MAX_RETRY_BURST_PERCENT",
    "MIN_ANSWERED_PERCENT",
    "Answered",
    "GivenUp",
    "Overloaded",
    "ProxyContext",
    "ProxyNode",
    "ProxyReply",
    "ProxyRequest",
    "ProxySettings",
    "ProxyStatus",
    "Refused",
    "SettingsApplied",
    "UseSettings",
]

MARGIN_MS = 1
"""A client must get its reply at most this long after its deadline."""
MAX_ATTEMPTS_PERCENT = 130
"""During an outage, a service may receive at most this many attempts per 100 calls."""
MIN_ANSWERED_PERCENT = 98
"""If one attempt in ten fails, this share of the calls that can succeed must be answered."""
MAX_RETRY_BURST_PERCENT = 30
"""If many calls fail together, any 100 ms may contain this share of their first retries."""


@dataclass(frozen=True, slots=True)
class ProxySettings:
    """A proxy's configuration."""

    attempt_timeout_ms: int = 300
    backoff_ms: int = 100
    """The maximum wait before the first retry. It doubles for each further retry."""
    max_backoff_ms: int = 2000
    """The maximum wait before any retry."""
    retry_reserve: int = 10
    """The initial and maximum retry budget, in retries."""
    retry_percent: int = 20
    """What each incoming call adds to the budget, in hundredths of a retry."""
    permits: int = 8
    """The maximum number of attempts in flight per downstream node."""
    max_queued: int = 16
    """The maximum number of calls that wait for a permit, per downstream node."""


@dataclass(frozen=True, slots=True)
class UseSettings:
    """Use these settings. This request arrives before the first call."""

    settings: ProxySettings


@dataclass(frozen=True, slots=True)
class GivenUp:
    """The call got no answer, although the service may have executed it.

    This is the reply to a client. The message to another proxy is `GiveUp`.
    """


@dataclass(frozen=True, slots=True)
class Overloaded:
    """The proxy shed the call on arrival, so the service never saw it."""


@dataclass(slots=True)
class ProxyStatus:
    """The numbers of attempts in flight, queued calls and retries left. It is never checked."""

    under_way: int = 0
    waiting: int = 0
    retries: int = 0


ProxyRequest: TypeAlias = UseSettings | ProxyCall
ProxyReply: TypeAlias = SettingsApplied | Answered | Refused | GivenUp | Overloaded
ProxyContext: TypeAlias = Context[ProxyReply, NoReturn]

tags(ProxyRequest, 0x1C)
tags(ProxyReply, 0x28)


class ProxyNode(Node[CallMessage, ProxyRequest, ProxyReply, NoReturn]):
    """A node that forwards calls to services or to other proxies."""

    _contract = derive(ProxyRequest, ProxyReply, status=ProxyStatus, message=CallMessage)

    @abstractmethod
    def status(self) -> ProxyStatus:
        """What diagrams show after every handler."""
