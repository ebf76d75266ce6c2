"""Runs one of a week's visible tests without pytest, and prints the result as JSON.

The first argument is pytest's id of the test, and the current folder is the week's. For a program
that speaks JSON lines, that folder is the Python starter, and the program's source folder and the
command of its bridge follow.
"""

import contextlib
import importlib
import json
import os
import signal
import sys
import traceback
from pathlib import Path


def _report(outcome: str, text: str = "", file: str = "", line: int = 0) -> str:
    return json.dumps({"outcome": outcome, "text": text, "file": file, "line": line})


def _failure(error: BaseException, path: str) -> str:
    """The error, and its innermost line in the student's code, or else its line in the test."""
    frames = [
        frame
        for frame in traceback.extract_tb(error.__traceback__)
        if Path(frame.filename).is_relative_to(Path.cwd())
    ]
    text = f"{type(error).__name__}: {error}"
    if not frames:
        return _report("failed", text, path, getattr(error, "lineno", None) or 1)
    # A helper may have made the test's assertion.
    is_in_tests = Path(frames[-1].filename).parent == Path(frames[0].filename).parent
    frame = frames[0] if is_in_tests else frames[-1]
    place = (str(Path(frame.filename).relative_to(Path.cwd())), frame.lineno or 1)
    if isinstance(error, NotImplementedError):
        return _report("notImplemented", frame.name, *place)
    if isinstance(error, AssertionError):
        text = str(error) or frame.line or text
    return _report("failed", text, *place)


def _time_out(*_: object) -> None:
    # In case the student's code catches this: the signal repeats every second.
    signal.signal(signal.SIGXCPU, signal.SIG_DFL)
    raise TimeoutError("the test was still running at its time limit")


def _bridged_failure(error: BaseException, source_folder: str) -> str:
    """The student has no copy of the test, so only their own lines are named."""
    from labbuild.bridged import NoAnswerError, ProgramError

    if isinstance(error, (NoAnswerError, BrokenPipeError)):
        return _report("unfinished")
    if isinstance(error, ProgramError):
        outcome = "notImplemented" if error.is_missing else "failed"
        return _report(outcome, str(error), error.file and source_folder + error.file, error.line)
    is_assertion = isinstance(error, AssertionError) and str(error)
    return _report("failed", str(error) if is_assertion else repr(error))


def run(test_id: str, source_folder: str = "", *bridge: str) -> str:
    path, name = test_id.split("::")
    file = Path.cwd() / path
    if not file.exists():
        return _report("missing")
    sys.path[:1] = [str(file.parent), str(Path.cwd() / "src"), str(Path(__file__).parents[1])]
    if bridge:
        importlib.import_module("labbuild.bridged").install(list(bridge))
    signal.signal(signal.SIGXCPU, _time_out)
    try:
        with (
            open(os.devnull, "w") as discarded,
            contextlib.redirect_stdout(discarded),
            contextlib.redirect_stderr(discarded),
        ):
            test = getattr(importlib.import_module(file.stem), name, None)
            if test is None:
                return _report("missing")
            test()
    except (Exception, SystemExit) as error:
        return _bridged_failure(error, source_folder) if bridge else _failure(error, path)
    return _report("passed")


if __name__ == "__main__":
    print(run(*sys.argv[1:]))
