"""Outlines the dataclasses, so that labkit can compile their methods before it forks.

An outline has only names and flags. One that differs from its class merely saves no time.
"""

import ast
from collections.abc import Iterable
from typing import TypeAlias

Options: TypeAlias = dict[str, bool]
Outline: TypeAlias = tuple[Options, dict[str, Options], bool]

# They bound the time that a program spends before it connects to `lab`.
_MAX_CLASSES = 200
_MAX_FIELDS = 50


def _is_named(name: str, node: ast.expr) -> bool:
    """Whether it is `name` or `module.name`, with or without arguments."""
    match node:
        case ast.Call(inner) | ast.Subscript(inner):
            return _is_named(name, inner)
        case ast.Name(found) | ast.Attribute(_, found):
            return found == name
    return False


def _options(node: ast.expr) -> Options:
    keywords = node.keywords if isinstance(node, ast.Call) else []
    return {
        keyword.arg: not isinstance(keyword.value, ast.Constant) or bool(keyword.value.value)
        for keyword in keywords
        if keyword.arg
    }


def _fields(definition: ast.ClassDef) -> dict[str, Options]:
    fields: dict[str, Options] = {}
    for statement in definition.body:
        match statement:
            case ast.AnnAssign(_, annotation) if _is_named("ClassVar", annotation):
                pass
            case ast.AnnAssign(ast.Name(name), _, ast.Call() as call) if _is_named("field", call):
                fields[name] = _options(call)
            case ast.AnnAssign(ast.Name(name), _, default):
                fields[name] = {"default": True} if default else {}
    return fields


def outlines(trees: Iterable[ast.Module]) -> list[Outline]:
    """The outline of each top-level dataclass."""
    found: list[Outline] = []
    known_fields: dict[str, dict[str, Options]] = {}
    classes = [node for tree in trees for node in tree.body if isinstance(node, ast.ClassDef)]
    for definition in classes[:_MAX_CLASSES]:
        decorators = [node for node in definition.decorator_list if _is_named("dataclass", node)]
        fields: dict[str, Options] = {}
        for base in reversed(definition.bases):
            fields |= known_fields.get(getattr(base, "id", ""), {})
        options = _options(decorators[0]) if decorators else {}
        # The option applies to the class's own fields, and not to the inherited ones.
        is_keyword = {"kw_only": options.pop("kw_only", False)}
        fields |= {name: is_keyword | own for name, own in _fields(definition).items()}
        if decorators and len(fields) <= _MAX_FIELDS:
            known_fields[definition.name] = fields
            methods = {node.name for node in definition.body if isinstance(node, ast.FunctionDef)}
            found.append((options, fields, "__post_init__" in methods))
    return found
