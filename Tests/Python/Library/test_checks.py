import ast

import pytest

from labbuild.checks import findings
from labbuild.slips import slips

PATHS = ["raft/log.py", "raft/node.py"]


@pytest.mark.parametrize(
    ("source", "kind"),
    [
        ("import random", "randomness"),
        ("def f():\n from time import sleep", "clock"),
        ("import concurrent.futures as f", "concurrency"),
        ("async def f(): pass", "concurrency"),
        ("import numpy", "import"),
        ("from log import Log", "ownImport"),
        ("def f(): open('a')", "file"),
        ("vote = 0\ndef f():\n global vote\n vote += 1", "sharedState"),
        ("class A:\n def f(self): A.vote = 1", "sharedState"),
        ("class A:\n def f(self): type(self).vote = 1", "sharedState"),
        ("from raft import state\ndef f(): state.vote = 1", "sharedState"),
    ],
)
def test_refused(source, kind):
    assert [finding.kind for finding in findings(ast.parse(source), PATHS)] == [kind]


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
    assert findings(ast.parse(source), PATHS) == []


def test_slips():
    source = "class Ping: pass\nbreakpoint()\nc.send(Ping, a)\nc.send(Ping(), a)\nc.send(ping, a)"
    found = [slip for _, slip in slips({"raft/node.py": ast.parse(source)})]
    assert found == [(2, "breakpoint", ""), (3, "classSent", "Ping")]
