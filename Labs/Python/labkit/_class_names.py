"""How an encoded value names its class."""

import sys
from zlib import crc32

from labkit import _errors

# A causal context comes from a client, so it must not be able to name just any class.
_REFUSED_MODULES = sys.stdlib_module_names - {"builtins", "collections", "fractions", "types"}

# Classes that were encoded in this process. A test may define one inside a function.
_classes: dict[bytes, type] = {}
# Names by their checksums.
_names: dict[bytes, bytes] = {}


# Set in a graded program, where another process decodes each value.
requires_importable: bool = False


def _lookup(module: object, path: str) -> object:
    for part in path.split("."):
        module = getattr(module, part, None)
    return module


def _importable_path(kind: type) -> str | None:
    """Where its module has a class. After `A = namedtuple("B", …)`, that is not its own name."""
    module = sys.modules.get(str(kind.__module__))
    if _lookup(module, kind.__qualname__) is kind:
        return kind.__qualname__
    variables: dict[str, object] = getattr(module, "__dict__", {})
    return next((name for name, value in variables.items() if value is kind), None)


def _full_name(kind: type) -> bytes:
    return f"{kind.__module__}:{_importable_path(kind) or kind.__qualname__}".encode()


def name_of(kind: type) -> bytes:
    if requires_importable and _importable_path(kind) is None:
        raise _errors.unnamed_class(kind.__qualname__)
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
        found = _lookup(sys.modules[module], path)
    except ImportError:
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
        raise _errors.library_class(kind)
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
