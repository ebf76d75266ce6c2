"""The wire format of each kind of type, composed from the formats of its parts."""

from collections.abc import Callable, Iterable, Mapping
from enum import Enum
from typing import Any, NamedTuple

from labkit import _wire
from labkit._native import make_format
from labkit._schema.declarations import Via
from labkit._values import NODE_NAMES, NODE_NUMBERS
from labkit._wire import Kind


class Format(NamedTuple):
    """Writing raises one of `WRITE_ERRORS` for a wrong value. `parts` then helps to find it."""

    name: str
    wire: object
    # Each part of a value: what it adds to the value's path, its format, and the part.
    parts: Callable[[Any], Iterable[tuple[str, Any, Any]]] = lambda _: ()
    # The same format as data, for `labschema`: a name and its arguments. A format that converts
    # values with a function has none.
    shape: tuple[Any, ...] = ()


WRITE_ERRORS = (TypeError, KeyError, AttributeError, OverflowError, ValueError)


def _looked_up(wire: object, table: Mapping[Any, Any], from_wire: Callable[[Any], Any]) -> object:
    return make_format(Kind.CONVERTED, [wire], table.__getitem__, from_wire)


_NODES = {name: number for name, number in NODE_NUMBERS.items() if name}

INTEGER = Format("int from -2**63 to 2**63 - 1", _wire.INTEGER, shape=("integer",))
UNSIGNED = Format("int from 0 to 2**64 - 1", _wire.UNSIGNED, shape=("unsigned",))
BOOL = Format("bool", _looked_up(_wire.BYTE, {False: 0, True: 1}, bool), shape=("bool",))
TEXT = Format("str", _wire.TEXT, shape=("text",))
BYTES = Format("bytes", _wire.BYTES, shape=("bytes",))
NODE = Format("NodeId", _looked_up(_wire.INTEGER, _NODES, NODE_NAMES.__getitem__), shape=("node",))


def _tag_format(tags: Iterable[int | str]) -> object:
    return _wire.TEXT if isinstance(next(iter(tags)), str) else _wire.BYTE


def enumeration(kind: type[Enum]) -> Format:
    cases = {member.value: member for member in kind}
    tags = {member: member.value for member in kind}
    wire = _looked_up(_tag_format(cases), tags, cases.__getitem__)
    return Format(kind.__name__, wire, shape=("enumeration", kind))


def optional(inner: Format) -> Format:
    wire = make_format(Kind.OPTIONAL, [inner.wire])
    return Format(f"{inner.name} | None", wire, inner.parts, ("optional", inner))


def _elements(values: Any) -> tuple[Any, ...]:
    # These can be iterated, but are never meant as a sequence of fields.
    if isinstance(values, (str, bytes, Mapping)):
        raise TypeError(values)
    return tuple(values)


def sequence(make: Callable[[Any], Any], element: Format, is_terminated: bool) -> Format:
    def parts(values: Any) -> Iterable[tuple[str, Format, Any]]:
        return [(f"[{index}]", element, value) for index, value in enumerate(_elements(values))]

    kind = Kind.TERMINATED if is_terminated else Kind.COUNTED
    wire = make_format(kind, [element.wire], _elements, make)
    return Format(f"list[{element.name}]", wire, parts, ("sequence", element, is_terminated))


def mapping(key: Format, value: Format) -> Format:
    def parts(values: Any) -> Iterable[tuple[str, Format, Any]]:
        for k, v in values.items():
            yield ".keys()", key, k
            yield f"[{k!r}]", value, v

    pairs = sequence(list, fixed_tuple([key, value]), False)
    wire = make_format(Kind.CONVERTED, [pairs.wire], lambda values: sorted(values.items()), dict)
    return Format(f"dict[{key.name}, {value.name}]", wire, parts, ("mapping", key, value))


def fixed_tuple(fields: list[Format]) -> Format:
    return Format(
        f"tuple[{', '.join(field.name for field in fields)}]",
        make_format(Kind.TUPLE, [field.wire for field in fields]),
    )


def record(kind: type, fields: dict[str, Format]) -> Format:
    def create(values: tuple[Any, ...]) -> Any:
        return kind(**dict(zip(fields, values, strict=True)))

    def parts(value: Any) -> Iterable[tuple[str, Format, Any]]:
        named = fields if isinstance(value, kind) else {}
        return [(f".{name}", field, getattr(value, name)) for name, field in named.items()]

    # A dataclass's own `__init__` is slower than setting its slots.
    sets_slots = "__slots__" in vars(kind) and not hasattr(kind, "__post_init__")
    wires = [field.wire for field in fields.values()]
    wire = make_format(Kind.RECORD, wires, kind, None if sets_slots else create)
    return Format(kind.__name__, wire, parts, ("record", kind, fields))


class _Tags(dict[type, int | str]):
    """A subclass has the tag of its base."""

    def __missing__(self, kind: type) -> int | str:
        for base, tag in self.items():
            if issubclass(kind, base):
                return tag
        raise TypeError(kind)


def union(cases: dict[type, tuple[int | str, Format]]) -> Format:
    tags = _Tags({kind: tag for kind, (tag, _) in cases.items()})
    formats = dict(cases.values())
    wires = {tag: case.wire for tag, case in formats.items()}
    return Format(
        " | ".join(case.name for case in formats.values()),
        make_format(Kind.UNION, [_tag_format(formats)], tags, wires),
        lambda value: formats[tags[type(value)]].parts(value),
        ("union", cases),
    )


def framed(inner: Format) -> Format:
    return inner._replace(wire=make_format(Kind.FRAMED, [inner.wire]), shape=("framed", inner))


def converted(name: str, via: Via, inner: Format, parts: Callable[[Any], Any]) -> Format:
    wire = make_format(Kind.CONVERTED, [inner.wire], via.to_wire, via.from_wire)
    return Format(via.name or name, wire, parts, via.shape)
