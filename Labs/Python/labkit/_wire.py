"""lab's wire format for requests, replies, outputs and frames (`lab read node-protocol`)."""

from enum import IntEnum
from functools import lru_cache, partial
from typing import Any, NamedTuple

from labkit._native import finalize, make_format, read_wire, write_wire

MASK = (1 << 64) - 1
GOLDEN = 0x9E3779B97F4A7C15


class Kind(IntEnum):
    """The kinds of format, with the parts and arguments that `make_format` takes for them."""

    BYTE = 0
    INTEGER = 1
    UNSIGNED = 2
    TEXT = 3
    BYTES = 4
    OPTIONAL = 5
    """The value's format."""
    FRAMED = 6
    """The value's format."""
    CONVERTED = 7
    """The format on the wire, and the functions to it and from it."""
    COUNTED = 8
    """The element's format, a function from any collection to a tuple, and one from a list."""
    TERMINATED = 9
    """As for `COUNTED`."""
    TUPLE = 10
    """The fields' formats."""
    RECORD = 11
    """The fields' formats, the dataclass, and a function of a tuple or None to set them."""
    UNION = 12
    """The tag's format, the tags by class, and the formats by tag."""


BYTE = make_format(Kind.BYTE)
INTEGER = make_format(Kind.INTEGER)
UNSIGNED = make_format(Kind.UNSIGNED)
TEXT = make_format(Kind.TEXT)
BYTES = make_format(Kind.BYTES)

unsigned = partial(write_wire, UNSIGNED)
integer = partial(write_wire, INTEGER)
raw = partial(write_wire, BYTES)
text = partial(write_wire, TEXT)


class Maybe(NamedTuple):
    """An optional value, for `pack`."""

    value: object


def pack(value: object) -> bytes:
    """Encodes as LabKit's `WireCodec` does. A tuple is a struct, and a list an array."""
    if isinstance(value, Maybe):
        return b"\0" if value.value is None else b"\1" + pack(value.value)
    if isinstance(value, tuple):
        return b"".join(map(pack, value))
    if isinstance(value, list):
        return b"".join(b"\1" + pack(element) for element in value) + b"\0"
    if isinstance(value, int):
        return unsigned(value) if isinstance(value, bool) else integer(value)
    return raw(value) if isinstance(value, bytes) else text(str(value))


class Reader:
    """Reads what the functions above wrote. It raises IndexError if the data ends early."""

    __slots__ = ("_data", "_offset")

    def __init__(self, data: bytes) -> None:
        self._data = data
        self._offset = 0

    @property
    def at_end(self) -> bool:
        return self._offset >= len(self._data)

    def byte(self) -> int:
        return int(self._read(BYTE))

    def unsigned(self) -> int:
        return int(self._read(UNSIGNED))

    def integer(self) -> int:
        return int(self._read(INTEGER))

    def raw(self) -> bytes:
        return bytes(self._read(BYTES))

    def text(self) -> str:
        return str(self._read(TEXT))

    def _read(self, kind: object) -> Any:
        value, self._offset = read_wire(kind, self._data, self._offset)
        return value


# Every node applies the same commands at about the same time.
@lru_cache(maxsize=256)
def combine(left: int, right: int) -> int:
    """Mixes two numbers as the checkers do."""
    return finalize(left ^ (right * GOLDEN + 0x7F4A7C159E3779B9) & MASK)


@lru_cache(maxsize=1 << 15)
def hash_text(value: str) -> int:
    """LabKit's `stableHash` of a text, so that both languages place a key alike."""
    digest = 0xCBF29CE484222325
    for byte in value.encode():
        digest = (digest ^ byte) * 0x100000001B3 & MASK
    return finalize(digest)
