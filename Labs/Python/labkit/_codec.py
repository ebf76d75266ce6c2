"""Encodes messages and persisted values.

A value is flattened to atoms and tuples of the form (tag, part, ...), which `marshal` writes.
Unlike `pickle`, this gives bytes that do not depend on which objects are shared, and it is
several times faster for a small dataclass.
"""

import sys
from collections import Counter, OrderedDict, defaultdict, deque
from collections.abc import Callable, Iterable, Sequence
from enum import Enum
from marshal import dumps, loads
from typing import Any, TypeAlias

from labkit import _compact, _errors, _wire
from labkit._reflection import (
    ATOMS,
    attributes,
    field_names,
    has_only_fields,
    is_immutable,
    is_plain_class,
)

Flat: TypeAlias = tuple[Any, ...]

FORMAT = _compact.FORMAT
_LIST, _TUPLE, _DICT, _CLASS, _OBJECT, _CALL = _compact.TAGS
# How marshal begins a flattened dict.
_DICT_START = dumps((_DICT, None, None), FORMAT)[:-2]
_MAX_CACHED_BYTES = 1 << 20


def encode(value: object) -> bytes:
    """Encodes anything that you can send or persist, for example for a snapshot."""
    try:
        return dumps(FLATTENERS[type(value)](value), FORMAT)
    except RecursionError:
        raise _errors.circular(type(value)) from None


def encode_compactly(value: object) -> bytes:
    """Like `encode`, but slower, and about as small as Swift's encoding."""
    try:
        return _compact.pack(FLATTENERS[type(value)](value))
    except RecursionError:
        raise _errors.circular(type(value)) from None


def decode(data: bytes) -> Any:
    """Returns a new copy of the value that `encode` was given."""
    try:
        flat = loads(data) if data[0] else _compact.unpack(data)
        return BUILDERS[flat[0]](flat) if type(flat) is tuple else flat
    except (EOFError, ValueError, LookupError):
        raise _errors.undecodable(len(data)) from None


def stable_hash(value: object) -> int:
    """A 64-bit digest of a value. Unlike `hash`, it is the same in every process.

    The order of a dict's entries does not affect it.
    """
    data = encode(value)
    if _DICT_START in data and type(value) not in ATOMS:
        data = dumps(_sort_dicts(loads(data)), FORMAT)
    return _wire.finalize(int.from_bytes(data, "big") % (2**64 - 59))


def _sort_dicts(flat: Any) -> Any:
    if type(flat) is list:
        return [part if type(part) in ATOMS else _sort_dicts(part) for part in flat]
    if flat[0] == _DICT:
        pairs = zip(_sort_dicts(flat[1]), _sort_dicts(flat[2]), strict=True)
        return (_DICT, sorted([dumps(pair, FORMAT) for pair in pairs]))
    if flat[0] in (_LIST, _TUPLE) and flat[2] is not None:
        flat = (flat[0], list(map(loads, flat[2])))
    return tuple([part if type(part) in ATOMS else _sort_dicts(part) for part in flat])


def _flatten_all(values: Iterable[Any]) -> list[Any]:
    return [v if type(v) in ATOMS else FLATTENERS[type(v)](v) for v in values]


def _build_all(flats: Iterable[Any]) -> list[Any]:
    return [BUILDERS[f[0]](f) if type(f) is tuple else f for f in flats]


# A log's entries are persisted, sent and received many times. Those that cannot change are
# encoded and decoded only once. Holding a value keeps its id from being reused.
_held: list[object] = []
_encodings: dict[int, bytes] = {}
_decodings: dict[bytes, object] = {}
_cached_bytes = 0


def _remember(value: object, data: bytes) -> bool:
    global _cached_bytes
    if not is_immutable(value):
        return False
    if _cached_bytes > _MAX_CACHED_BYTES:
        for cache in (_held, _encodings, _decodings):
            cache.clear()
        _cached_bytes = 0
    _cached_bytes += len(data)
    _held.append(value)
    _encodings[id(value)] = data
    return True


def _encode_element(value: object) -> bytes:
    data = dumps(FLATTENERS[type(value)](value), FORMAT)
    _remember(value, data)
    return data


def _decode_element(data: bytes) -> Any:
    value = decode(data)
    if _remember(value, data):
        _decodings[data] = value
    return value


def _flatten_list(values: Sequence[Any], tag: int = _LIST) -> Any:
    if not values or type(values[0]) in ATOMS:
        # marshal copies a list of atoms by itself.
        if tag == _LIST and (not values or ATOMS.issuperset(map(type, values))):
            return values
        return (tag, _flatten_all(values), None)
    encodings = list(map(_encodings.get, map(id, values)))
    # Usually at most the last element is new.
    encodings[-1] = encodings[-1] or _encode_element(values[-1])
    if not all(encodings):
        encodings = [data or _encode_element(v) for data, v in zip(encodings, values, strict=True)]
    return (tag, None, encodings)


def _build_list(flat: Flat) -> list[Any]:
    _, parts, encodings = flat
    if encodings is None:
        return _build_all(parts)
    return [_decodings.get(data) or _decode_element(data) for data in encodings]


# Classes that were encoded in this process. A test may define one inside a function.
_classes: dict[str, type] = {}


