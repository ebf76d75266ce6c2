"""Programs, scenarios and checks, as the author has declared them."""

import inspect
from collections.abc import Callable
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any, TypeAlias

from labkit.exercise._node import Codecs
from labkit.project.history import Entry

# A function of the run, a client and the parameters that it names.
Workload: TypeAlias = Callable[..., object]


def keyword_parameters(function: Callable[..., object]) -> list[inspect.Parameter]:
    """The parameters after `*`, which a scenario can pass."""
    declared = inspect.signature(function).parameters.values()
    return [each for each in declared if each.kind is each.KEYWORD_ONLY]


@dataclass(eq=False)
class DeclaredProgram:
    # The file and line that declare it.
    location: str
    roles: dict[str, Codecs]
    provided: dict[str, Any]
    # The provided nodes', and then the student's.
    codecs: list[Codecs]
    merges_retries: bool
    is_private: bool
    workload: Workload | None = None
    history_model: str | None = None
    make_entry: Callable[[Any, Any], Entry | None] = lambda *_: None


@dataclass
class Declarations:
    outage_seconds: int | None
    stages: dict[str, dict[str, Any]] = field(default_factory=dict)
    programs: list[DeclaredProgram] = field(default_factory=list)
    scenarios: dict[str, "Scenario"] = field(default_factory=dict)
    checks: list["Check"] = field(default_factory=list)
    # Whether new ones come from `private_checks.py`.
    is_private: bool = False


@dataclass
class Scenario:
    declarations: Declarations
    program: DeclaredProgram
    id: str
    title: str
    points: int
    is_private: bool
    workload: Workload | None
    # As `ProjectManifest.Scenario` has it.
    plan: dict[str, Any]
    outage_seconds: int | None
    skips_rounds: bool
    # The number of nodes by role, in the order of the nodes. The last role's is its largest.
    counts: dict[str, int]
    # As LabKit's `NetworkSettings` has it, or None for the ordinary network.
    network: dict[str, Any] | None
    parameters: dict[str, object]

    @property
    def stage(self) -> str:
        return self.id.split(".")[0]

    @property
    def is_fifo(self) -> bool:
        return bool(self.network and self.network["isFIFO"])

    @property
    def checks(self) -> list["Check"]:
        return [check for check in self.declarations.checks if check.applies_to(self)]

    @cached_property
    def sees_messages(self) -> bool:
        """Only runs ask for it, and by then all checks are declared."""
        return any(check.sees_messages for check in self.checks)

    def arguments_of(self, function: Callable[..., object]) -> dict[str, object]:
        """The scenario's parameters that a check or a workload takes."""
        if not self.parameters:
            return {}
        if function not in self._arguments:
            names = [each.name for each in keyword_parameters(function)]
            taken = {name: self.parameters[name] for name in names if name in self.parameters}
            self._arguments[function] = taken
        return self._arguments[function]

    def check_parameters(self) -> None:
        """Raises unless each parameter is used, and each one without a default has a value."""
        workload = self.workload or self.program.workload
        functions = [check.holds for check in self.checks] + ([workload] if workload else [])
        unused = set(self.parameters)
        for function in functions:
            for each in keyword_parameters(function):
                unused.discard(each.name)
                if each.default is each.empty and each.name not in self.parameters:
                    raise ValueError(f"{self.id} must pass {each.name} to {function.__name__}")
        if unused:
            raise ValueError(f"no check or workload of {self.id} takes the parameter {min(unused)}")

    def role_of(self, number: int) -> str:
        return self._layout[number - 1][0]

    def codecs_of(self, number: int) -> Codecs:
        return self._layout[number - 1][1]

    @cached_property
    def _arguments(self) -> dict[object, dict[str, object]]:
        return {}

    @cached_property
    def _layout(self) -> list[tuple[str, Codecs]]:
        program = self.program
        roles = [role for role, count in self.counts.items() for _ in range(count)]
        provided = zip(program.provided, program.codecs, strict=False)
        return [*provided, *((role, program.roles[role]) for role in roles)]


@dataclass
class Check:
    program: DeclaredProgram
    kind: str
    title: str
    holds: Callable[..., bool]
    only: list[str]
    is_private: bool
    # The kinds of event for which an invariant is called.
    events: tuple[type, ...]
    sees_messages: bool

    def applies_to(self, scenario: Scenario) -> bool:
        is_named = not self.only or scenario.id in self.only or scenario.stage in self.only
        # A public scenario must give a student the same verdict as the grader.
        is_visible = scenario.is_private or not self.is_private
        return scenario.program is self.program and is_named and is_visible
