"""A node whose contract its base class declares."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from functools import partial
from typing import Any, ClassVar, NoReturn, TypeAlias

from labkit import _errors
from labkit._codec import decode, encode
from labkit._context import Context
from labkit._contract import Contract, no_claims
from labkit._node import Node
from labkit._schema import Codec, Via, formats
from labkit._schema.declarations import members
from labkit._values import Token
from labkit.exercise._formats import OWN_VALUE, cases

ExerciseContext: TypeAlias = Context[Any, Any]
"""The context of an exercise's handlers."""

# An empty tag marks a message of the student's own type.
_OWN_MESSAGE = b"\0"


class _NoValues:
    """Stands for the codec of a contract without requests, outputs or messages."""

    def __init__(self, function: str) -> None:
        self._function = function

    def write(self, _: object) -> NoReturn:
        raise _errors.unused_effect(self._function)

    def read(self, data: bytes) -> NoReturn:
        raise ValueError(data)


@dataclass(frozen=True)
class Declaration:
    """The classes of a contract."""

    # The possible replies to each request.
    replies: Mapping[type, tuple[type, ...]]
    outputs: tuple[type, ...]
    messages: tuple[type, ...]


class Codecs:
    """Reads and writes the values of a contract. `opaque` is the format of `Any`."""

    def __init__(self, declared: Declaration, opaque: formats.Format) -> None:
        def codec(kinds: Iterable[type], function: str, is_framed: bool) -> Codec | _NoValues:
            listed = list(kinds)
            if not listed:
                return _NoValues(function)
            form = cases(listed, opaque)
            union: Any = listed[0]
            for kind in listed[1:]:
                union |= kind
            plain = Codec(union, function, form=form)
            # Unlike `formats.framed`, this refuses bytes after the last field.
            via = Via(bytes, plain.write, plain.read, shape=("framed", form))
            framed = formats.converted(form.name, via, formats.BYTES, form.parts)
            return Codec(union, function, form=framed) if is_framed else plain

        replies = [kind for kinds in declared.replies.values() for kind in kinds]
        self.declared = declared
        self.request = codec(declared.replies, "request", True)
        self.reply = codec(replies, "context.reply", True)
        self.output = codec(declared.outputs, "context.output", True)
        self.message = codec(declared.messages, "context.send", False)


def _write_message(codecs: Codecs, message: object) -> bytes:
    if isinstance(message, codecs.declared.messages):
        return codecs.message.write(message)
    return _OWN_MESSAGE + encode(message)


def _read_message(codecs: Codecs, data: bytes) -> Any:
    return decode(data[1:]) if data[:1] == _OWN_MESSAGE else codecs.message.read(data)


class ExerciseNode(Node[Any, Any, Any, Any]):
    """A node of an exercise. A subclass in `contract.py` declares its types with keywords.

    `requests` maps each request to its reply, or to a union of replies. `outputs` are what it
    tells the checks, and `messages` are those that checks and provided nodes can read.
    """

    _declaration: ClassVar[Declaration] = Declaration({}, (), ())

    def __init_subclass__(
        cls,
        requests: Mapping[type, Any] | None = None,
        outputs: Iterable[type] = (),
        messages: Iterable[type] = (),
    ) -> None:
        super().__init_subclass__()
        if not (requests or outputs or messages):
            return
        replies = {request: members(reply) for request, reply in (requests or {}).items()}
        cls._declaration = Declaration(replies, tuple(outputs), tuple(messages))
        codecs = Codecs(cls._declaration, OWN_VALUE)
        parts = vars(codecs).items()
        cls._contract = Contract(
            codecs.request.read,
            codecs.request.write,
            codecs.reply.write,
            codecs.output.write,
            no_claims,
            has_status=False,
            read_message=partial(_read_message, codecs),
            write_message=partial(_write_message, codecs),
            codecs={part: codec for part, codec in parts if isinstance(codec, Codec)},
        )

    def timer_fired(self, timer: Any, context: ExerciseContext) -> None:
        """Handles a timer. A node that sets none can leave it out."""
        raise _errors.MissingHandlerError("timer_fired", type(self))

    def handle(self, request: Any, token: Token, context: ExerciseContext) -> None:
        """Handles a client's request. A node that gets none can leave it out."""
        raise _errors.MissingHandlerError("handle", type(self))
