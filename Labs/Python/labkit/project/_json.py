"""Requests and replies as JSON. An instance is {"Class": {fields}}, an enum {"Class": "NAME"}."""

import json
import sys
from collections import deque
from dataclasses import is_dataclass
from enum import Enum
from typing import Any, get_args, get_origin, get_type_hints

from labkit._reflection import attributes, is_plain_class


def dumps(value: object) -> str:
    """Anything that a node can send, as JSON."""
    return json.dumps(_plain(value), separators=(",", ":"), ensure_ascii=False, default=str)


def _plain(value: Any) -> Any:
    kind: type = type(value)
    if isinstance(value, Enum):
        return {kind.__name__: value.name}
    if hasattr(value, "_asdict"):
        return {kind.__name__: _plain(value._asdict())}
    if isinstance(value, dict):
        return {str(key): _plain(part) for key, part in value.items()}
    if isinstance(value, (list, tuple, deque, set, frozenset)):
        return [_plain(part) for part in value]
    return {kind.__name__: _plain(attributes(value))} if is_plain_class(kind) else value


def loads(data: bytes, modules: list[str]) -> object:
    """Builds a request from the dataclasses, named tuples and enums of the project's modules."""
    classes = {
        name: value
        for module in modules
        for name, value in getattr(sys.modules.get(module), "__dict__", {}).items()
        if isinstance(value, type)
        and value.__module__ == module
        and (is_dataclass(value) or issubclass(value, (Enum, tuple)))
    }
    return _build(json.loads(data), Any, classes)


def _build(value: Any, hint: Any, classes: dict[str, Any]) -> Any:
    origin, parts = get_origin(hint) or hint, get_args(hint)
    if hint in (int, str, bool) and type(value) is not hint:
        raise TypeError(f"{value!r} is not of type {hint.__name__}")
    if isinstance(value, list):
        element = parts[0] if len(parts) == 1 or ... in parts else Any
        container = origin if origin in (tuple, set, frozenset) else list
        return container(_build(part, element, classes) for part in value)
    if not isinstance(value, dict):
        return value
    name = next(iter(value), "")
    if origin is dict or len(value) != 1 or not name.lstrip("_")[:1].isupper():
        key = int if parts[:1] == (int,) else str
        return {key(name): _build(part, Any, classes) for name, part in value.items()}
    if name not in classes:
        raise ValueError(f"the project has no dataclass {name}")
    kind, fields = classes[name], value[name]
    if issubclass(kind, Enum):
        return kind[fields]
    hints = get_type_hints(kind)
    return kind(**{key: _build(part, hints.get(key), classes) for key, part in fields.items()})
