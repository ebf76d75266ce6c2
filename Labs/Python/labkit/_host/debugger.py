"""Repeats a recorded run under pdb, for `lab replay --debug`."""

import bdb
import os
import pdb
import sys
import traceback
from types import FrameType
from typing import Any

from labkit import _sources
from labkit._host.nodes import is_event
from labkit._host.program import Manifest, ProgramHost

_HANDLERS = {"start", "receive", "timer_fired", "handle", "propose", "administer"}


class DebuggedHost(ProgramHost):
    """Stops in the student's code at one handler call, and at an exception."""

    def __init__(self, manifest: Manifest, handler: int) -> None:
        super().__init__(manifest)
        self._remaining = handler
        self._debugger = pdb.Pdb(skip=["labkit", "labkit.*"])

    def answer(self, operation: int, number: int, first: int, second: int, body: bytes) -> bool:
        if is_event(operation):
            self._remaining -= 1
            if self._remaining == 0:
                sys.settrace(self._await_handler)
        has_succeeded = super().answer(operation, number, first, second, body)
        # The engine ends the process without flushing Python's buffers.
        sys.stdout.flush()
        return has_succeeded

    def _await_handler(self, frame: FrameType, event: str, _: object) -> Any:
        if not _sources.path_of(frame.f_code) or frame.f_code.co_name not in _HANDLERS:
            return None
        self._debugger.set_trace(frame)
        return frame.f_trace

    def fail(self, error: BaseException) -> None:
        sys.settrace(None)
        has_quit = isinstance(error, (bdb.BdbQuit, SystemExit))
        try:
            if not has_quit:
                traceback.print_exception(error)
                pdb.post_mortem(error.__traceback__)
        finally:
            sys.stdout.flush()
            os._exit(0 if has_quit else 1)
