"""Finds calls that are valid Python, but do not do what their author expects in a node."""

import ast
from collections.abc import Iterator

from labbuild.checks import Finding


def slips(trees: dict[str, ast.Module]) -> Iterator[tuple[str, Finding]]:
    """Each slip in a program's modules, with its file."""
    nodes = [(path, node) for path, tree in trees.items() for node in ast.walk(tree)]
    classes = {node.name for _, node in nodes if isinstance(node, ast.ClassDef)}
    for path, node in nodes:
        match node:
            case ast.Call(ast.Name("breakpoint")):
                yield path, Finding(node.lineno, "breakpoint", "")
            case ast.Call(ast.Attribute(attr="send"), [ast.Name(name), *_]) if name in classes:
                yield path, Finding(node.lineno, "classSent", name)
