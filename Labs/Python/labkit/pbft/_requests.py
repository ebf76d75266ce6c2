"""Clients' requests, their digests, and their sequence numbers."""

from __future__ import annotations

from dataclasses import dataclass
from typing import NoReturn

from labkit import _errors
from labkit._values import NodeId


@dataclass(frozen=True, slots=True)
class Request:
    """A client's operation: add `amount` to the service's total, and return the new total.

    `timestamp` is at least 1, and greater for each new request of that client.
    """

    client: NodeId
    timestamp: int
    amount: int

    @property
    def digest(self) -> Digest:
        """Its simulated hash."""
        return _digest(self)

    def __str__(self) -> str:
        return f"{self.client}#{self.timestamp}+{self.amount}"


@dataclass(frozen=True, slots=True, init=False, match_args=False)
class Digest:
    """A simulated hash of a request. It has no collisions, and you cannot read the request from it.

    It prints as its request does, to help with debugging.
    """

    _request: Request | None

    def __init__(self, *arguments: NoReturn, **fields: NoReturn) -> None:
        raise _errors.not_constructible(Digest, "request.digest")

    def __str__(self) -> str:
        return str(self._request or "null")

    def __repr__(self) -> str:
        return f"<Digest {self}>"


def _digest(request: Request | None) -> Digest:
    digest = object.__new__(Digest)
    object.__setattr__(digest, "_request", request)
    return digest


NULL_DIGEST = _digest(None)
"""The digest of the null request, which fills a gap and does nothing. Compare it with `==`."""


@dataclass(frozen=True, slots=True)
class Assignment:
    """In this view, this sequence number belongs to the request with this digest.

    Views are counted from 0, and sequence numbers from 1.
    """

    view: int
    sequence: int
    digest: Digest

    def __str__(self) -> str:
        return f"v{self.view} s{self.sequence} {self.digest}"
