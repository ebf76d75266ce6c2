"""Finds assignments that may reach a class or a module through another name.

Only a run can tell. Checking after every handler is slow, so only programs with such a line do it.
"""

import ast
from collections.abc import Iterator


def _assigned_names(body: list[ast.stmt]) -> Iterator[str]:
    """The variables of a module or a class, without a dataclass's fields."""
    for node in body:
        match node:
            case ast.Assign(targets):
                yield from (target.id for target in targets if isinstance(target, ast.Name))
            case ast.AnnAssign(ast.Name(name), kind) if "ClassVar" in ast.unparse(kind):
                yield name
            case ast.ClassDef():
                yield from _assigned_names(node.body)


def _aliases(tree: ast.Module) -> Iterator[str]:
    """The names that may stand for a class or a module."""
    yield "cls"
    owners = {node.name for node in ast.walk(tree) if isinstance(node, (ast.ClassDef, ast.alias))}
    for node in ast.walk(tree):
        match node:
            case ast.Assign([ast.Name(name)], ast.Name(other)) if other in owners:
                yield name
            case ast.Assign(
                [ast.Name(name)], ast.Call(ast.Name("type")) | ast.Attribute(attr="__class__")
            ):
                yield name


def possible_shared_stores(trees: dict[str, ast.Module]) -> dict[str, list[str]]:
    """By attribute, the places of such assignments. `setattr` may assign any, and is under ""."""
    shared = {name for tree in trees.values() for name in _assigned_names(tree.body)}
    places: dict[str, list[str]] = {}
    for path, tree in trees.items():
        aliases = set(_aliases(tree))
        for node in ast.walk(tree):
            match node:
                case ast.Attribute(ast.Name("self")) | ast.Call(_, [ast.Name("self"), *_]):
                    pass
                case ast.Attribute(owner, name, ast.Store()):
                    if name in shared or ast.unparse(owner) in aliases:
                        places.setdefault(name, []).append(f"src/{path}:{node.lineno}")
                case ast.Call(ast.Name("setattr")):
                    places.setdefault("", []).append(f"src/{path}:{node.lineno}")
    return places
