import ast
import builtins
import textwrap

import pytest

from labkit._host.lines.expressions import HOOKS
from labkit._host.lines.recorder import Recorder, joined
from labkit._host.lines.statements import Rewriter
from labkit._host.lines.summary import summary
from labkit._host.lines.writes import key_text, paths


class Run:
    """Rewritten code, whose class `Node` has a method `go`."""

    def __init__(self, source, max_rows=1000):
        self.sites, self.overflows = [], []
        self.recorder = Recorder(self.sites, lambda: self.overflows.append(True))
        tree = ast.parse(textwrap.dedent(source))
        Rewriter("node.py", self.sites).rewrite(tree)
        scope = {"__builtins__": vars(builtins) | {HOOKS: self.recorder}, "__name__": "node"}
        exec(compile(ast.fix_missing_locations(tree), "node.py", "exec"), scope)
        self.node = scope["Node"]()
        self.recorder.restart(max_rows)

    @property
    def rows(self):
        texts = []
        for row in self.recorder.rows[1:]:
            site = self.sites[row.site]
            values = [joined(row.values.get(slot, [])) for slot in site.order]
            parts = zip(site.pieces, [*values, ""], strict=True)
            code = "".join(piece + (value and f"«{value}»") for piece, value in parts)
            end = row.result and (" ✘ " if row.has_raised else " → ") + row.result
            texts.append("|" * row.depth + code + end)
        return texts

    @property
    def writes(self):
        owners = {id(write.owner) for write, _ in self.recorder.writes}
        ways = list(paths(self.node, owners))
        return {
            ".".join([*keys, key_text(write.owner, write.key)]): self.sites[row.site].line
            for write, row in self.recorder.writes
            for owner, keys in ways
            if owner == id(write.owner)
        }


def test_conditions_assignments_and_calls_have_their_values():
    run = Run("""
        class Node:
            def __init__(self):
                self.term, self.log = 2, [5, 7]
            def last(self):
                return self.log[-1]
            def go(self, term):
                if term < self.term and self.last():
                    return
                elif term > self.term:
                    self.term += term - self.last()
                for index, entry in enumerate(self.log):
                    total = index + entry
                match term:
                    case 3 if total < 0: pass
                    case int(): return sum(entry > total for entry in self.log)
        """)
    assert run.node.go(3) == 0
    assert run.rows == [
        "if term«3» < self.term«2» and self.last(): → False",
        "elif term«3» > self.term«2»: → True",
        "self.term += term«3» - self.last()«7» → -2",
        "|def last():",
        "|return self.log[-1]«7»",
        "for (index«0», entry«5») in enumerate(self.log«[5, 7]»):",
        "total = index«0» + entry«5» → 5",
        "for (index«1», entry«7») in enumerate(self.log):",
        "total = index«1» + entry«7» → 8",
        "match term«3»:",
        "case 3 if total«8» < 0: → False",
        "case int():",
        "return sum((entry > total«8» for entry in self.log«[5, 7]»))«0»",
    ]


EFFECTS = """
    class Spy:
        def __init__(self, log, name):
            self.log, self.name = log, name
        def __bool__(self):
            self.log.append("bool " + self.name)
            return self.name != "no"
        def __getitem__(self, key):
            self.log.append(f"get {key}")
            return 1
        def __setitem__(self, key, value):
            self.log.append(f"set {key}")
        def __enter__(self):
            self.log.append("enter")
        def __exit__(self, *_):
            self.log.append("exit")
        def __str__(self):
            return self.name
    class Node:
        def __init__(self):
            self.log, self.__hidden = [], 1
        @property
        def spy(self):
            self.log.append("property")
            return Spy(self.log, "yes")
        def note(self, value):
            self.log.append(value)
            return value
        def numbers(self):
            try:
                sent = yield self.note(1)
                yield from [self.note(sent)]
            finally:
                self.note("closed")
        def go(self):
            "The docstring."
            no = Spy(self.log, "no")
            if no and self.spy or self.note(0):
                self.note("never")
            self.spy[self.note("key")] += self.note(2)
            self.spy[self.note(3)] = self.note(4) if self.spy else self.note(5)
            while (count := self.note(len(self.log))) < 20:
                continue
            else:
                self.note(f"{self.note(count)}")
            with self.spy:
                self.note(self.note(1) < self.note(0) < self.note(9))
            numbers = self.numbers()
            self.note([next(numbers), numbers.send("sent")])
            numbers.close()
            self.note(list(map(lambda x: self.note(x + self.__hidden), [*range(2)])))
            self.note((sorted(locals()), self.go.__doc__))
            return self.log
    """


def test_nothing_is_evaluated_twice_or_in_another_order():
    scope = {}
    exec(textwrap.dedent(EFFECTS), scope)
    run = Run(EFFECTS)
    assert run.node.go() == scope["Node"]().go()
    assert "|sent = (yield self.note(1)«1»)" in [row.split(" → ")[0] for row in run.rows]


def test_an_exception_shows_the_object_that_it_came_from():
    run = Run("""
        class Node:
            def __init__(self):
                self.log, self.base = [1], 4
            def at(self, index):
                try:
                    return self.log[index - self.base].real
                finally:
                    index = None
            def go(self):
                try:
                    {}[self.base]
                except KeyError:
                    self.at(9)
        """)
    with pytest.raises(IndexError):
        run.node.go()
    assert run.rows == [
        "{}[self.base«4»] ✘ KeyError",
        "except KeyError:",
        "self.at(9) ✘ IndexError",
        "|def at(index):",
        "|return self.log«[1]»[index«9» - self.base«4»].real ✘ IndexError",
        "|index = None",
    ]


def test_writes_are_found_through_aliases_and_libraries():
    run = Run("""
        import heapq
        class Node:
            def __init__(self):
                self.queue, self.peers, self.votes = [], ["n2"], set()
                self.waiting, self.log = {1: self.peers}, []
            def add(self, votes):
                votes.add("n3")
            def go(self):
                heapq.heappush(self.queue, 5)
                self.waiting[1].remove("n2")
                self.add(self.votes)
                self.log += ["a"]
                local = [1]
                local.append(len(self.log))
                setattr(self, "term", 2)
        """)
    run.node.go()
    assert run.writes == {
        "queue.0": 10,
        "peers.0": 11,
        "waiting.1.0": 11,
        "votes.'n3'": 8,
        "log.0": 13,
        "term": 16,
    }


def test_a_long_handler_is_reported_once_and_runs_on():
    run = Run("class Node:\n def go(self):\n  n = 0\n  while n < 99: n += 1\n  return n", 10)
    assert run.node.go() == 99
    assert run.overflows == [True]


def test_a_summary_is_short_and_keeps_both_ends():
    assert summary(list(range(100))) == "[0, 1, 2, 3, 4, 5, … ×100, 94, 95, 96, 97, 98, 99]"
    cycle = []
    cycle.append((cycle, cycle))
    assert len(summary(cycle)) < 1000
