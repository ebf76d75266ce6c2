"""The main function of a program that `lab` has built."""

import faulthandler
import gc
import io
import os
import signal
import stat
import sys
from contextlib import suppress
from functools import cached_property
from types import ModuleType
from typing import TYPE_CHECKING, NamedTuple

from labkit import _class_names, _sources
from labkit._host import engine, failure, preloading
from labkit._host.nodes import Host
from labkit._host.shared_state import SharedState
from labkit._values import NodeId

if TYPE_CHECKING:
    from labkit.project._run import ProjectRun

_PROJECT = "project"


class Manifest(NamedTuple):
    """What the build found out without running the student's code."""

    root: str
    # The module that has each program.
    programs: dict[str, str]
    modules: list[str]
    libraries: list[str]
    dataclasses: list[preloading.Outline]
    # By attribute, the lines that may assign it on a class or a module.
    shared_stores: dict[str, list[str]]


class ProgramHost(Host):
    """Imports the student's code at the first start, so none of it runs before a fork."""

    def __init__(self, manifest: Manifest) -> None:
        super().__init__()
        self._manifest = manifest
        self._imported: list[str] = []

    def make_node(self, program: str, node_id: NodeId, members: list[NodeId]) -> object:
        make = self._import(program).PROGRAMS[program]
        # A function may import a further module later.
        names = [name for name in self._manifest.modules if name in sys.modules]
        if names != self._imported:
            self._imported = names
            modules = [sys.modules[name] for name in names]
            self.shared = SharedState(modules, self._manifest.shared_stores)
        if program == _PROJECT:
            return self._project.make_node(node_id, members)
        return make(node_id, members)

    def _import(self, program: str) -> ModuleType:
        with suppress(ImportError, AttributeError):
            return __import__(self._manifest.programs[program])
        # Modules that import each other may work only in the order of the whole entry point.
        return __import__("programs")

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


def _prepare(manifest: Manifest, host: Host) -> None:
    """Does all that the forked processes can share."""
    _sources.root = manifest.root
    _class_names.requires_importable = _PROJECT not in manifest.programs
    preloading.cache_dataclass_methods()
    for name in manifest.libraries:
        # The student's own import reports a missing module, with its line.
        with suppress(ImportError):
            __import__(name)
    if "LAB_FORKS" in os.environ or "LAB_ZYGOTE" in os.environ:
        preloading.load_bytecode(sys.argv[0], [*manifest.modules, *manifest.programs.values()])
        preloading.compile_dataclass_methods(manifest.dataclasses)
    engine.connect(host.answer)
    # Otherwise the collector would touch, and so copy, every page in each forked process.
    gc.freeze()
    gc.set_threshold(20_000)


def _serve(manifest: Manifest) -> None:
    """Hands the process over to the engine, which never returns."""
    engine.library().lab_serve(" ".join(manifest.programs).encode())


def main(manifest: Manifest) -> None:
    """Serves `lab`, or repeats the recorded run that LAB_REPLAY names."""
    if "LAB_REPLAY" in os.environ:
        from labkit._host.debugger import DebuggedHost

        _prepare(manifest, DebuggedHost(manifest, int(sys.argv[1]) if sys.argv[1:] else 0))
        return _serve(manifest)
    # On Ctrl-C, `lab` ends the program. Ending first would look like a crash.
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    # `lab` sends SIGABRT to see where a slow handler is.
    signal.pthread_sigmask(signal.SIG_UNBLOCK, [signal.SIGABRT])
    faulthandler.enable(2, all_threads=False)
    _prepare(manifest, ProgramHost(manifest))
    if "LAB_ZYGOTE" in os.environ:
        from labkit._host import zygote

        zygote.serve()
    if "LAB_LINES" in os.environ:
        from labkit._host.lines.host import RecordingHost

        engine.connect(RecordingHost(manifest, *map(int, os.environ["LAB_LINES"].split())).answer)
    # A live cluster reads prints from a pipe, where the engine's buffer would hold them back.
    if stat.S_ISFIFO(os.fstat(1).st_mode):
        sys.stdout = sys.stderr
    else:
        sys.stdout = sys.stderr = _Prints()
    sys.breakpointhook = lambda *_, **__: None
    return _serve(manifest)
