"""What the service replies."""

from dataclasses import dataclass
from typing import TypeAlias

from labkit import _errors
from labkit._values import NODE_NUMBERS
from labkit._wire import integer, optional_text
from labkit.raft import NotLeader


@dataclass(frozen=True, slots=True)
class Value:
    """The reply to `Get`. None means that the key is absent."""

    value: str | None


@dataclass(frozen=True, slots=True)
class Done:
    """The reply to `Put`, `Append` and `Delete`."""


@dataclass(frozen=True, slots=True)
class Swapped:
    """The reply to `CompareAndSet`."""

    succeeded: bool


@dataclass(frozen=True, slots=True)
class Unknown:
    """This node took the request, but can no longer tell whether it will take effect."""


@dataclass(frozen=True, slots=True)
class Stale:
    """The session has moved on to a later operation."""


KeyValueReply: TypeAlias = Value | Done | Swapped | NotLeader | Unknown | Stale


def write_reply(reply: object) -> bytes:
    match reply:
        case Value():
            return b"\1" + optional_text(reply.value)
        case Done():
            return b"\2"
        case Swapped():
            return b"\3\1" if reply.succeeded else b"\3\0"
        case NotLeader():
            return b"\4" + integer(NODE_NUMBERS[reply.hint])
        case Unknown():
            return b"\5"
        case Stale():
            return b"\6"
    raise _errors.wrong_argument(
        "reply", "Value | Done | Swapped | NotLeader | Unknown | Stale", reply
    )
