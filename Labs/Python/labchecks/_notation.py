"""Writes a contract's values as failure screens show them in the student's language."""

import re
from collections.abc import Iterable
from dataclasses import fields, is_dataclass
from typing import Any

from labkit._host.description import has_text
from labkit.exercise._formats import tag_of


class Notation:
    """Python's notation, unless the language is Swift. There, the `cases` are those of enums."""

    def __init__(self, language: str, cases: Iterable[type]) -> None:
        self._is_swift = language == "swift"
        self._cases = frozenset(cases)

    def name(self, kind: type) -> str:
        """The name of a request, reply, output or message."""
        return tag_of(kind) if self._is_swift else kind.__name__

    def text(self, value: object) -> str:
        """A value inside a sentence, where a string has no quotes."""
        if isinstance(value, str):
            return value
        if isinstance(value, float):
            return str(round(value, 3))
        return self._swift_text(value) if self._is_swift else str(value)

    def _swift_text(self, value: Any) -> str:
        kind: type = type(value)
        if value is None or isinstance(value, bool):
            return str(value).lower()
        if isinstance(value, str):
            return value or '""'
        if isinstance(value, dict):
            pairs = (": ".join(map(self._swift_text, pair)) for pair in value.items())
            return f"[{', '.join(pairs)}]"
        if isinstance(value, list | tuple | set | frozenset):
            return f"[{', '.join(map(self._swift_text, value))}]"
        if not is_dataclass(value) or has_text(kind):
            return str(value)
        name = tag_of(kind) if kind in self._cases else ""
        parts = [
            f"{_camel_case(field.name)} {self._swift_text(getattr(value, field.name))}"
            for field in fields(value)
        ]
        return f"{name}({', '.join(parts)})" if parts else tag_of(kind)


def _camel_case(name: str) -> str:
    return re.sub(r"_(\w)", lambda match: match[1].upper(), name)
