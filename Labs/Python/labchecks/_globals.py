"""Finds a global variable in which an author's code keeps data from one run to the next."""

import ast
import sys
from collections.abc import Sized
from typing import TypeAlias

from labchecks._files import PRIVATE_FOLDER

# By file and name, the identity and size of each value.
Snapshot: TypeAlias = dict[tuple[str, str], tuple[int, int]]


def _size(value: object) -> int:
    return len(value) if isinstance(value, Sized) and not isinstance(value, type) else 0


def snapshot(sources: dict[str, str]) -> Snapshot:
    modules = {
        path: path.removeprefix(PRIVATE_FOLDER + "/").removesuffix(".py")
        for path in sorted(sources)
    }
    return {
        (path, name): (id(value), _size(value))
        for path, module in modules.items()
        if module in sys.modules
        for name, value in vars(sys.modules[module]).items()
        if not name.startswith("__")
    }


def changed(before: Snapshot, sources: dict[str, str]) -> tuple[str, str] | None:
    """The name of a variable that has changed, and the file and line of its first assignment."""
    for (path, name), state in snapshot(sources).items():
        if before.get((path, name)) == state:
            continue
        lines = [
            node.lineno
            for node in ast.walk(ast.parse(sources[path]))
            if isinstance(node, ast.Name) and node.id == name and isinstance(node.ctx, ast.Store)
        ]
        if lines:
            return name, f"{path}:{min(lines)}"
    return None
