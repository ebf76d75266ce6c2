import ast
import json

from labbuild.mutations import main, mutations

CODE = """\
LIMIT = 2 + 1
class Node:
    def __init__(self):
        self.term = 0
    def vote(self, context, term):
        name = "é < 한"  # term > 1
        if name == "한" and (term) + 1 >= self.term:
            self.term = term
        elif not term:
            return
        context.persist("term",
                        term)
        context.send(term + 10)
        self.a = 1; self.b = 2
"""


def changes(kind):
    return [(found.start, found.replacement) for found in mutations(CODE) if found.kind == kind]


def test_shifts_and_negations_change_code_and_never_text():
    assert sorted(changes("shift")) == [
        (6, ['        if name == "한" and (term) + 1 > self.term:']),
        (6, ['        if name == "한" and (term) >= self.term:']),
    ]
    assert changes("negate") == [
        (6, ['        if not (name == "한" and (term) + 1 >= self.term):']),
        (8, ["        elif term:"]),
    ]


def test_only_whole_statements_that_define_no_name_are_dropped_or_swapped():
    assert changes("drop") == [(7, ["            pass"]), (10, []), (12, [])]
    lines = CODE.split("\n")
    assert changes("swap") == [(10, [lines[12], lines[10], lines[11]])]


def test_every_change_parses_and_differs():
    lines = CODE.split("\n")
    for found in mutations(CODE):
        end = found.start + len(found.original)
        assert lines[found.start : end] == found.original
        changed = "\n".join(lines[: found.start] + found.replacement + lines[end:])
        assert ast.dump(ast.parse(changed)) != ast.dump(ast.parse(CODE))


def test_a_file_from_notepad_reads_like_a_clean_one_and_a_broken_one_is_skipped(tmp_path):
    (tmp_path / "clean.py").write_text(CODE, encoding="utf-8")
    (tmp_path / "bom.py").write_bytes(CODE.replace("\n", "\r\n").encode("utf-8-sig"))
    (tmp_path / "wide.py").write_bytes(CODE.replace("\n", "\r\n").encode("utf-16"))
    (tmp_path / "broken.py").write_text("def f(:")
    main(str(tmp_path), str(tmp_path / "out"), "clean.py", "bom.py", "wide.py", "broken.py")
    found = json.loads((tmp_path / "out").read_text())
    assert list(found) == ["clean.py", "bom.py", "wide.py"]
    assert found["clean.py"] == found["bom.py"] == found["wide.py"] != []
