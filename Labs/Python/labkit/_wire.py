"""lab's wire format for requests, replies, outputs and frames (`lab read node-protocol`)."""

from functools import lru_cache
from typing import NamedTuple

MASK = (1 << 64) - 1
GOLDEN = 0x9E3779B97F4A7C15
_SINGLE_BYTES = [bytes([value]) for value in range(128)]


def unsigned(value: int) -> bytes:
    if not 0 <= value <= MASK:
        raise OverflowError(value)
    if value < 128:
        return _SINGLE_BYTES[value]
    digits = []
    while value >= 128:
        digits.append(value & 127 | 128)
        value >>= 7
    digits.append(value)
    return bytes(digits)


@lru_cache(maxsize=4096, typed=True)
def integer(value: int) -> bytes:
    return unsigned(value << 1 if value >= 0 else ~(value << 1))


def raw(value: bytes) -> bytes:
    return unsigned(len(value)) + value


def text(value: str) -> bytes:
    return raw(value.encode(errors="replace"))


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
        self._offset += 1
        return self._data[self._offset - 1]

    def unsigned(self) -> int:
        data, offset = self._data, self._offset
        value = shift = 0
        while (digit := data[offset]) >= 128:
            value |= (digit & 127) << shift
            shift += 7
            offset += 1
        self._offset = offset + 1
        return value | digit << shift

    def integer(self) -> int:
        value = self._data[self._offset]
        if value < 128:
            self._offset += 1
        else:
            value = self.unsigned()
        return value >> 1 ^ -(value & 1)

    def raw(self) -> bytes:
        count = self.unsigned()
        self._offset += count
        if self._offset > len(self._data):
            raise IndexError(self._offset)
        return self._data[self._offset - count : self._offset]

    def text(self) -> str:
        start = self._offset + 1
        end = start + self._data[start - 1]
        if end - start >= 128 or end > len(self._data):
            return self.raw().decode(errors="replace")
        self._offset = end
        return self._data[start:end].decode(errors="replace")


def finalize(value: int) -> int:
    """SplitMix64's output function."""
    value = (value ^ value >> 30) * 0xBF58476D1CE4E5B9 & MASK
    value = (value ^ value >> 27) * 0x94D049BB133111EB & MASK
    return value ^ value >> 31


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
