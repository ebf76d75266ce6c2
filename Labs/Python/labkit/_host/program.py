"""The main function of a program that `lab` has built."""

import faulthandler
import gc
import io
import os
import signal
import stat
import sys
from collections.abc import Callable
from contextlib import suppress
from functools import cached_property
from typing import TYPE_CHECKING, NamedTuple

from labkit import _sources
from labkit._host import engine, failure
from labkit._host.nodes import Host
from labkit._host.shared_state import SharedState
from labkit._values import NodeId

if TYPE_CHECKING:
    from labkit.project._run import ProjectRun

_PROJECT = "project"


class Manifest(NamedTuple):
    """What the build found out without running the student's code."""

    root: str
    programs: list[str]
    modules: list[str]
    libraries: list[str]


class ProgramHost(Host):
    """Imports the student's code at the first start, so none of it runs before a fork."""

    def __init__(self, manifest: Manifest) -> None:
        super().__init__()
        self._manifest = manifest
        self._imported: list[str] = []
        self._programs: dict[str, Callable[[NodeId, list[NodeId]], object]] = {}

    def make_node(self, program: str, node_id: NodeId, members: list[NodeId]) -> object:
        if not self._programs:
            self._programs = __import__("programs").PROGRAMS
        # A function may import a further module later.
        names = [name for name in self._manifest.modules if name in sys.modules]
        if names != self._imported:
            self._imported = names
            self.shared = SharedState(sys.modules[name] for name in names)
        if program == _PROJECT:
            return self._project.make_node(node_id, members)
        return self._programs[program](node_id, members)

    def ask_project(
        self, operation: int, number: int, first: int, second: int, body: bytes
    ) -> bytes:
        return self._project.answer(operation, number, first, second, body)

    @cached_property
    def _project(self) -> "ProjectRun":
        from labkit.project._run import ProjectRun

        project = __import__("programs").PROGRAMS[_PROJECT]()
        return ProjectRun(project, self.nodes, self._manifest.modules)

    def fail(self, error: BaseException) -> None:
        failure.report(error)


class _Prints(io.TextIOBase):
    def write(self, text: str) -> int:
        data = text.encode(errors="replace")
        engine.library().lab_print(data, len(data))
        return len(text)


def serve(manifest: Manifest, host: Host) -> None:
    """Hands the process over to the engine, which never returns."""
    _sources.root = manifest.root
    for name in manifest.libraries:
        # The student's own import reports a missing module, with its line.
        with suppress(ImportError):
            __import__(name)
    # Otherwise the collector would touch, and so copy, every page in each forked process.
    gc.freeze()
    gc.set_threshold(20_000)
    engine.connect(host.answer)
    engine.library().lab_serve(" ".join(manifest.programs).encode())


def main(manifest: Manifest) -> None:
    """Serves `lab`, or repeats the recorded run that LAB_REPLAY names."""
    if "LAB_REPLAY" in os.environ:
        from labkit._host.debugger import DebuggedHost

        return serve(manifest, DebuggedHost(manifest, int(sys.argv[1]) if sys.argv[1:] else 0))
    # On Ctrl-C, `lab` ends the program. Ending first would look like a crash.
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    # `lab` sends SIGABRT to see where a slow handler is.
    signal.pthread_sigmask(signal.SIG_UNBLOCK, [signal.SIGABRT])
    faulthandler.enable(2, all_threads=False)
    # A live cluster reads prints from a pipe, where the engine's buffer would hold them back.
    if stat.S_ISFIFO(os.fstat(1).st_mode):
        sys.stdout = sys.stderr
    else:
        sys.stdout = sys.stderr = _Prints()
    sys.breakpointhook = lambda *_, **__: None
    return serve(manifest, ProgramHost(manifest))
