"""Finds assignments to misspelled attributes, which Python accepts silently."""

import ast
from difflib import get_close_matches
from typing import NamedTuple

_MAX_COMPARED = 20


class Typo(NamedTuple):
    """An attribute that is assigned but never read, with a similar one that is read."""

    path: str
    line: int
    name: str
    similar: str


def typos(trees: dict[str, ast.Module]) -> list[Typo]:
    """The likely typos in a program's modules."""
    read: set[str] = set()
    # labkit itself reads the `client.node` that a workload assigns.
    declared = {"node"}
    assigned: dict[str, list[tuple[str, int]]] = {}
    for path, tree in trees.items():
        for node in ast.walk(tree):
            match node:
                case ast.Attribute(_, name, ast.Store()):
                    assigned.setdefault(name, []).append((path, node.lineno))
                case ast.Attribute(_, name):
                    read.add(name)
                case ast.AnnAssign(ast.Name(name)):
                    declared.add(name)
                case ast.FunctionDef("__init__" | "__post_init__"):
                    declared.update(n.attr for n in ast.walk(node) if isinstance(n, ast.Attribute))
    unused = sorted(assigned.keys() - read - declared)[:_MAX_COMPARED]
    return [
        Typo(*assigned[name][0], name, similar)
        for name in unused
        for similar in get_close_matches(name, read, n=1, cutoff=0.8)
    ]
