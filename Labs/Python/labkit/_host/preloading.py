"""Does as much of an import as is possible without running any of the student's code.

Every forked process imports that code again, so that none of its state survives a crash.
"""

import dataclasses
import os
import sys
from collections.abc import Iterable
from contextlib import suppress
from functools import cache
from importlib.machinery import ModuleSpec
from types import CodeType, ModuleType
from typing import Any, TypeAlias
from zipimport import zipimporter

Outline: TypeAlias = tuple[dict[str, Any], dict[str, dict[str, Any]], bool]
"""A dataclass's options, each field's options, and whether it has a `__post_init__`."""


class _LoadedModules:
    """An importer for modules whose bytecode has been read already."""

    def __init__(self, archive: str, names: Iterable[str]) -> None:
        self._modules: dict[str, tuple[ModuleSpec, CodeType]] = {}
        for name in names:
            importer = zipimporter(os.path.join(archive, *name.split(".")[:-1]))
            spec: Any = importer.find_spec(name)
            if spec and spec.loader:
                spec.loader = self
                self._modules[name] = (spec, importer.get_code(name))

    def find_spec(self, name: str, path: object, target: object = None) -> ModuleSpec | None:
        return self._modules[name][0] if name in self._modules else None

    def create_module(self, spec: ModuleSpec) -> None:
        return None

    def exec_module(self, module: ModuleType) -> None:
        exec(self._modules[module.__name__][1], vars(module))


def load_bytecode(archive: str, modules: Iterable[str]) -> None:
    sys.meta_path.insert(0, _LoadedModules(archive, modules))


@cache
def _compiled(source: str) -> CodeType:
    return compile(source, "<string>", "exec")


def cache_dataclass_methods() -> None:
    """`dataclasses` generates the text of each method, and most of its time goes into compiling."""
    vars(dataclasses)["exec"] = lambda source, *scopes: exec(_compiled(source), *scopes)


def compile_dataclass_methods(outlines: Iterable[Outline]) -> None:
    """Fills that cache by defining classes with the same fields as the student's."""
    for options, fields, has_post_init in outlines:
        # The student's own class reports an error, with its line.
        with suppress(Exception):
            members = {name: dataclasses.field(**settings) for name, settings in fields.items()}
            members |= {"__annotations__": dict.fromkeys(fields, object), "__doc__": "An outline."}
            if has_post_init:
                members["__post_init__"] = None
            dataclasses.dataclass(**options)(type("Outline", (), members))
