"""A value as a short text, in the notation of `labkit._host.description`."""

from collections import deque
from collections.abc import Collection
from enum import Enum
from itertools import islice
from typing import Any

from labkit._context import Context
from labkit._host.description import has_text
from labkit._reflection import ATOMS, attributes, is_dictionary, is_plain_class

_MAX_LENGTH = 200
_SEQUENCES = (list, tuple, deque, set, frozenset)
_MIN_PART_LENGTH = 40
# Of a longer collection, half as many elements are taken from each end.
_MAX_ELEMENTS = 12
_SHORT_TUPLE = 4
_MIN_ROOM = 12


def has_summary(value: object) -> bool:
    """False for what says nothing about a run: functions, classes, modules, iterators, contexts."""
    if type(value) in ATOMS or isinstance(value, (Enum, Collection, int, float)):
        return not isinstance(value, type)
    kind: type = type(value)
    return is_plain_class(kind) and kind.__module__ != "logging" and not isinstance(value, Context)


def summary(value: Any, room: int = _MAX_LENGTH) -> str:
    """About `room` characters. "…" stands for what is left out, and "×" before a full count."""
    kind: type = type(value)
    if kind in ATOMS:
        text = f"{len(value)} B" if kind is bytes else repr(value)
    elif isinstance(value, Enum):
        text = f"{kind.__name__}.{value.name}"
    elif hasattr(kind, "_screen_text"):
        text = value._screen_text()
    elif isinstance(value, tuple) and hasattr(value, "_asdict") and not has_text(kind):
        return _record(kind, value._asdict(), room)
    elif isinstance(value, _SEQUENCES) or is_dictionary(value) or _is_view(value):
        return _collection(value, room)
    elif isinstance(value, (int, float, range)) or has_text(kind):
        text = str(value)
    elif is_plain_class(kind):
        return _record(kind, attributes(value), room)
    else:
        text = kind.__name__
    room = max(room, _MIN_PART_LENGTH)
    return text if len(text) <= room else text[:room] + "…"


def _is_view(value: object) -> bool:
    return type(value).__name__.removeprefix("o") in ("dict_keys", "dict_values", "dict_items")


def _record(kind: type, fields: dict[str, Any], room: int) -> str:
    is_provided = kind.__module__.startswith("labkit.")
    parts: list[str] = []
    for name, field in fields.items():
        if not has_summary(field) or (is_provided and name.startswith("_")):
            continue
        if room <= 0:
            parts.append("…")
            break
        parts.append(f"{name}={summary(field, min(room - 10, max(room // 2, _MIN_PART_LENGTH)))}")
        room -= len(parts[-1]) + 2
    return f"{kind.__name__}({', '.join(parts)})"


def _collection(value: Any, room: int) -> str:
    is_set = isinstance(value, (set, frozenset))
    if is_set and not value:
        return "set()"
    is_dict = is_dictionary(value)
    elements = value.items() if is_dict else value
    first = list(islice(elements, _MAX_ELEMENTS))
    if len(value) > _MAX_ELEMENTS and not is_set:
        half = _MAX_ELEMENTS // 2
        first[half:] = list(islice(reversed(elements), half))[::-1]
    is_flat = all(type(element) in ATOMS for element in first)
    is_short = isinstance(value, tuple) and len(value) <= _SHORT_TUPLE and is_flat
    # The latest elements matter most, so the ends take turns, starting with the last.
    shown: dict[int, str] = {}
    for turn in range(len(first)):
        if room <= (_MIN_ROOM if turn else 0) and not is_short:
            break
        index = turn // 2 if turn % 2 else len(first) - 1 - turn // 2
        parts = first[index] if is_dict else (first[index],)
        shown[index] = ": ".join(summary(part, max(room - 10, 0)) for part in parts)
        room -= len(shown[index]) + 2
    texts = sorted(shown.values()) if is_set else [shown[index] for index in sorted(shown)]
    if len(shown) < len(value):
        texts.insert(len(texts) if is_set else len(shown) // 2, f"… ×{len(value)}")
    if is_set or is_dict:
        return "{" + ", ".join(texts) + "}"
    if isinstance(value, tuple):
        return "(" + ", ".join(texts) + (",)" if len(value) == 1 else ")")
    return "[" + ", ".join(texts) + "]"
