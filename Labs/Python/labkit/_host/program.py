"""Makes the nodes of a program that `lab` has built."""

import sys
from contextlib import suppress
from functools import cached_property
from types import ModuleType
from typing import TYPE_CHECKING, NamedTuple

from labkit._host import failure, preloading
from labkit._host.nodes import Host
from labkit._host.shared_state import SharedState
from labkit._values import NodeId

if TYPE_CHECKING:
    from labkit.project._run import ProjectRun

PROJECT = "project"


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
        if program == PROJECT:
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

        project = __import__("programs").PROGRAMS[PROJECT]()
        return ProjectRun(project, self.nodes, self._manifest.modules)

    def fail(self, error: BaseException) -> None:
        failure.report(error)
