"""Rewrites a module's functions so that they tell the recorder which statements run."""

import ast
from collections.abc import Sequence
from typing import Any

from labkit._host.lines.expressions import Wrapper, choose, hook
from labkit._host.lines.sites import Kind, Site, Slot, cut, mark, slot_of

_SELF = {"self", "cls"}
# Python calls them behind the student's back, and so does the recorder.
_UNRECORDED = {"__hash__", "__repr__", "__str__", "__del__"}
_DECLARATIONS = (ast.Global, ast.Nonlocal, ast.Import, ast.ImportFrom, ast.AsyncFunctionDef)
_ASSIGNMENTS = (ast.Assign, ast.AnnAssign, ast.Return)
_TRIES = (ast.Try, getattr(ast, "TryStar", ast.Try))


def _call(name: str, *arguments: ast.expr | int, at: ast.AST) -> ast.stmt:
    return ast.copy_location(ast.Expr(hook(name, *arguments, at=at)), at)


def _is_literal(node: ast.expr) -> bool:
    return not any(isinstance(part, ast.Name) for part in ast.walk(node))


def _variables(target: ast.AST) -> list[ast.Name]:
    stored = [part for part in ast.walk(target) if isinstance(part, ast.Name)]
    return [name for name in stored if isinstance(name.ctx, ast.Store)]