def _name_of(kind: type) -> str:
    name = f"{kind.__module__}:{kind.__qualname__}"
    while _classes.setdefault(name, kind) is not kind:
        name += "'"
    return name


def _class_named(name: str) -> Any:
    if name in _classes:
        return _classes[name]
    module, _, path = name.partition(":")
    try:
        __import__(module)
        found = sys.modules[module]
        for part in path.split("."):
            found = getattr(found, part)
    except (ImportError, AttributeError):
        raise _errors.unknown_class(path) from None
    return found


def _flatten_object(value: object) -> Flat:
    state = attributes(value)
    return (_OBJECT, _name_of(type(value)), list(state), _flatten_all(state.values()))


def _build_object(flat: Flat) -> Any:
    value = object.__new__(_class_named(flat[1]))
    for name, part in zip(flat[2], _build_all(flat[3]), strict=True):
        object.__setattr__(value, name, part)
    return value


def _define(lines: list[str], **names: object) -> Callable[[Any], Any]:
    """Compiles a function of `value`, as `dataclasses` does. A loop takes three times as long."""
    scope: dict[str, Any] = {"ATOMS": ATOMS, "F": FLATTENERS, "B": BUILDERS, **names}
    exec("\n ".join(["def function(value):", *lines]), scope)
    function: Callable[[Any], Any] = scope["function"]
    return function


def _dataclass_flattener(kind: type) -> Callable[[Any], Any]:
    names = field_names(kind)
    parts = "".join(f"v if type(v := value.{n}) in ATOMS else F[type(v)](v), " for n in names)
    lines = [f"return ({_name_of(kind)!r}, {parts})"]
    if kind.__dictoffset__:
        lines.insert(0, f"if len(value.__dict__) != {len(names)}: return by_name(value)")
    return _define(lines, by_name=_flatten_object)


def _dataclass_builder(kind: type) -> Callable[[Any], Any]:
    names = field_names(kind)
    is_guarded = any("__setattr__" in vars(base) for base in kind.__mro__[:-1])
    lines = ["_, " + "".join(f"v{i}, " for i in range(len(names))) + "= value", "o = new(kind)"]
    for i, name in enumerate(names):
        part = f"B[v{i}[0]](v{i}) if type(v{i}) is tuple else v{i}"
        lines.append(f"assign(o, {name!r}, {part})" if is_guarded else f"o.{name} = {part}")
    return _define([*lines, "return o"], new=object.__new__, assign=object.__setattr__, kind=kind)


# The arguments with which calling a value's class makes a copy of it.
_ARGUMENTS: dict[type, Callable[[Any], Iterable[Any]]] = {
    set: lambda value: [sorted(value, key=encode)],
    frozenset: lambda value: [sorted(value, key=encode)],
    bytearray: lambda value: [bytes(value)],
    range: lambda value: [value.start, value.stop, value.step],
    deque: lambda value: [list(value), value.maxlen],
    defaultdict: lambda value: [value.default_factory, dict(value)],
    Counter: lambda value: [dict(value)],
    OrderedDict: lambda value: [dict(value)],
}


def _call_flattener(kind: type, arguments: Callable[[Any], Iterable[Any]]) -> Callable[[Any], Any]:
    name = _name_of(kind)
    return lambda value: (_CALL, name, *_flatten_all(arguments(value)))


def _flattener(kind: type) -> Callable[[Any], Any]:
    if kind in _ARGUMENTS:
        return _call_flattener(kind, _ARGUMENTS[kind])
    if issubclass(kind, Enum):
        return _call_flattener(kind, lambda value: [value.value])
    if issubclass(kind, tuple) and hasattr(kind, "_fields"):
        return _call_flattener(kind, tuple)
    if issubclass(kind, type):
        return lambda value: (_CLASS, _name_of(value))
    if not is_plain_class(kind):
        raise _errors.unencodable(kind)
    return _dataclass_flattener(kind) if has_only_fields(kind) else _flatten_object


class _Flatteners(dict[type, Callable[[Any], Any]]):
    def __missing__(self, kind: type) -> Callable[[Any], Any]:
        return self.setdefault(kind, _flattener(kind))


class _Builders(dict[int | str, Callable[[Flat], Any]]):
    def __missing__(self, tag: int | str) -> Callable[[Flat], Any]:
        return self.setdefault(tag, _dataclass_builder(_class_named(str(tag))))


FLATTENERS = _Flatteners(
    {
        **dict.fromkeys(ATOMS, lambda value: value),
        list: _flatten_list,
        tuple: lambda value: _flatten_list(value, _TUPLE),
        dict: lambda value: (_DICT, _flatten_all(value), _flatten_all(value.values())),
    }
)
BUILDERS = _Builders(
    {
        _LIST: _build_list,
        _TUPLE: lambda flat: tuple(_build_list(flat)),
        _DICT: lambda flat: dict(zip(_build_all(flat[1]), _build_all(flat[2]), strict=True)),
        _CLASS: lambda flat: _class_named(flat[1]),
        _OBJECT: _build_object,
        _CALL: lambda flat: _class_named(flat[1])(*_build_all(flat[2:])),
    }
)
