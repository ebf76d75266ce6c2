"""The wire format of each kind of type, composed from the formats of its parts."""

from collections.abc import Callable, Iterable, Mapping
from enum import Enum
from functools import lru_cache
from typing import Any, NamedTuple

from labkit import _wire
from labkit._schema.declarations import Via
from labkit._values import NODE_NAMES, NODE_NUMBERS
from labkit._wire import Reader


class Format(NamedTuple):
    """`write` raises one of `WRITE_ERRORS` for a wrong value. `parts` then helps to find it."""

    name: str
    write: Callable[[Any], bytes]
    read: Callable[[Reader], Any]
    # Each part of a value: what it adds to the value's path, its format, and the part.
    parts: Callable[[Any], Iterable[tuple[str, Any, Any]]] = lambda _: ()


WRITE_ERRORS = (TypeError, KeyError, AttributeError, OverflowError, ValueError)

_FLAGS = {False: b"\0", True: b"\1"}
_NODES = {name: _wire.integer(number) for name, number in NODE_NUMBERS.items() if name}

INTEGER = Format("int from -2**63 to 2**63 - 1", _wire.integer, Reader.integer)
UNSIGNED = Format(
    "int from 0 to 2**64 - 1", lru_cache(256, typed=True)(_wire.unsigned), Reader.unsigned
)
BOOL = Format("bool", _FLAGS.__getitem__, lambda reader: reader.byte() != 0)
TEXT = Format("str", lru_cache(1024)(_wire.text), Reader.text)
BYTES = Format("bytes", _wire.raw, Reader.raw)
NODE = Format("NodeId", _NODES.__getitem__, lambda reader: NODE_NAMES[reader.integer()])


def _tag(tag: int | str) -> bytes:
    return _wire.text(tag) if isinstance(tag, str) else bytes([tag])


def _tag_reader(tags: Iterable[int | str]) -> Callable[[Reader], int | str]:
    return Reader.text if isinstance(next(iter(tags)), str) else Reader.byte


def enumeration(kind: type[Enum]) -> Format:
    cases = {member.value: member for member in kind}
    encodings, read_tag = {member: _tag(member.value) for member in kind}, _tag_reader(cases)
    return Format(kind.__name__, encodings.__getitem__, lambda reader: cases[read_tag(reader)])


def optional(inner: Format) -> Format:
    write, read = inner.write, inner.read
    return Format(
        f"{inner.name} | None",
        lambda value: b"\0" if value is None else b"\1" + write(value),
        lambda reader: read(reader) if reader.byte() else None,
        inner.parts,
    )


def _elements(values: Any) -> list[Any]:
    # These can be iterated, but are never meant as a sequence of fields.
    if isinstance(values, (str, bytes, Mapping)):
        raise TypeError(values)
    return list(values)


def sequence(make: Callable[[Any], Any], element: Format, is_terminated: bool) -> Format:
    write, read = element.write, element.read

    def write_all(values: Any) -> bytes:
        parts = list(map(write, values if type(values) in (list, tuple) else _elements(values)))
        if is_terminated:
            return b"\1".join([b"", *parts]) + b"\0"
        return _wire.unsigned(len(parts)) + b"".join(parts)

    def read_all(reader: Reader) -> Any:
        count = iter(reader.byte, 0) if is_terminated else range(reader.unsigned())
        return make([read(reader) for _ in count])

    def parts(values: Any) -> Iterable[tuple[str, Format, Any]]:
        return [(f"[{index}]", element, value) for index, value in enumerate(_elements(values))]

    return Format(f"list[{element.name}]", write_all, read_all, parts)


def mapping(key: Format, value: Format) -> Format:
    def write(values: Any) -> bytes:
        parts = [key.write(k) + value.write(v) for k, v in sorted(values.items())]
        return _wire.unsigned(len(parts)) + b"".join(parts)

    def read(reader: Reader) -> dict[Any, Any]:
        return {key.read(reader): value.read(reader) for _ in range(reader.unsigned())}

    def parts(values: Any) -> Iterable[tuple[str, Format, Any]]:
        for k, v in values.items():
            yield ".keys()", key, k
            yield f"[{k!r}]", value, v

    return Format(f"dict[{key.name}, {value.name}]", write, read, parts)


def fixed_tuple(fields: list[Format]) -> Format:
    return Format(
        f"tuple[{', '.join(field.name for field in fields)}]",
        lambda values: b"".join(f.write(v) for f, v in zip(fields, values, strict=True)),
        lambda reader: tuple([field.read(reader) for field in fields]),
    )


def record(kind: type, fields: dict[str, Format]) -> Format:
    """Compiles its two functions, as `dataclasses` does, because loops take twice as long."""
    scope: dict[str, Any] = {"kind": kind, "new": object.__new__}
    for name, field in fields.items():
        scope |= {f"write_{name}": field.write, f"read_{name}": field.read}
    written = " + ".join(f"write_{name}(value.{name})" for name in fields) or "b''"
    lines = ["def write(value):", " if not isinstance(value, kind): raise TypeError(value)"]
    lines += [f" return {written}", "def read(reader):"]
    if "__slots__" in vars(kind) and not hasattr(kind, "__post_init__"):
        # A frozen dataclass's own `__init__` is slower than setting its slots.
        scope |= {f"set_{name}": getattr(kind, name).__set__ for name in fields}
        lines += [" value = new(kind)", *(f" set_{n}(value, read_{n}(reader))" for n in fields)]
        lines.append(" return value")
    else:
        lines.append(f" return kind({', '.join(f'{n}=read_{n}(reader)' for n in fields)})")
    exec("\n".join(lines), scope)

    def parts(value: Any) -> Iterable[tuple[str, Format, Any]]:
        named = fields if isinstance(value, kind) else {}
        return [(f".{name}", field, getattr(value, name)) for name, field in named.items()]

    return Format(kind.__name__, scope["write"], scope["read"], parts)


def union(cases: dict[type, tuple[int | str, Format]]) -> Format:
    writers = {kind: (_tag(tag), case.write) for kind, (tag, case) in cases.items()}
    readers = {tag: case.read for tag, case in cases.values()}
    read_tag = _tag_reader(readers)

    def base(value: object) -> type:
        for kind in cases:
            if isinstance(value, kind):
                return kind
        raise TypeError(value)

    def write(value: Any) -> bytes:
        tag, write_case = writers.get(type(value)) or writers[base(value)]
        return tag + write_case(value)

    return Format(
        " | ".join(case.name for _, case in cases.values()),
        write,
        lambda reader: readers[read_tag(reader)](reader),
        lambda value: cases[base(value)][1].parts(value),
    )


def framed(inner: Format) -> Format:
    write, read = inner.write, inner.read
    return inner._replace(
        write=lambda value: _wire.raw(write(value)), read=lambda reader: read(Reader(reader.raw()))
    )


def converted(name: str, via: Via, wire: Format, parts: Callable[[Any], Any]) -> Format:
    write, read, to_wire, from_wire = wire.write, wire.read, via.to_wire, via.from_wire
    return Format(
        via.name or name,
        lambda value: write(to_wire(value)),
        lambda reader: from_wire(read(reader)),
        parts,
    )
