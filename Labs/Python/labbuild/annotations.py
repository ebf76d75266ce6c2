"""Finds annotations that work only from Python 3.14 on, which evaluates them lazily."""

import ast
import builtins
from collections.abc import Iterator

from labbuild.checks import bound_names


def lazy_annotations(tree: ast.Module) -> Iterator[ast.expr]:
    """The annotations that raise an exception when an older Python imports the module."""
    imports = [node for node in tree.body if isinstance(node, ast.ImportFrom)]
    imported = {(node.module, alias.name) for node in imports for alias in node.names}
    if ("__future__", "annotations") in imported:
        return
    # After `import *`, only a name that the module defines later is known to be missing.
    suspects = bound_names(tree) if any(name == "*" for _, name in imported) else None
    yield from _in_body(tree.body, {*dir(builtins), "ExceptionGroup"}, suspects)


def _in_body(
    body: list[ast.stmt], defined: set[str], suspects: frozenset[str] | None
) -> Iterator[ast.expr]:
    for statement in body:
        own = defined | {parameter.name for parameter in getattr(statement, "type_params", [])}
        match statement:
            case ast.If(test=ast.Name("TYPE_CHECKING") | ast.Attribute(attr="TYPE_CHECKING")):
                yield from _in_body(statement.orelse, defined, suspects)
                continue
            case ast.ClassDef():
                yield from _in_body(statement.body, own, suspects)
            case ast.AnnAssign(annotation=annotation) if _fails(annotation, own, suspects):
                yield annotation
            case ast.FunctionDef(args=arguments, returns=returns):
                found = [node for node in ast.walk(arguments) if isinstance(node, ast.arg)]
                for each in [*(argument.annotation for argument in found), returns]:
                    if each and _fails(each, own, suspects):
                        yield each
        names = bound_names(ast.Module([statement], []))
        defined.update(name.partition(".")[0] for name in names)


def _fails(annotation: ast.expr, defined: set[str], suspects: frozenset[str] | None) -> bool:
    for node in ast.walk(annotation):
        match node:
            case ast.Name(name) if name not in defined and (suspects is None or name in suspects):
                return True
            case ast.BinOp(ast.Constant(str()), ast.BitOr(), ast.Constant()):
                return True
    return False
