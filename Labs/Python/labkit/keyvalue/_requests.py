"""What clients ask of the service."""

from dataclasses import dataclass
from functools import lru_cache
from typing import TypeAlias

from labkit import _errors
from labkit._wire import Reader, combine, integer, optional_text, text, unsigned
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


@dataclass(frozen=True, slots=True)
class KeyValueRequest:
    """A session's operation, numbered from 1. A client may send it again, to any node."""

    session: int
    sequence: int
    operation: KeyValueOperation

    def to_command(self) -> Command:
        """The request as a command for the log."""
        return Command(combine(self.session, self.sequence), write_request(self))

    @staticmethod
    def from_command(command: Command) -> "KeyValueRequest | None":
        """The request in a command, or None if it holds none."""
        try:
            return read_request(bytes(command.payload))
        except (IndexError, ValueError):
            return None


def _read_operation(reader: Reader) -> KeyValueOperation:
    tag, key = reader.unsigned(), reader.text()
    match tag:
        case 1:
            return Get(key)
        case 2:
            return Put(key, reader.text())
        case 3:
            return Append(key, reader.text())
        case 4:
            return Delete(key)
        case 5:
            return CompareAndSet(key, reader.optional_text(), reader.text())
    raise ValueError(tag)


# Every node reads the same requests at about the same time.
@lru_cache(maxsize=256)
def read_request(body: bytes) -> KeyValueRequest:
    reader = Reader(body)
    request = KeyValueRequest(reader.unsigned(), reader.integer(), _read_operation(reader))
    if not reader.at_end:
        raise ValueError(body)
    return request


def write_request(request: object) -> bytes:
    if isinstance(request, KeyValueRequest):
        start = unsigned(request.session) + integer(request.sequence)
        match request.operation:
            case Get(key):
                return start + b"\1" + text(key)
            case Put(key, value):
                return start + b"\2" + text(key) + text(value)
            case Append(key, suffix):
                return start + b"\3" + text(key) + text(suffix)
            case Delete(key):
                return start + b"\4" + text(key)
            case CompareAndSet(key, expected, new):
                return start + b"\5" + text(key) + optional_text(expected) + text(new)
    raise _errors.wrong_argument("request", "KeyValueRequest", request)
