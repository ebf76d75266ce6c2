"""Encodes messages and persisted values. `native/values.h` describes the two encodings."""

from marshal import dumps, loads
from typing import Any, NoReturn

from labkit import _class_names, _errors, _layouts, _native
from labkit._reflection import ATOMS

# Compact data starts with it, and no other does.
COMPACT_PREFIX = b"\0"
# The last version of marshal's format without references between objects.
FORMAT = 2
_LIST, _TUPLE, _DICT = range(3)
# How the encoding of a dict begins.
_DICT_START = dumps((_DICT, None, None), FORMAT)[:-2]


def _refuse_circular(value: object) -> NoReturn:
    raise _errors.circular(type(value))


def _refuse_deep(value: object) -> NoReturn:
    raise _errors.too_deep(type(value))


def _refuse_data(data: bytes) -> NoReturn:
    raise _errors.undecodable(len(data))


_native.hooks.update(
    refuse_circular=_refuse_circular,
    refuse_deep=_refuse_deep,
    refuse_data=_refuse_data,
    layout=_layouts.layout_of,
    name=_class_names.name_of,
    checksum=_class_names.checksum_of,
    class_named=_class_names.class_named,
    class_with_checksum=_class_names.class_with_checksum,
    # For integers beyond 64 bits.
    marshal=lambda value: dumps(value, FORMAT),
    unmarshal=loads,
    int_to_bytes=lambda value: value.to_bytes(value.bit_length() // 8 + 1, "little", signed=True),
    int_from_bytes=lambda data: int.from_bytes(data, "little", signed=True),
)


def encode(value: object) -> bytes:
    """Encodes anything that you can send or persist, for example for a snapshot."""
    return _native.encode(value)


encode_compactly = _native.encode_compactly


def decode(data: bytes) -> Any:
    """Returns a new copy of the value that `encode` was given.

    A part that occurred twice in that value comes back as two equal parts.
    """
    return _native.decode(data)


def stable_hash(value: object) -> int:
    """A 64-bit digest of a value. Unlike `hash`, it is the same in every process.

    The order of a dict's entries does not affect it.
    """
    data = _native.encode(value)
    if _DICT_START in data and type(value) not in ATOMS:
        data = dumps(_sort_dicts(loads(data)), FORMAT)
    return _native.hash_bytes(data)


def _sort_dicts(flat: Any) -> Any:
    if type(flat) is list:
        return [part if type(part) in ATOMS else _sort_dicts(part) for part in flat]
    if flat[0] == _DICT:
        pairs = zip(_sort_dicts(flat[1]), _sort_dicts(flat[2]), strict=True)
        return (_DICT, sorted([dumps(pair, FORMAT) for pair in pairs]))
    if flat[0] in (_LIST, _TUPLE) and flat[2] is not None:
        flat = (flat[0], list(map(loads, flat[2])))
    return tuple([part if type(part) in ATOMS else _sort_dicts(part) for part in flat])
