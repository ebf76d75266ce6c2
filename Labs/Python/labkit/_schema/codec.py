"""Reads and writes the values of one type, and says what is wrong with any other."""

from contextlib import suppress
from dataclasses import is_dataclass
from typing import Any

from labkit import _errors
from labkit._native import read_wire, write_wire
from labkit._reflection import field_names
from labkit._schema.declarations import members
from labkit._schema.derivation import field_types, format_of
from labkit._schema.formats import WRITE_ERRORS, Format


class Codec:
    """`function` is how errors name the call that got a wrong value, or returned it."""

    def __init__(
        self, kind: Any, function: str, *, is_result: bool = False, form: Format | None = None
    ) -> None:
        self._kind = kind
        self.format = form or format_of(kind)
        self._wire = self.format.wire
        self._function = function
        self._is_result = is_result

    def write(self, value: object) -> bytes:
        """Raises a `NodeError` for a value of another type."""
        try:
            return write_wire(self._wire, value)
        except WRITE_ERRORS:
            raise self.error(value) from None

    def read(self, data: bytes) -> Any:
        """Raises `ValueError` if the data is not one whole value."""
        try:
            value, end = read_wire(self._wire, data, 0)
        except (IndexError, KeyError):
            raise ValueError(data) from None
        if end != len(data):
            raise ValueError(data)
        return value

    def error(self, value: object) -> _errors.NodeError:
        """Names the innermost part of a value that cannot be written."""
        path, expected, part = _mismatch(self.format, value)
        if path:
            return _errors.wrong_field(self._function, type(value).__name__ + path, expected, part)
        if isinstance(value, type) and value in members(self._kind) and not self._is_result:
            return _errors.class_passed(self._function, value)
        if len(wrappers := _wrappers(self._kind, value)) == 1:
            return _errors.needs_wrapper(self._function, value, wrappers[0])
        report = _errors.wrong_result if self._is_result else _errors.wrong_argument
        return report(self._function, expected, value)


def _wrappers(kind: Any, value: object) -> list[type]:
    """The cases of a union that have a field for a value of this dataclass."""
    given: Any = type(value)
    cases = [case for case in members(kind) if field_names(case) and is_dataclass(given)]
    return [c for c in cases if any(given in members(f) for f in field_types(c).values())]


def _mismatch(outer: Format, value: object) -> tuple[str, str, object]:
    with suppress(*WRITE_ERRORS):
        for step, inner, part in outer.parts(value):
            try:
                write_wire(inner.wire, part)
            except WRITE_ERRORS:
                path, expected, culprit = _mismatch(inner, part)
                return step + path, expected, culprit
    # The range is worth stating only to someone who has exceeded it.
    name = outer.name
    if type(value) is not int:
        name = name.replace(" from -2**63 to 2**63 - 1", "").replace(" from 0 to 2**64 - 1", "")
    return "", name, value
