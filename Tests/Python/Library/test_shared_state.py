import ast
import re
import sys
from types import ModuleType

import pytest

from labbuild.aliases import possible_shared_stores
from labkit import NodeError
from labkit._host.shared_state import SharedState


def run(source):
    module = sys.modules["m"] = ModuleType("m")
    exec(compile(source, "m.py", "exec"), vars(module))
    state = SharedState([module])
    module.f()
    state.check_objects()
    state.check_names()
    return state


@pytest.mark.parametrize(
    ("source", "name"),
    [
        ("votes = {}\ndef f(): votes['n1'] = 1", "m.votes"),
        ("votes = ({'n1': [None]},)\ndef f(): votes[0]['n1'][0] = 1", "m.votes"),
        ("class A:\n log = []\ndef f(): A().log.append(1)", "A.log"),
        ("class A:\n n = 0\ndef f(): setattr(A, 'n', 1)", "A.n"),
        ("class A:\n def __init__(self, log=[]): log.append(1)\nf = A", "A.__init__(log=...)"),
        ("def f(*, seen=set()): seen.add(1)", "f(seen=...)"),
        ("class A:\n def g(self): self.n = 1\na = A()\ndef f(): a.g()", "m.a"),
        ("def g(n):\n def h():\n  nonlocal n\n  n += 1\n return h\nf = g(0)", "h.n"),
        ("import itertools\nids = itertools.count()", "m.ids"),
    ],
)
def test_state_outside_the_node_is_named(source, name):
    with pytest.raises(NodeError, match=re.escape(name + " ")):
        run(source)


def test_only_the_table_is_watched_among_ordinary_definitions():
    state = run(
        """
import copy, dataclasses, enum, functools, logging, typing
log = logging.getLogger()
TABLE = {"a": 1}
class Role(enum.Flag):
    A = 1
    B = 2
class Pair(typing.NamedTuple):
    left: int = 0
@dataclasses.dataclass(frozen=True)
class Entry:
    items: tuple = dataclasses.field(default_factory=tuple)
EMPTY = Entry()
@functools.cache
def majority(count): return count // 2 + 1
def f(): log.debug("%s", (repr(copy.deepcopy(EMPTY)), Role.A | Role.B, majority(TABLE["a"])))
"""
    )
    assert [watched.name for watched in state.watched] == ["m.TABLE"]


@pytest.mark.parametrize(
    ("line", "names"),
    [
        ("other.count = 1", ["count"]),
        ("cls.new = 1", ["new"]),
        ("owner = type(self); owner.new = 1", ["new"]),
        ("owner = A; owner.new = 1", ["new"]),
        ("setattr(other, 'a', 1)", [""]),
        ("self.count = other.field = 1; setattr(self, 'a', 1)", []),
    ],
)
def test_assignments_that_may_reach_a_class_are_found(line, names):
    tree = ast.parse(f"class A:\n count = 0\n field: int = 0\n def f(self): {line}")
    assert possible_shared_stores({"m.py": tree}) == {name: ["src/m.py:4"] for name in names}
