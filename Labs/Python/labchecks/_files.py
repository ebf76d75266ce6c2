"""Keeps the private files from the public checks, and records which checks use which file."""

import os
import sys
from types import ModuleType
from typing import Any

PRIVATE_FOLDER = "private"

_OPENING_EVENTS = {"open", "os.listdir", "os.scandir", "sqlite3.connect"}


class FileAccess:
    """Students have only the public files, so a public scenario must not depend on others.

    This finds an author's mistakes. It is no sandbox.
    """

    def __init__(self, folder: str) -> None:
        self._folder = folder + os.sep
        self._is_private = False
        self._private_modules: dict[str, ModuleType] = {}
        self.used_publicly: set[str] = set()
        self.used_privately: set[str] = set()
        sys.addaudithook(self._audit)

    def enter(self, *, is_private: bool) -> None:
        """Says for which kind of scenario the author's code runs from now on."""
        self._is_private = is_private
        if is_private:
            sys.modules.update(self._private_modules)
        else:
            for name in self._private_modules:
                sys.modules.pop(name, None)

    def use(self, path: str) -> None:
        """Records the use of a path in the exercise's folder, or refuses it."""
        if self._is_private:
            self.used_privately.add(path)
        elif _is_private(path):
            raise PermissionError(f"public checks cannot use {path}, which students do not get")
        else:
            self.used_publicly.add(path)

    def use_module(self, module: ModuleType, path: str) -> None:
        self.use(path)
        if _is_private(path):
            self._private_modules[module.__name__] = module

    def _audit(self, event: str, arguments: tuple[Any, ...]) -> None:
        if event in _OPENING_EVENTS and isinstance(arguments[0], str | bytes | os.PathLike):
            path = os.path.abspath(os.fsdecode(arguments[0]))
            if path.startswith(self._folder):
                self.use(path.removeprefix(self._folder))


def _is_private(path: str) -> bool:
    return path.partition("/")[0] == PRIVATE_FOLDER
