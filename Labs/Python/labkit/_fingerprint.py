"""Tells whether two states of a node are the same, for `lab explore`."""

from collections import deque
from enum import Enum
from functools import partial
from hashlib import blake2b
from types import FunctionType, MethodType, ModuleType, SimpleNamespace
from typing import Any

from labkit import _errors
from labkit._context import Context
from labkit._native import is_immutable
from labkit._reflection import ATOMS, attributes, is_plain_class


def fingerprint(value: object) -> bytes:
    """A 128-bit digest of all that a value can reach. The order of a dict counts."""
    return blake2b(ascii(_walk(value, {})).encode(), digest_size=16).digest()


def _walk(value: Any, seen: dict[int, int]) -> object:
    kind: type = type(value)
    if kind in ATOMS or isinstance(value, (Enum, type, range, ModuleType, int, float, str)):
        return value
    if isinstance(value, Context) or kind.__module__ == "logging":
        return None
    if isinstance(value, (set, frozenset)):
        return ("set", sorted(ascii(_walk(element, dict(seen))) for element in value))
    # Two fields that share a list behave differently from two equal lists.
    if not is_immutable(value):
        if id(value) in seen:
            return ("same", seen[id(value)])
        seen[id(value)] = len(seen)
    return (kind.__qualname__, [p if type(p) in ATOMS else _walk(p, seen) for p in _parts(value)])


def _parts(value: Any) -> list[object]:
    fields = [part for pair in sorted(attributes(value).items()) for part in pair]
    if isinstance(value, (list, tuple, deque, bytearray)):
        return [*value, *fields]
    if isinstance(value, dict):
        return [*value, *value.values(), *fields]
    if isinstance(value, MethodType):
        return [value.__self__, value.__func__]
    if isinstance(value, partial):
        return [value.func, value.args, value.keywords]
    if isinstance(value, FunctionType):
        cells = [cell.cell_contents for cell in value.__closure__ or ()]
        return [id(value.__code__), value.__defaults__, *cells]
    if isinstance(value, SimpleNamespace) or is_plain_class(type(value)):
        return fields
    if type(value).__name__ == "count":
        return [repr(value)]
    raise _errors.incomparable(type(value))
