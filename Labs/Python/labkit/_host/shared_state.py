"""Notices state in module globals, class attributes, default arguments and closures.

Nodes in one process would share such state, and it would survive a simulated crash.
"""

from collections import deque
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import suppress
from enum import Enum
from operator import is_
from types import FunctionType, MemberDescriptorType, MethodType, ModuleType, SimpleNamespace
from typing import Any, NamedTuple

from labkit import _errors
from labkit._native import is_immutable
from labkit._reflection import ATOMS, attributes, is_plain_class

_MISSING = object()
_STATELESS = ATOMS | {MemberDescriptorType, ModuleType, property}


class _Watched(NamedTuple):
    name: str
    read: Callable[[], list[Any]]
    contents: list[Any]


def _is_internal(name: str) -> bool:
    """Whether Python's own machinery, such as `enum` or `abc`, keeps it."""
    return name.startswith("_") and (name.endswith("_") or name in ("_abc_impl", "_field_defaults"))


class SharedState:
    """Everything mutable that some modules can reach right after they were imported."""

    def __init__(
        self, modules: Iterable[ModuleType], stores: dict[str, list[str]] | None = None
    ) -> None:
        self._stores = stores or {}
        self.watched: list[_Watched] = []
        self._namespaces: list[tuple[str, Mapping[str, Any], dict[str, Any]]] = []
        self._modules = {module.__name__: module for module in modules}
        self._seen: set[int] = set()
        for name, module in self._modules.items():
            self._add_namespace(name, vars(module))
        self.needs_check: bool = bool(self.watched or self._stores)

    def check_objects(self) -> None:
        """Raises if a container or an instance has changed. Most programs have none to check."""
        for name, read, before in self.watched:
            now = read()
            if len(now) != len(before) or not all(map(is_, now, before)):
                raise _errors.shared_state(name)
        if self._stores:
            self.check_names()

    def check_names(self) -> None:
        """Raises if a name was assigned in a way that the build's check could not see."""
        for owner, namespace, before in self._namespaces:
            if namespace == before:
                continue
            for name, value in namespace.items():
                is_exempt = _is_internal(name) or isinstance(value, ModuleType)
                if not is_exempt and before.get(name, _MISSING) is not value:
                    places = ", ".join(self._stores.get(name) or self._stores.get("", []))
                    raise _errors.shared_state(f"{owner}.{name}" + (places and f" ({places})"))

    def _add_namespace(self, owner: str, namespace: Mapping[str, Any]) -> None:
        self._namespaces.append((owner, namespace, dict(namespace)))
        for name, value in list(namespace.items()):
            if isinstance(value, FunctionType):
                self._add(name, value)
            elif type(value) not in _STATELESS and not _is_internal(name):
                self._add(f"{owner}.{name}", value)

    def _add(self, name: str, value: Any) -> None:
        if type(value) in _STATELESS or id(value) in self._seen:
            return
        self._seen.add(id(value))
        if isinstance(value, type):
            if value.__module__ in self._modules:
                self._add_namespace(f"{value.__module__}.{value.__qualname__}", vars(value))
        elif isinstance(value, FunctionType):
            self._add_function(value)
        elif isinstance(value, (staticmethod, classmethod)):
            self._add(name, value.__func__)
        elif isinstance(value, MethodType):
            self._add(name, value.__self__)
        elif isinstance(value, (tuple, frozenset)):
            for element in value:
                self._add(name, element)
        elif isinstance(value, dict):
            self._watch(name, lambda: [*value, *value.values()])
        elif isinstance(value, (list, set, deque, bytearray)):
            self._watch(name, lambda: list(value))
        elif self._is_own_instance(value):
            self._watch(name, lambda: list(attributes(value).values()))
        elif isinstance(value, Iterator) and not hasattr(value, "write"):
            raise _errors.shared_iterator(name)

    def _is_own_instance(self, value: object) -> bool:
        """False for the standard library's objects, such as loggers, which keep caches."""
        kind: type = type(value)
        is_own = kind.__module__ in self._modules or kind.__module__.startswith("labkit.")
        return isinstance(value, SimpleNamespace) or (
            is_own
            and is_plain_class(kind)
            and not isinstance(value, Enum)
            and not is_immutable(value)
        )

    def _add_function(self, function: FunctionType) -> None:
        if function.__globals__.get("__name__") not in self._modules:
            return
        # Every boot comes here for each method, and most hold nothing.
        has_defaults = function.__defaults__ or function.__kwdefaults__
        if not (has_defaults or function.__closure__ or vars(function)):
            return
        code, owner = function.__code__, f"{function.__module__}.{function.__qualname__}"
        parameters = code.co_varnames[: code.co_argcount]
        defaults = dict(zip(parameters[::-1], (function.__defaults__ or ())[::-1], strict=False))
        for name, value in (defaults | (function.__kwdefaults__ or {})).items():
            self._add(f"{owner}({name}=...)", value)
        if vars(function):
            self._add_namespace(owner, vars(function))
        # Generated methods, such as a dataclass's, have no state of the student's.
        cells = () if code.co_filename.startswith("<") else function.__closure__ or ()
        for name, cell in zip(code.co_freevars, cells, strict=False):
            if not _is_internal(name):
                self._watch_cell(f"{owner}.{name}", cell)

    def _watch_cell(self, name: str, cell: Any) -> None:
        # An empty cell raises ValueError.
        with suppress(ValueError):
            self._watch(name, lambda: [cell.cell_contents])

    def _watch(self, name: str, read: Callable[[], list[Any]]) -> None:
        contents = read()
        self.watched.append(_Watched(name, read, contents))
        for element in contents:
            self._add(name, element)
