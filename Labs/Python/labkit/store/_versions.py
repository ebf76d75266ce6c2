"""Writes, the versions that they create, and what a read has seen of them."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from labkit._codec import COMPACT_PREFIX, decode, encode_compactly
from labkit._errors import NodeError
from labkit._probe import stable_repr


@dataclass(frozen=True, slots=True, order=True)
class WriteId:
    """Identifies a write. A client that retries a write uses the same id."""

    client: int
    number: int
    """Counts the client's writes, from 1."""

    def __str__(self) -> str:
        return f"c{self.client}.{self.number}"


@dataclass(frozen=True, slots=True)
class StoreVersion:
    """The value that a write gave a key. It is None if the write deleted the key."""

    write: WriteId
    value: str | None

    def _screen_text(self) -> str:
        return f"({self.write}, {self.value!r})"


@dataclass(frozen=True, slots=True, init=False, repr=False)
class CausalContext:
    """What a read saw. The client passes it to its next write, and does not look inside.

    `CausalContext(content)` holds a copy of anything that you can send. `CausalContext()` is the
    context of a client that has read nothing.
    """

    _data: bytes

    def __init__(self, content: object = None) -> None:
        object.__setattr__(self, "_data", b"" if content is None else encode_compactly(content))

    def content(self) -> Any:
        """A new copy of the content, or None if the client has read nothing."""
        # A client of a live cluster can send any bytes.
        try:
            return decode(self._data) if self._data.startswith(COMPACT_PREFIX) else None
        except (NodeError, TypeError, AttributeError, RecursionError):
            return None

    def __repr__(self) -> str:
        content = self.content()
        return f"CausalContext({'' if content is None else stable_repr(content)})"

    # Screens hide the private fields of labkit's classes, unless a class describes itself.
    __str__ = __repr__
