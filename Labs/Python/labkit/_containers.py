"""Takes the built-in containers apart and rebuilds them, without running a subclass's methods."""

from collections import OrderedDict, defaultdict, deque
from collections.abc import Callable
from functools import partial
from types import GenericAlias
from typing import Any, NamedTuple

from labkit import _attributes, _errors
from labkit._native import encode
from labkit._reflection import is_plain_class


class Base(NamedTuple):
    """How the instances of a built-in class and of its subclasses are copied."""

    read: Callable[[Any], list[Any]]
    # The classes of what `read` returns.
    part_types: tuple[type, ...]
    # Takes a subclass and the parts.
    create: Callable[..., Any]

    def parts_of(self, value: object) -> list[Any]:
        """Its contents, and then its attributes if it has any."""
        stored = _attributes.read(value)
        return [*self.read(value), stored] if stored else self.read(value)

    def build(self, kind: type, *parts: Any) -> object:
        """The inverse of `parts_of`."""
        count = len(self.part_types)
        # Damaged data could otherwise ask for `bytearray(2**40)`.
        if len(parts) < count or not all(map(isinstance, parts, self.part_types)):
            raise ValueError("the data is malformed")
        if len(parts) == count:
            return self.create(kind, *parts)
        return _attributes.restore(self.create(kind, *parts[:count]), parts[count])


def _fill(base: Any, kind: type, *parts: object) -> object:
    value = base.__new__(kind)
    base.__init__(value, *parts)
    return value


def _fill_in_order(kind: Any, entries: dict[Any, Any]) -> object:
    # `OrderedDict.__init__` would call a subclass's `__setitem__`.
    value = OrderedDict.__new__(kind)
    for key, content in entries.items():
        OrderedDict.__setitem__(value, key, content)
    return value


def _entries(value: dict[Any, Any]) -> dict[Any, Any]:
    return dict(dict.items(value))


def _factory_and_entries(value: defaultdict[Any, Any]) -> list[Any]:
    factory: object = value.default_factory
    # In Python 3.10, `list[int]` claims to be a class.
    is_class = isinstance(factory, type) and not isinstance(factory, GenericAlias)
    if not (factory is None or is_class or is_plain_class(type(factory))):
        raise _errors.unencodable_factory(type(value))
    return [factory, _entries(value)]


def _sorted_elements(base: Any, value: object) -> list[Any]:
    return [sorted(base.__iter__(value), key=encode)]


def _as_bytes(value: bytes) -> list[Any]:
    return [bytes(memoryview(value))]


BASES: dict[type, Base] = {
    int: Base(lambda value: [int.__int__(value)], (int,), int.__new__),
    float: Base(lambda value: [float.__float__(value)], (float,), float.__new__),
    str: Base(lambda value: [str.__str__(value)], (str,), str.__new__),
    bytes: Base(_as_bytes, (bytes,), bytes.__new__),
    bytearray: Base(_as_bytes, (bytes,), partial(_fill, bytearray)),
    range: Base(lambda value: [value.start, value.stop, value.step], (int,) * 3, range.__new__),
    tuple: Base(lambda value: [list(tuple.__iter__(value))], (list,), tuple.__new__),
    list: Base(lambda value: [list.copy(value)], (list,), partial(_fill, list)),
    deque: Base(
        lambda value: [list(deque.__iter__(value)), value.maxlen],
        (list, object),
        partial(_fill, deque),
    ),
    set: Base(partial(_sorted_elements, set), (list,), partial(_fill, set)),
    frozenset: Base(partial(_sorted_elements, frozenset), (list,), frozenset.__new__),
    dict: Base(lambda value: [_entries(value)], (dict,), partial(_fill, dict)),
    defaultdict: Base(_factory_and_entries, (object, dict), partial(_fill, defaultdict)),
    OrderedDict: Base(lambda value: [dict(OrderedDict.items(value))], (dict,), _fill_in_order),
}


def named_tuple_base(field_count: int) -> Base:
    """For a named tuple, whose elements are its parts."""
    return Base(
        lambda value: list(tuple.__iter__(value)),
        (object,) * field_count,
        lambda kind, *elements: tuple.__new__(kind, elements),
    )
