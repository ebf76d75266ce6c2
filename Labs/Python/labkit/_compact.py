"""A small encoding of flattened values, for weeks whose checkers count bytes.

`marshal` spends five bytes on a small number, and spells out every class name. With it, the
obvious design of a record exceeds limits that the same design meets easily in Swift.

Each part starts with a byte that holds its kind and a small number, as in CBOR. A class name is
replaced with its checksum.
"""

import sys
from collections.abc import Callable, Iterable
from functools import cache, lru_cache
from io import BytesIO
from marshal import dumps, loads
from struct import Struct
from typing import Any
from zlib import crc32

from labkit import _errors

# The tags of flattened values. A dataclass's tag is its name.
TAGS = LIST, TUPLE, DICT, CLASS, OBJECT, CALL = range(6)
# The last version of marshal's format without references between objects.
FORMAT = 2
# No data of marshal's starts with it.
PREFIX = b"\0"

_CONSTANT, _NAME, _INT, _FLOAT, _STR, _BYTES, _LIST, _TUPLE = range(0, 256, 32)
# A number from here on follows the first byte, and this says in how many bytes.
_LONG = 27
_CONSTANTS = (None, False, True, *range(_LONG - 3))
_DOUBLE = Struct("d")
# A causal context comes from a client, so it must not be able to name just any class.
_REFUSED_MODULES = sys.stdlib_module_names - {"builtins", "collections", "fractions", "types"}

_names: dict[bytes, str] = {}
_known_names: set[str] = set()
# Recent tuples, from their marshaled form and back. A record is persisted, sent and received many
# times, and marshal is much faster than the functions below.
_packed: dict[bytes, bytes] = {}
_marshaled: dict[bytes, bytes] = {}
_MAX_CACHED, _MAX_CACHED_BYTES = 8192, 2048


@lru_cache(maxsize=1024)
def _head(kind: int, number: int) -> bytes:
    if number < _LONG:
        return bytes([kind + number])
    length = (number.bit_length() + 7) // 8
    return bytes([kind + _LONG + length]) + number.to_bytes(length, "little")


@lru_cache(maxsize=8192, typed=True)
def _atom(value: Any) -> bytes:
    if value is None or type(value) is bool:
        return _head(_CONSTANT, _CONSTANTS.index(value))
    if type(value) is int:
        if 0 <= value < _LONG - 3:
            return _head(_CONSTANT, value + 3)
        kind, data = _INT, value.to_bytes(value.bit_length() // 8 + 1, "little", signed=True)
    else:
        kind, data = _STR, value.encode(errors="surrogatepass")
    return _head(kind, len(data)) + data


def _is_allowed(name: str) -> bool:
    return name.partition(":")[0].partition(".")[0] not in _REFUSED_MODULES


@cache
def _name(name: str) -> bytes:
    if not _is_allowed(name):
        raise _errors.unknown_class(name.partition(":")[2])
    checksum = crc32(name.encode()).to_bytes(4, "little")
    _names[checksum] = name
    _known_names.add(name)
    return _head(_NAME, 4) + checksum


def _find_name(checksum: bytes) -> str:
    """Another process may have written the name, so this looks through all imported classes."""
    if checksum not in _names:
        pending: list[type] = [object]
        while pending:
            kind = pending.pop()
            pending += type.__subclasses__(kind)
            if _is_allowed(name := f"{kind.__module__}:{kind.__qualname__}"):
                _name(name)
    return _names[checksum]


def _pack_all(parts: Iterable[Any]) -> bytes:
    return b"".join([_PACKERS[type(part)](part) for part in parts])


def _pack_tuple(flat: tuple[Any, ...]) -> bytes:
    marshaled = dumps(flat, FORMAT)
    data = _packed.get(marshaled)
    if data is None:
        data = _pack_new_tuple(flat)
        if len(_packed) >= _MAX_CACHED:
            _packed.clear()
            _marshaled.clear()
        if len(marshaled) <= _MAX_CACHED_BYTES:
            _packed[marshaled], _marshaled[data] = data, marshaled
    return data


def _pack_new_tuple(flat: tuple[Any, ...]) -> bytes:
    head, tag = _head(_TUPLE, len(flat)), flat[0]
    if type(tag) is str:
        return head + _name(tag) + _pack_all(flat[1:])
    if tag >= CLASS:
        return head + _atom(tag) + _name(flat[1]) + _pack_all(flat[2:])
    if tag != DICT and flat[2] is not None:
        # `_codec` has marshaled each element by itself.
        flat = (tag, list(map(loads, flat[2])), None)
    return head + _pack_all(flat)


_PACKERS: dict[type, Callable[[Any], bytes]] = {
    **dict.fromkeys((type(None), bool, int, str), _atom),
    float: lambda value: _head(_FLOAT, _DOUBLE.size) + _DOUBLE.pack(value),
    bytes: lambda value: _head(_BYTES, len(value)) + value,
    list: lambda parts: _head(_LIST, len(parts)) + _pack_all(parts),
    tuple: _pack_tuple,
}


def pack(flat: object) -> bytes:
    return PREFIX + _PACKERS[type(flat)](flat)


def unpack(data: bytes) -> Any:
    """Raises `LookupError` or `ValueError` for data that `pack` did not return."""
    data = data[len(PREFIX) :]
    marshaled = _marshaled.get(data)
    return loads(marshaled) if marshaled else _unpack(BytesIO(data).read)


def _unpack(read: Callable[[int], bytes]) -> Any:
    first = read(1)[0]
    kind, number = first & ~31, first & 31
    if kind == _CONSTANT:
        return _CONSTANTS[number]
    if number >= _LONG:
        number = int.from_bytes(read(number - _LONG), "little")
    if kind >= _LIST:
        parts = [_unpack(read) for _ in range(number)]
        return parts if kind == _LIST else _checked(parts)
    data = read(number)
    if len(data) != number:
        raise ValueError(data)
    if kind == _NAME:
        return _find_name(data)
    if kind == _INT:
        return int.from_bytes(data, "little", signed=True)
    if kind == _STR:
        return data.decode(errors="surrogatepass")
    return data if kind == _BYTES else memoryview(data).cast("d")[0]


def _checked(parts: list[Any]) -> tuple[Any, ...]:
    """Refuses a class name that is spelled out, and elements that are marshaled."""
    tag = parts[0]
    if tag in (LIST, TUPLE):
        if parts[2] is not None:
            raise ValueError(tag)
    elif tag != DICT and (name := tag if type(tag) is str else parts[1]) not in _known_names:
        raise ValueError(name)
    return tuple(parts)
