"""How an encoded value names its class."""

import sys
from typing import Any
from zlib import crc32

from labkit import _errors

# A causal context comes from a client, so it must not be able to name just any class.
_REFUSED_MODULES = sys.stdlib_module_names - {"builtins", "collections", "fractions", "types"}

# Classes that were encoded in this process. A test may define one inside a function.
_classes: dict[bytes, type] = {}
# Names by their checksums.
_names: dict[bytes, bytes] = {}


def _full_name(kind: type) -> bytes:
    return f"{kind.__module__}:{kind.__qualname__}".encode()


def name_of(kind: type) -> bytes:
    name = _full_name(kind)
    while _classes.setdefault(name, kind) is not kind:
        name += b"'"
    return name


def class_named(name: bytes) -> type:
    if name in _classes:
        return _classes[name]
    module, _, path = name.decode().partition(":")
    try:
        __import__(module)
        found: Any = sys.modules[module]
        for part in path.split("."):
            found = getattr(found, part)
    except (ImportError, AttributeError):
        found = None
    if not isinstance(found, type):
        raise _errors.unknown_class(path)
    return found


def _is_allowed(kind: type) -> bool:
    return str(kind.__module__).partition(".")[0] not in _REFUSED_MODULES


def _checksum(name: bytes) -> bytes:
    return crc32(name).to_bytes(4, "little")


def checksum_of(kind: type) -> bytes:
    """What the compact encoding writes instead of the name."""
    if not _is_allowed(kind):
        raise _errors.unknown_class(kind.__qualname__)
    name = name_of(kind)
    _names[_checksum(name)] = name
    return _checksum(name)


def class_with_checksum(checksum: bytes) -> type:
    """Another process may have written it, so this looks through all imported classes."""
    pending: list[type] = [] if checksum in _names else [object]
    while pending:
        kind = pending.pop()
        pending += type.__subclasses__(kind)
        if _is_allowed(kind):
            name = _full_name(kind)
            _names[_checksum(name)] = name
    return class_named(_names[checksum])