class Rewriter:
    """Rewrites one file, and adds its statements to `sites`."""

    def __init__(self, path: str, sites: list[Site]) -> None:
        self._path = path
        self._sites = sites

    def rewrite(self, node: ast.AST) -> None:
        """Rewrites the functions in a module or a class. Its own statements stay as they are."""
        if isinstance(node, ast.FunctionDef):
            if node.name not in _UNRECORDED:
                self._function(node)
            return
        for child in ast.iter_child_nodes(node):
            self.rewrite(child)

    def _site(
        self,
        line: int,
        indent: int,
        *parts: str | ast.AST,
        kind: Kind = Kind.STATEMENT,
        variables: Sequence[ast.Name] = (),
        whole: ast.expr | None = None,
    ) -> int:
        """Adds a site. Its first slots are those of `variables`, which no expression reads."""
        slots = [Slot(name.id) for name in variables]
        for part in parts:
            is_expression = not isinstance(part, (str, ast.pattern))
            if isinstance(part, ast.AST) and is_expression and part not in variables:
                choose(part, slots, _SELF)
        for slot, name in enumerate(variables):
            mark(name, slot)
        pieces, order = cut(*parts)
        for name in variables:
            del vars(name)["slot"]
        own = slot_of(whole) if whole else None
        self._sites.append(Site(self._path, line, indent, kind, pieces, order, slots, own))
        return len(self._sites) - 1

    def _reports(self, site: int, variables: Sequence[ast.Name], at: ast.AST) -> list[ast.stmt]:
        return [
            _call("value", site, slot, ast.Name(name.id, ast.Load()), at=at)
            for slot, name in enumerate(variables)
        ]

    def _function(self, node: ast.FunctionDef) -> None:
        arguments = [*node.args.posonlyargs, *node.args.args, *node.args.kwonlyargs]
        names = [ast.Name(part.arg, ast.Load()) for part in arguments if part.arg not in _SELF]
        listed = [part for name in names for part in (", ", name)][1:]
        site = self._site(
            node.lineno, 0, f"def {node.name}(", *listed, "):", kind=Kind.CALL, variables=names
        )
        docstring = node.body[:1] if ast.get_docstring(node, clean=False) is not None else []
        body = self._block(node.body[len(docstring) :], 0) or [ast.Pass()]
        item = ast.withitem(hook("call", site, *names, at=node))
        node.body = [*docstring, ast.copy_location(ast.With([item], body), node)]

    def _block(self, body: list[ast.stmt], indent: int) -> list[ast.stmt]:
        return [part for node in body for part in self._statement(node, indent)]

    def _statement(self, node: ast.stmt, indent: int) -> list[ast.stmt]:
        if isinstance(node, (ast.FunctionDef, ast.ClassDef)):
            self.rewrite(node)
            return [node]
        is_declaration = isinstance(node, ast.AnnAssign) and not node.value
        if is_declaration or isinstance(node, _DECLARATIONS):
            return [node]
        if isinstance(node, (ast.If, ast.While)):
            return self._branch(node, indent, "if" if isinstance(node, ast.If) else "while")
        if isinstance(node, ast.For):
            return self._loop(node, indent)
        if isinstance(node, ast.Match):
            return self._match(node, indent)
        if isinstance(node, _TRIES):
            return self._try(node, indent)
        if isinstance(node, ast.With):
            items = [part for item in node.items for part in (", ", item)][1:]
            site = self._site(node.lineno, indent, "with ", *items, ":")
            node.items = [self._wrapped(site, item) for item in node.items]
            node.body = self._block(node.body, indent + 1)
            return [_call("at", site, at=node), node]
        return self._simple(node, indent)

    def _wrapped(self, site: int, node: ast.AST) -> Any:
        return Wrapper(site).visit(node)

    def _simple(self, node: ast.stmt, indent: int) -> list[ast.stmt]:
        if isinstance(node, ast.AnnAssign) and node.value:
            # Python does not evaluate a local annotation, and the screen has no room for it.
            node = ast.copy_location(ast.Assign([node.target], node.value), node)
        variable = node.target if isinstance(node, ast.AugAssign) else None
        variables = [variable] if isinstance(variable, ast.Name) else []
        value = node.value if isinstance(node, _ASSIGNMENTS) else None
        whole = node.value if isinstance(node, ast.Expr) else None
        kind = Kind.RETURN if isinstance(node, ast.Return) and value else Kind.STATEMENT
        site = self._site(node.lineno, indent, node, kind=kind, variables=variables, whole=whole)
        needs_result = value is not None and slot_of(value) is None and not _is_literal(value)
        node = self._wrapped(site, node)
        if needs_result and isinstance(node, _ASSIGNMENTS) and node.value:
            node.value = hook("result", node.value, at=node.value)
        start = _call("at", site, at=node)
        if not variables:
            self._sites[site] = self._sites[site]._replace(shows_write=variable is not None)
            return [start, node]
        name = ast.Name(variables[0].id, ast.Load())
        before = [*self._reports(site, variables, node), _call("lend", name, at=node)]
        return [start, *before, node, _call("result", name, at=node)]

    def _branch(self, node: ast.If | ast.While, indent: int, word: str) -> list[ast.stmt]:
        kind = Kind.ITERATION if isinstance(node, ast.While) else Kind.STATEMENT
        site = self._site(
            node.lineno, indent, word + " ", node.test, ":", kind=kind, whole=node.test
        )
        # `at` returns None. The outcome is reported from the branches, because a hook around
        # the condition would take a value's truth twice.
        start = hook("at", site, at=node.test)
        node.test = ast.copy_location(
            ast.BoolOp(ast.Or(), [start, self._wrapped(site, node.test)]), node.test
        )
        node.body = [_call("result", True, at=node), *self._block(node.body, indent + 1)]
        match node.orelse:
            case [ast.If() as following] if following.col_offset == node.col_offset:
                rest = self._branch(following, indent, "elif")
            case _:
                rest = self._block(node.orelse, indent + 1)
        node.orelse = [_call("result", False, at=node), *rest]
        return [node]

    def _loop(self, node: ast.For, indent: int) -> list[ast.stmt]:
        variables = _variables(node.target)
        head = ("for ", node.target, " in ", node.iter, ":")
        site = self._site(node.lineno, indent, *head, kind=Kind.ITERATION, variables=variables)
        node.iter = self._wrapped(site, node.iter)
        start = [_call("iterate", site, at=node), *self._reports(site, variables, node)]
        node.body = start + self._block(node.body, indent + 1)
        node.orelse = self._block(node.orelse, indent)
        return [_call("at", site, at=node), node]

    def _match(self, node: ast.Match, indent: int) -> list[ast.stmt]:
        site = self._site(node.lineno, indent, "match ", node.subject, ":")
        node.subject = self._wrapped(site, node.subject)
        for case in node.cases:
            guard: list[str | ast.AST] = [" if ", case.guard] if case.guard else []
            own = self._site(case.pattern.lineno, indent, "case ", case.pattern, *guard, ":")
            case.body = self._block(case.body, indent + 1)
            if not case.guard:
                case.body.insert(0, _call("at", own, at=case.pattern))
                continue
            start = hook("at", own, at=case.guard)
            refusal = hook("result", False, at=case.guard)
            parts = [start, self._wrapped(own, case.guard), refusal]
            case.guard = ast.copy_location(ast.BoolOp(ast.Or(), parts), case.guard)
            case.body.insert(0, _call("result", True, at=case.pattern))
        return [_call("at", site, at=node), node]

    def _try(self, node: Any, indent: int) -> list[ast.stmt]:
        node.body = self._block(node.body, indent)
        keyword = "except" if isinstance(node, ast.Try) else "except*"
        for clause in node.handlers:
            caught = " " + ast.unparse(clause.type) if clause.type else ""
            site = self._site(clause.lineno, indent, f"{keyword}{caught}:")
            start = [_call("unwind", at=clause), _call("at", site, at=clause)]
            clause.body = start + self._block(clause.body, indent + 1)
        node.orelse = self._block(node.orelse, indent)
        if node.finalbody:
            start = [_call("unwind", at=node.finalbody[0])]
            node.finalbody = start + self._block(node.finalbody, indent)
        return [node]
