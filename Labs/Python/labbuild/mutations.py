"""Usage: python -m labbuild.mutations FOLDER OUTPUT FILE...

Writes the small changes that can be made to each FILE in FOLDER to OUTPUT, as JSON.
It only parses the files, and runs none of their code.
"""

import ast
import json
import re
import sys
import warnings
from collections.abc import Iterator
from itertools import pairwise
from pathlib import Path
from typing import NamedTuple

from labbuild.source import text

_SHIFTS: dict[type[ast.cmpop], tuple[bytes, bytes]] = {
    ast.Lt: (b"<", b"<="),
    ast.LtE: (b"<=", b"<"),
    ast.Gt: (b">", b">="),
    ast.GtE: (b">=", b">"),
}
_CONTEXT_NAMES = {"context", "ctx"}
# Without one of their statements, a node only crashes.
_INITIALISERS = {"__init__", "__post_init__"}
_MAX_LINES = 6


class Mutation(NamedTuple):
    """Replaces the lines `original`, the first of which has the index `start`."""

    kind: str
    start: int
    original: list[str]
    replacement: list[str]


class _Source:
    """Edits lines by the syntax tree's positions, whose columns count UTF-8 bytes."""

    def __init__(self, source: str) -> None:
        self.lines = source.split("\n")

    def of(self, statement: ast.stmt) -> list[str]:
        """A statement's lines; none if it is long, or shares a line with another."""
        lines = self.lines[statement.lineno - 1 : statement.end_lineno]
        before = lines[0].encode()[: statement.col_offset].strip()
        after = lines[-1].encode()[statement.end_col_offset :].strip()
        is_alone = not before and after[:1] in (b"", b"#")
        return lines if is_alone and len(lines) <= _MAX_LINES else []

    def span(self, line: int, start: int | None, end: int | None) -> bytes:
        return self.lines[line - 1].encode()[start:end]

    def edit(
        self, kind: str, line: int, start: int | None, end: int | None, new: bytes
    ) -> Mutation:
        changed = self.span(line, 0, start) + new + self.span(line, end, None)
        return Mutation(kind, line - 1, [self.lines[line - 1]], [changed.decode()])


def _shifts(node: ast.AST, source: _Source) -> Iterator[Mutation]:
    if isinstance(node, ast.Compare):
        operands = pairwise([node.left, *node.comparators])
        for operator, (left, right) in zip(node.ops, operands, strict=True):
            if type(operator) in _SHIFTS and left.end_lineno == right.lineno:
                place = (right.lineno, left.end_col_offset, right.col_offset)
                new = source.span(*place).replace(*_SHIFTS[type(operator)])
                yield source.edit("shift", *place, new)
    elif isinstance(node, ast.BinOp) and node.left.end_lineno == node.end_lineno:
        rest = (node.right.lineno, node.left.end_col_offset, node.end_col_offset)
        if match := re.fullmatch(rb"(\)*)\s*[+-]\s*1", source.span(*rest)):
            yield source.edit("shift", *rest, match[1])


def _negations(node: ast.AST, source: _Source) -> Iterator[Mutation]:
    if isinstance(node, ast.If) and node.test.lineno == node.test.end_lineno:
        place = (node.test.lineno, node.test.col_offset, node.test.end_col_offset)
        test = source.span(*place)
        is_negated = isinstance(node.test, ast.UnaryOp) and isinstance(node.test.op, ast.Not)
        yield source.edit("negate", *place, test[3:].lstrip() if is_negated else b"not (%s)" % test)


def _can_be_dropped(statement: ast.stmt) -> bool:
    """Whether the rest still runs without it, because it defines no local name."""
    match statement:
        case ast.Expr(ast.Call()) | ast.AugAssign() | ast.Delete():
            return True
        case ast.Assign(targets):
            return all(isinstance(target, ast.Attribute | ast.Subscript) for target in targets)
        case ast.If(_, [ast.Return() | ast.Continue()], []):
            return True
    return False


def _is_effect(statement: ast.stmt) -> bool:
    names = (node.id for node in ast.walk(statement) if isinstance(node, ast.Name))
    return isinstance(statement, ast.Expr) and not _CONTEXT_NAMES.isdisjoint(names)


def _block_changes(block: list[ast.stmt], source: _Source) -> Iterator[Mutation]:
    for statement in block:
        lines = source.of(statement)
        is_elif = bool(lines) and lines[0].lstrip().startswith("elif")
        if lines and not is_elif and _can_be_dropped(statement):
            filler = [lines[0][: statement.col_offset] + "pass"] if len(block) == 1 else []
            yield Mutation("drop", statement.lineno - 1, lines, filler)
    for first, second in pairwise(block):
        if _is_effect(first) and _is_effect(second) and first.end_lineno == second.lineno - 1:
            upper, lower = source.of(first), source.of(second)
            if upper and lower:
                yield Mutation("swap", first.lineno - 1, upper + lower, lower + upper)


def _function_nodes(tree: ast.AST) -> Iterator[ast.AST]:
    for child in ast.iter_child_nodes(tree):
        if not isinstance(child, ast.FunctionDef):
            yield from _function_nodes(child)
        elif child.name not in _INITIALISERS:
            yield from ast.walk(child)


def mutations(code: str) -> list[Mutation]:
    """All changes inside a file's functions, in the order of their lines."""
    source = _Source(code)
    found: list[Mutation] = []
    for node in _function_nodes(ast.parse(code)):
        found += [*_shifts(node, source), *_negations(node, source)]
        if isinstance(node, ast.stmt | ast.match_case):
            for field in ("body", "orelse"):
                found += _block_changes(getattr(node, field, []), source)
    return sorted(found, key=lambda mutation: mutation.start)


def main(folder: str, output: str, *paths: str) -> None:
    """A file that cannot be parsed has no changes. The build reports its errors."""
    warnings.simplefilter("ignore")
    found: dict[str, list[dict[str, object]]] = {}
    for path in paths:
        try:
            found[path] = [change._asdict() for change in mutations(text(Path(folder, path)))]
        except (SyntaxError, ValueError, RecursionError, MemoryError):
            continue
    Path(output).write_text(json.dumps(found))


if __name__ == "__main__":
    main(*sys.argv[1:])
