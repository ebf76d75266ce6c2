"""Finds what a node may not use, in a module's syntax tree.

These checks give clear messages. They are not a defence: that is the grader's sandbox.
"""

import ast
import sys
from collections.abc import Collection, Iterator
from typing import NamedTuple

# The kinds are those of lab's `ForbiddenKind`.
_MODULES = {
    "randomness": "random _random secrets uuid",
    "clock": "time datetime timeit sched",
    "concurrency": "threading _thread asyncio concurrent multiprocessing",
    "file": "pathlib shutil tempfile shelve dbm sqlite3 fileinput glob mmap",
    "network": "socket _socket socketserver ssl select selectors http urllib xmlrpc",
    "environment": "os posix platform getpass",
    "process": "subprocess signal atexit",
    "interposition": "ctypes _ctypes importlib builtins",
}
_KINDS = {module: kind for kind, modules in _MODULES.items() for module in modules.split()}
_BUILTINS = {
    "open": "file",
    "input": "environment",
    "globals": "sharedState",
    "__import__": "interposition",
}
_FUNCTIONS = (ast.FunctionDef, ast.AsyncFunctionDef, ast.Lambda)


class Finding(NamedTuple):
    """A reason why a module does not build. `lab` words it."""

    line: int
    kind: str
    subject: str


def imports(tree: ast.AST) -> Iterator[tuple[int, str]]:
    """The line and module of each absolute import that can run."""
    for node in ast.iter_child_nodes(tree):
        match node:
            case ast.Import():
                yield from ((node.lineno, alias.name) for alias in node.names)
            case ast.ImportFrom(module=str(module), level=0):
                yield node.lineno, module
            case ast.If(test=ast.Name("TYPE_CHECKING") | ast.Attribute(attr="TYPE_CHECKING")):
                yield from imports(ast.Module(node.orelse, []))
            case ast.expr():
                pass
            case _:
                yield from imports(node)


def findings(tree: ast.Module, paths: Collection[str]) -> list[Finding]:
    """Everything in a module that is refused. `paths` are the student's files: "raft/node.py"."""
    packages = {path.partition("/")[0] for path in paths}
    modules = [
        path.removesuffix(".py").removesuffix("/__init__").replace("/", ".") for path in paths
    ]
    found: list[Finding] = []
    for line, module in imports(tree):
        top = module.partition(".")[0]
        if top in _KINDS:
            found.append(Finding(line, _KINDS[top], top))
        elif top not in sys.stdlib_module_names and top not in (*packages, "labkit"):
            own = next((name for name in modules if name.endswith("." + module)), None)
            found.append(Finding(line, "ownImport", own) if own else Finding(line, "import", top))
    found += _in_scope(tree, frozenset(), bound_names(tree), in_function=False)
    return sorted(set(found))


def _own_nodes(scope: ast.AST) -> Iterator[ast.AST]:
    """The nodes in a scope, without the bodies of the functions in it."""
    pending = list(ast.iter_child_nodes(scope))
    while pending:
        node = pending.pop()
        yield node
        if not isinstance(node, _FUNCTIONS):
            pending += ast.iter_child_nodes(node)


def bound_names(scope: ast.AST) -> frozenset[str]:
    """The names that a scope assigns, defines or imports."""
    names = set()
    for node in _own_nodes(scope):
        match node:
            case ast.Name(name, ast.Store()) | ast.arg(name) | ast.alias(asname=str(name)):
                names.add(name)
            case ast.FunctionDef(name) | ast.ClassDef(name) | ast.alias(name):
                names.add(name)
            case ast.MatchAs(name=str(name)) | ast.ExceptHandler(name=str(name)):
                names.add(name)
    return frozenset(names)


def _is_shared(owner: ast.expr, local: frozenset[str]) -> bool:
    match owner:
        case ast.Name(name):
            return name not in local
        case ast.Attribute(attr="__class__") | ast.Call(func=ast.Name("type")):
            return True
    return False


def _in_scope(
    scope: ast.AST, local: frozenset[str], defined: frozenset[str], in_function: bool
) -> Iterator[Finding]:
    for node in _own_nodes(scope):
        match node:
            case ast.AsyncFunctionDef():
                yield Finding(node.lineno, "concurrency", "async def")
            case ast.FunctionDef() | ast.Lambda():
                yield from _in_scope(node, local | bound_names(node), defined, in_function=True)
            case ast.Global(names) if in_function:
                for name in local.intersection(names):
                    yield Finding(node.lineno, "sharedState", f"global {name}")
            case ast.Attribute(owner, _, ast.Store()) if in_function and _is_shared(owner, local):
                yield Finding(node.lineno, "sharedState", f"{ast.unparse(node)} = ...")
            case ast.Call(ast.Name(name)) if name in _BUILTINS and name not in local | defined:
                yield Finding(node.lineno, _BUILTINS[name], f"{name}()")
