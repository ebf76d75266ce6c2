"""What the build and the fork server prepare for a node's boot."""

import ast
import dataclasses

import pytest

from labbuild import entry_point
from labbuild.outlines import outlines
from labkit._host import preloading

CLASSES = """
import dataclasses
from dataclasses import dataclass, field
from typing import ClassVar

@dataclass(frozen=True, slots=True, order=True)
class Entry:
    term: int
    command: str | None = None

@dataclasses.dataclass
class Message:
    kind: ClassVar[str] = "message"
    term: int

@dataclass(kw_only=True)
class Append(Message):
    entries: list = field(default_factory=list, compare=False)

    def __post_init__(self):
        self.count = len(self.entries)
"""


def test_a_boot_compiles_no_method_of_a_dataclass(monkeypatch):
    monkeypatch.setattr(dataclasses, "exec", exec, raising=False)
    preloading.cache_dataclass_methods()
    preloading.compile_dataclass_methods(outlines([ast.parse(CLASSES)]))
    before = preloading._compiled.cache_info()
    names = {"__name__": __name__}
    exec(CLASSES, names)
    after = preloading._compiled.cache_info()
    assert after.misses == before.misses and after.hits > before.hits
    assert names["Append"](1, entries=[2]).count == 1 and names["Entry"](1).command is None


def test_an_outline_holds_none_of_the_code():
    tree = ast.parse("@dataclass(frozen=run())\nclass A(run()):\n x: run() = field(default=run())")
    assert "run" not in repr(outlines([tree])) and "'x'" in repr(outlines([tree]))


def test_a_program_imports_only_what_it_uses():
    source = "from a import A\nfrom b import B as C\nfrom d import *\nPROGRAMS = {'a': A, 'c': C.c}"
    modules = entry_point.split(ast.parse(source))
    assert {name: ast.unparse(module) for name, module in modules.items()} == {
        "a": "from a import A\nfrom d import *\nPROGRAMS = {'a': A}",
        "c": "from b import B as C\nfrom d import *\nPROGRAMS = {'c': C.c}",
    }


@pytest.mark.parametrize("statement", ["A.limit = B", "def make(): return A", "import c"])
def test_an_entry_point_that_does_more_stays_whole(statement):
    source = f"from a import A\nfrom b import B\n{statement}\nPROGRAMS = {{'a': A, 'b': B}}"
    assert entry_point.split(ast.parse(source)) == {}
