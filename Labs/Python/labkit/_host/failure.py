"""Tells `lab` about an exception in a node."""

import io
import os
import sys
import traceback
from contextlib import redirect_stderr
from typing import NoReturn

from labkit import _errors, _sources, _wire

_TO_LAB = 4
_REASON, _EXCEPTION, _NOT_IMPLEMENTED = b"\x1f", b"\x22", b"\xfa"
_MAX_LINES = 24
_MAX_TEXT = 1000
_MAX_CODE = 160


def send(frame: bytes) -> None:
    """Sends `lab` a frame at once."""
    data = len(frame).to_bytes(4, "little") + frame
    while data:
        data = data[os.write(_TO_LAB, data) :]


def _line(line: _sources.Line) -> bytes:
    return _wire.text(line.function) + _wire.text(line.path) + _wire.integer(line.number)


def _summary(error: BaseException) -> str:
    """The last line of Python's own traceback, which may end with "Did you mean"."""
    # Before Python 3.12, only the interpreter's hook makes suggestions, and not `traceback`.
    if isinstance(error, (AttributeError, NameError)):
        with redirect_stderr(io.StringIO()) as text:
            sys.__excepthook__(type(error), error, error.__traceback__)
        if lines := text.getvalue().splitlines():
            return lines[-1]
    return "".join(traceback.format_exception_only(error)).strip()


def report(error: BaseException) -> NoReturn:
    """Sends the exception with the student's part of its traceback, and ends the process."""
    try:
        lines = _sources.origin(error)[:_MAX_LINES]
        if isinstance(error, _errors.MissingHandlerError):
            lines = [_sources.Line(str(error), error.path, 1)]
        if isinstance(error, NotImplementedError) and lines:
            task = str(error)[:_MAX_TEXT] or lines[0].function
            send(_NOT_IMPLEMENTED + _line(lines[0]._replace(function=task)))
        else:
            _send_exception(error, lines)
    finally:
        os._exit(1)


def _send_exception(error: BaseException, lines: list[_sources.Line]) -> None:
    if isinstance(error, _errors.NodeError):
        arguments = [_wire.text(argument) for argument in error.arguments]
        send(
            _REASON
            + _wire.text(error.template)
            + _wire.unsigned(len(arguments))
            + b"".join(arguments)
        )
    summary = _summary(error)[:_MAX_TEXT]
    calls = [*map(_line, lines), *(_wire.text(_sources.code(line)[:_MAX_CODE]) for line in lines)]
    send(_EXCEPTION + _wire.text(summary) + _wire.unsigned(len(lines)) + b"".join(calls))
