import sys

import pytest

from labbuild.versions import needs


# Each case has the same answer on an interpreter that lacks its feature, and on one that has it.
@pytest.mark.parametrize(
    ("source", "minor"),
    [
        ('x = f"{order["item"]}"', 12),
        ("x = f'{', '.join(items)}'", 12),
        ('x = f"{f"{a}"}"', 12),
        ("x = f\"{'\\n'.join(lines)}\"", 12),
        ('x = f"{\n    a\n}"', 12),
        ("type Log = list[int]", 12),
        ("class Box[T]:\n    def get(self) -> T: ...", 12),
        ("def first[T = int](items: list[T]) -> T: ...", 13),
        ("try: pass\nexcept* ValueError: pass", 11),
        ("try: pass\nexcept KeyError, IndexError: pass", 14),
        ("class Log:\n    def copy(self) -> Log: ...", 14),
        ("class Entry:\n    next: Later | None\nclass Later: ...", 14),
        ("def f(log: 'Log' | None): ...", 14),
        ("if TYPE_CHECKING:\n    from a import B\ndef f(b: B): ...", 14),
        ("from typing import Self", 11),
        ("import itertools\ndef f(a): return itertools.batched(a, 2)", 12),
        ("import typing as t\n@t.override\ndef f(): ...", 12),
        ("from copy import replace", 13),
    ],
)
def test_newer_feature(source, minor):
    assert max(need.minor for need in needs(source)) == minor


@pytest.mark.parametrize(
    "source",
    [
        'x = f"{order[\'item\']:>{width}}\\n{{\\"}}"',
        'x = f"""{order["item"]}"""',
        "from __future__ import annotations\nclass Log:\n    def copy(self) -> Log: ...",
        "class Log:\n    def copy(self) -> 'Log':\n        other: Log = self",
        "import a.b\nclass A:\n    class B: ...\n    x: B\n    y: a.b.C | None\ndef f(a: A): ...",
        "from labkit import *\ndef f(disk: Disk): ...",
        "try:\n    from typing import Self\nexcept ImportError:\n    Self = None",
        "def broken(:",
        "if x\n    print(f'{x}')",
        "x = f'{a}' +",
    ],
)
def test_nothing_newer(source):
    assert needs(source) == []


def test_an_error_is_blamed_on_the_version_only_if_the_feature_is_newer():
    assert bool(needs("type Log = = 1")) == (sys.version_info < (3, 12))
