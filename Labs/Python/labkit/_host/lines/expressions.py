"""Chooses the expressions of a statement whose values are recorded, and wraps them in hooks.

A hook returns its argument, so every expression is still evaluated once, and in the same order.
"""

import ast

from labkit._host.lines.sites import Slot, mark, slot_of

HOOKS = "_lab_"
"""The built-in name of the recorder."""

_READS = (ast.Name, ast.Attribute, ast.Subscript, ast.Call)
_COMPREHENSIONS = (ast.ListComp, ast.SetComp, ast.DictComp, ast.GeneratorExp)
# They change no argument, so their arguments need no watching.
_PURE = {"len", "min", "max", "sum", "any", "all", "sorted", "list", "set", "dict", "tuple"}
# How deep `watch` looks: at the value, or also at the containers in it, which `+=` changes.
_SHALLOW, _WITH_PARTS = 1, 2


def hook(name: str, *arguments: ast.expr | int, at: ast.AST) -> ast.expr:
    """A call of one of the recorder's methods, on the line of `at`."""
    method = ast.Attribute(ast.Name(HOOKS, ast.Load()), name, ast.Load())
    values = [part if isinstance(part, ast.expr) else ast.Constant(part) for part in arguments]
    return ast.copy_location(ast.Call(method, values, []), at)


def _own_names(node: ast.AST) -> set[str]:
    """The variables of a comprehension or a lambda."""
    if isinstance(node, ast.Lambda):
        return {argument.arg for argument in node.args.args}
    targets = [part.target for part in node.generators] if isinstance(node, _COMPREHENSIONS) else []
    return {
        name.id for target in targets for name in ast.walk(target) if isinstance(name, ast.Name)
    }


def _object_of(node: ast.AST) -> ast.expr | None:
    """What an attribute, an element or a method is taken from."""
    if isinstance(node, ast.Call):
        return node.func.value if isinstance(node.func, ast.Attribute) else None
    return node.value if isinstance(node, (ast.Attribute, ast.Subscript)) else None


def choose(node: ast.AST, slots: list[Slot], skipped: set[str], user: int | None = None) -> None:
    """Marks the names, attributes, elements and calls in a syntax tree, and adds their slots."""
    if isinstance(node, ast.JoinedStr) or (isinstance(node, ast.Name) and node.id in skipped):
        return
    is_read = isinstance(getattr(node, "ctx", ast.Load()), ast.Load)
    slot = len(slots)
    if isinstance(node, _READS):
        # A target gets a slot that stays empty, so that its object is shown if the store raises.
        slots.append(Slot(ast.unparse(node), user))
        if is_read:
            mark(node, slot)
    owner = _object_of(node)
    if owner:
        choose(owner, slots, skipped, slot)
    callee = node.func if isinstance(node, ast.Call) else None
    for child in ast.iter_child_nodes(node):
        if child is not owner and child is not callee:
            choose(child, slots, skipped | _own_names(node))


class Wrapper(ast.NodeTransformer):
    """Reports the marked values of one statement, and all that the statement may change."""

    def __init__(self, site: int) -> None:
        self._site = site
        self._depth = _SHALLOW

    def visit(self, node: ast.AST) -> ast.AST:
        if isinstance(node, ast.JoinedStr):
            return node
        if isinstance(node, ast.AugAssign):
            self._depth = _WITH_PARTS
        self.generic_visit(node)
        if isinstance(node, ast.Call):
            self._watch_call(node)
        elif isinstance(node, (ast.Attribute, ast.Subscript)) and not isinstance(
            node.ctx, ast.Load
        ):
            node.value = hook("watch", node.value, self._depth, at=node.value)
        elif isinstance(node, (ast.Yield, ast.YieldFrom)):
            # A generator's call is on the recorder's stack only while it runs.
            node.value = hook("suspend", node.value or ast.Constant(None), at=node)
            return hook("resume", node, at=node)
        slot = slot_of(node)
        if slot is None or not isinstance(node, ast.expr):
            return node
        return hook("value", self._site, slot, node, at=node)

    def _watch_call(self, node: ast.Call) -> None:
        name = node.func.id if isinstance(node.func, ast.Name) else ""
        if isinstance(node.func, ast.Attribute):
            node.func.value = hook("lend", node.func.value, at=node.func.value)
        if name in ("setattr", "delattr") and node.args:
            if not isinstance(node.args[0], ast.Starred):
                node.args[0] = hook("watch", node.args[0], _SHALLOW, at=node.args[0])
        elif name not in _PURE:
            node.args = [
                part
                if isinstance(part, (ast.Starred, ast.Constant))
                else hook("lend", part, at=part)
                for part in node.args
            ]
