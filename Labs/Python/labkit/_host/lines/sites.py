"""The statements that can be recorded, and the places in them where values are shown."""

import ast
import copy
from enum import IntEnum
from typing import NamedTuple

_MARK = "\0"


class Kind(IntEnum):
    """What a row of the record stands for. `lab read node-protocol` lists the numbers."""

    STATEMENT = 0
    CALL = 1
    ITERATION = 2
    # A `return` with a value.
    RETURN = 3


class Slot(NamedTuple):
    """An expression whose value is recorded."""

    code: str
    # The slot that uses this value as its object. If it is set, the value is shown only when
    # that expression raises.
    user: int | None = None


class Site(NamedTuple):
    """A simple statement, or the head of a compound one."""

    path: str
    line: int
    # How many blocks of its function enclose it.
    indent: int
    kind: Kind
    # The code, cut after each slot.
    pieces: list[str]
    # The slot after each piece but the last.
    order: list[int]
    slots: list[Slot]
    # The slot that is the whole condition or statement, where None or a truth value says nothing.
    whole: int | None = None
    # Whether its result is what it stores, as for `+=`.
    shows_write: bool = False


def mark(node: ast.AST, slot: int) -> None:
    """Notes in a syntax tree that an expression has a slot."""
    vars(node)["slot"] = slot


def slot_of(node: ast.AST) -> int | None:
    """The slot that `mark` gave an expression."""
    return vars(node).get("slot")


class _Marker(ast.NodeTransformer):
    def visit(self, node: ast.AST) -> ast.AST:
        self.generic_visit(node)
        if (slot := slot_of(node)) is None:
            return node
        return ast.Name(f"{ast.unparse(node)}{_MARK}{slot}{_MARK}", ast.Load())


def cut(*parts: str | ast.AST) -> tuple[list[str], list[int]]:
    """The `pieces` and the `order` of code that is given as texts and marked syntax trees."""
    texts = [
        part if isinstance(part, str) else ast.unparse(_Marker().visit(copy.deepcopy(part)))
        for part in parts
    ]
    pieces = "".join(texts).split(_MARK)
    return pieces[::2], [int(slot) for slot in pieces[1::2]]
