"""What the engine needs to know about a week's types."""

import struct
from collections.abc import Callable
from operator import attrgetter
from typing import Any, NamedTuple, NoReturn

from labkit import _errors
from labkit._buffers import pack_claims
from labkit._codec import decode, encode
from labkit._schema import Codec, NodeOrZero
from labkit._schema.derivation import field_types
from labkit._values import NODE_NUMBERS, EntryMark

# What packing raises for a field of the wrong type.
FIELD_ERRORS = (TypeError, KeyError, AttributeError, OverflowError, ValueError, struct.error)

NO_CLAIMS = pack_claims(*[0] * 14)


class Contract(NamedTuple):
    """Converts between a week's values and lab's wire format. A wrong value is a `NodeError`."""

    read_request: Callable[[bytes], Any]
    write_request: Callable[[Any], bytes]
    write_reply: Callable[[Any], bytes]
    write_output: Callable[[Any], bytes]
    # Reads a node's status and the end of its log, for `_buffers.pack_claims`.
    claims: Callable[[Any], bytes]
    has_status: bool = True
    read_message: Callable[[bytes], Any] = decode
    write_message: Callable[[Any], bytes] = encode
    write_persisted: Callable[[Any], bytes] = encode


def derive(
    request: Any, reply: Any = None, output: Any = None, status: Any = None, message: Any = None
) -> Contract:
    """The contract of a node with these types. Without `message`, that type is the student's."""
    requests = Codec(request, "request")
    contract = Contract(
        requests.read,
        requests.write,
        _writer(reply, "context.reply"),
        _writer(output, "context.output"),
        _claims(status) if status else lambda _: NO_CLAIMS,
        has_status=status is not None,
    )
    if message is None:
        return contract
    messages = Codec(message, "context.send")
    return contract._replace(read_message=messages.read, write_message=messages.write)


def _writer(kind: Any, function: str) -> Callable[[Any], bytes]:
    def refuse(_: object) -> NoReturn:
        raise _errors.unused_effect(function)

    return Codec(kind, function).write if kind else refuse


def _claims(kind: type) -> Callable[[Any], bytes]:
    """A status has up to eight fields, each a number or a `NodeOrZero`."""
    fields, codec = field_types(kind), Codec(kind, "status()", is_result=True)
    # With a further name, the result is a tuple even for one field.
    read = attrgetter("__class__", *fields)
    nodes = [index for index, field in enumerate(fields.values(), 1) if field == NodeOrZero]
    padding = [0] * (13 - len(fields))

    def claims(node: Any) -> bytes:
        status = node.status()
        try:
            if isinstance(status, kind):
                numbers: list[Any] = [*read(status), *padding]
                numbers[0] = 0
                for index in nodes:
                    numbers[index] = NODE_NUMBERS[numbers[index]]
                return pack_claims(*numbers)
        except FIELD_ERRORS:
            pass
        raise codec.error(status)

    return claims


def check_entry(index: int, mark: object) -> None:
    """Raises unless it is what `entry()` must return for an entry that is in the log."""
    if mark is None:
        raise _errors.missing_entry(index) from None
    match mark:
        case EntryMark(int(term), int()) if term.bit_length() < 64:
            return
    raise _errors.wrong_result("entry()", "EntryMark(int, int)", mark) from None


class Provided(NamedTuple):
    """The types of a node that the course provides. Tests send it requests and read its results."""

    request: Any = None
    reply: Any = None
    output: Any = None


# The provided nodes of each program, which come first in its world. The weeks' modules fill it.
PROVIDED: dict[str, tuple[Provided, ...]] = {}
