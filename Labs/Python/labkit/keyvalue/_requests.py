"""What clients ask of the service."""

from __future__ import annotations

from dataclasses import dataclass
from functools import lru_cache
from typing import TypeAlias

from labkit._schema import Codec, UInt64, tags
from labkit._wire import combine
from labkit.raft import Command


@dataclass(frozen=True, slots=True)
class Get:
    """Reads a key."""

    key: str


@dataclass(frozen=True, slots=True)
class Put:
    """Sets a key's value."""

    key: str
    value: str


@dataclass(frozen=True, slots=True)
class Append:
    """Adds to the end of a key's value. A missing value counts as empty."""

    key: str
    suffix: str


@dataclass(frozen=True, slots=True)
class Delete:
    """Removes a key."""

    key: str


@dataclass(frozen=True, slots=True)
class CompareAndSet:
    """Sets a key's value if it is `expected`. None means that the key must be absent."""

    key: str
    expected: str | None
    new: str


KeyValueOperation: TypeAlias = Get | Put | Append | Delete | CompareAndSet
tags(KeyValueOperation, 1)


@dataclass(frozen=True, slots=True)
class KeyValueRequest:
    """A session's operation, numbered from 1. A client may send it again, to any node."""

    session: UInt64
    sequence: int
    operation: KeyValueOperation

    def to_command(self) -> Command:
        """The request as a command for the log."""
        payload = _CODEC.write(self)
        return Command(combine(self.session, self.sequence), payload)

    @staticmethod
    def from_command(command: Command) -> KeyValueRequest | None:
        """The request in a command, or None if it holds none."""
        try:
            request: KeyValueRequest = read_request(bytes(command.payload))
        except ValueError:
            return None
        return request


_CODEC = Codec(KeyValueRequest, "to_command()")
# Every node reads the same requests at about the same time.
read_request = lru_cache(maxsize=256)(_CODEC.read)
