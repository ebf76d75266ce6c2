"""Derives the wire format of a week's types from their annotations.

A module that declares such types starts with `from __future__ import annotations`, because
`NodeId` and `str` can be told apart only before they are evaluated.

| Annotation | Encoding |
| --- | --- |
| `int`, `UInt64`, `bool`, `str`, `bytes`, `NodeId` | as in `lab read node-protocol` |
| a dataclass, or `tuple[A, B]` | its fields in order |
| `A | None` | 0, or 1 and the value |
| `A | B`, registered with `tags` | the tag, and the case's fields |
| an enum | its value, as one byte or a text |
| `list`, `tuple[A, ...]`, `Sequence`, `dict`, `Mapping` | the count and the elements |

`Annotated` with `TERMINATED`, `FRAMED` or `Via` changes the encoding of a field.
"""

from labkit._schema.codec import Codec
from labkit._schema.declarations import (
    FRAMED,
    TERMINATED,
    NodeOrZero,
    UInt64,
    Via,
    represent,
    tags,
)

__all__ = [
    "FRAMED",
    "TERMINATED",
    "Codec",
    "NodeOrZero",
    "UInt64",
    "Via",
    "represent",
    "tags",
]
