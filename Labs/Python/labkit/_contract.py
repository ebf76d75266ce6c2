"""What the engine needs to know about a week's types."""

import struct
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple, NoReturn

from labkit import _errors
from labkit._native import decode, encode, write_claims
from labkit._reflection import attributes, field_names
from labkit._schema import Codec, NodeOrZero
from labkit._schema.derivation import field_types
from labkit._values import NODE_NUMBERS, EntryMark

# What packing raises for a field of the wrong type.
FIELD_ERRORS = (TypeError, KeyError, AttributeError, OverflowError, ValueError, struct.error)

# The kinds of field in a status.
NUMBER, NODE, NODE_SET = range(3)


def status_fields(kind: type, /, **kinds: int) -> object:
    """Describes a status for `write_claims`. A field is a number, unless `kinds` names it."""
    return bytes(kinds.get(name, NUMBER) for name in field_names(kind)), NODE_NUMBERS


def no_claims(_: object) -> None:
    """The engine reads zeros past the end of a result."""


@dataclass(frozen=True, slots=True, eq=False, repr=False)
class Contract:
    """Converts between a week's values and lab's wire format. A wrong value is a `NodeError`."""

    read_request: Callable[[bytes], Any]
    write_request: Callable[[Any], bytes]
    write_reply: Callable[[Any], bytes]
    write_output: Callable[[Any], bytes]
    # Writes a node's status and the end of its log into the result.
    claims: Callable[[Any], None]
    has_status: bool = True
    read_message: Callable[[bytes], Any] = decode
    write_message: Callable[[Any], bytes] = encode
    write_persisted: Callable[[Any], bytes] = encode
    # Of "request", "reply", "output", "status" and "message", those whose type is declared.
    codecs: Mapping[str, Codec] = field(default_factory=dict)


def derive(
    request: Any, reply: Any = None, output: Any = None, status: Any = None, message: Any = None
) -> Contract:
    """The contract of a node with these types. Without `message`, that type is the student's."""
    codecs = {"request": Codec(request, "request")}
    for part, kind in (("reply", reply), ("output", output)):
        if kind:
            codecs[part] = Codec(kind, f"context.{part}")
    if status:
        codecs["status"] = Codec(status, "status()", is_result=True)
    contract = Contract(
        codecs["request"].read,
        codecs["request"].write,
        _writer(codecs, "reply"),
        _writer(codecs, "output"),
        _claims(status, codecs["status"]) if status else no_claims,
        has_status=status is not None,
        codecs=codecs,
    )
    if message is None:
        return contract
    messages = codecs["message"] = Codec(message, "context.send")
    return replace(contract, read_message=messages.read, write_message=messages.write)


def _writer(codecs: Mapping[str, Codec], part: str) -> Callable[[Any], bytes]:
    def refuse(_: object) -> NoReturn:
        raise _errors.unused_effect(f"context.{part}")

    return codecs[part].write if part in codecs else refuse


def _claims(kind: type, codec: Codec) -> Callable[[Any], None]:
    """A status has up to eight fields, each a number or a `NodeOrZero`."""
    nodes = {name: NODE for name, hint in field_types(kind).items() if hint == NodeOrZero}
    fields = status_fields(kind, **nodes)

    def claims(node: Any) -> None:
        status = node.status()
        try:
            if isinstance(status, kind):
                return write_claims(status, fields)
        except FIELD_ERRORS:
            # A status that is only shown may have a fraction, such as a retry budget.
            with suppress(*FIELD_ERRORS):
                values = attributes(status).items()
                rounded = {name: int(value) for name, value in values if isinstance(value, float)}
                return write_claims(replace(status, **rounded), fields)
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
