"""Tells a student's code from labkit's and the standard library's."""

import traceback
from collections.abc import Iterable
from types import CodeType, FrameType
from typing import NamedTuple

# The week's `src` folder, with a trailing slash. None unless `lab` built this program.
root: str | None = None
# The student's method whose result a probe is reporting. It has returned, so no stack shows it.
probed: object = None


class Line(NamedTuple):
    """A line of the student's code, with a path such as "raft/node.py"."""

    function: str
    path: str
    number: int


def path_of(code: CodeType) -> str | None:
    """The code's file, if it is in one of the student's packages."""
    file = code.co_filename
    if root is None or not file.startswith(root):
        return None
    path = file[len(root) :]
    return path if "/" in path else None


def _own(frames: Iterable[tuple[FrameType, int]]) -> list[Line]:
    return [Line(f.f_code.co_name, path, n or 0) for f, n in frames if (path := path_of(f.f_code))]


def callers(frame: FrameType) -> list[Line]:
    """The student's lines on the stack, innermost first, or else the probed method's."""
    lines, method = _own(traceback.walk_stack(frame)), getattr(probed, "__code__", None)
    if not lines and method and (path := path_of(method)):
        return [Line(method.co_name, path, method.co_firstlineno)]
    return lines


def origin(error: BaseException) -> list[Line]:
    """The student's lines in a traceback, innermost first."""
    return _own(traceback.walk_tb(error.__traceback__))[::-1]


def code(line: Line) -> str:
    """The text of a line. The build packs the sources, because the sandbox has no other copy."""
    lines: list[str] = __import__("__sources__").LINES.get(line.path, [])
    return lines[line.number - 1].strip() if 0 < line.number <= len(lines) else ""
