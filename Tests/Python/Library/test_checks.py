import ast

import pytest

from labbuild.checks import findings


@pytest.mark.parametrize(
    ("source", "kind"),
    [
        ("import random", "randomness"),
        ("def f():\n from time import sleep", "clock"),
        ("import concurrent.futures as f", "concurrency"),
        ("async def f(): pass", "concurrency"),
        ("import numpy", "import"),
        ("def f(): open('a')", "file"),
        ("vote = 0\ndef f():\n global vote\n vote += 1", "sharedState"),
        ("class A:\n def f(self): A.vote = 1", "sharedState"),
        ("class A:\n def f(self): type(self).vote = 1", "sharedState"),
        ("from raft import state\ndef f(): state.vote = 1", "sharedState"),
    ],
)
def test_refused(source, kind):
    assert [finding.kind for finding in findings(ast.parse(source), ["raft"])] == [kind]


@pytest.mark.parametrize(
    "source",
    [
        "import bisect, labkit.raft\nfrom raft.log import Log\nfrom .time import TICK",
        "if TYPE_CHECKING:\n from typing_extensions import Self",
        "def open(): pass\ndef f(): open()",
        "def f(self):\n def g(): self.vote = 1",
        "def f(self):\n for peer in self.peers: peer.next = 1",
        "def f(self):\n match self.role:\n  case Leader() as leader: leader.round += 1",
        "LIMIT = 1\ndef f():\n global LIMIT\n return LIMIT",
    ],
)
def test_accepted(source):
    assert findings(ast.parse(source), ["raft"]) == []
