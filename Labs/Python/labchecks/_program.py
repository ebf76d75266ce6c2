"""One kind of node that students write, with its workload, checks and scenarios."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, TypeAlias, TypeVar

from labchecks import _arguments
from labchecks._events import Client
from labkit import NodeId
from labkit._schema import formats
from labkit._values import MAX_NODES
from labkit.exercise import ExerciseNode
from labkit.exercise._node import Codecs
from labkit.project import Fault, Isolation
from labkit.project._project import _choice, _listed
from labkit.project._views import node_number
from labkit.project.history import Entry

if TYPE_CHECKING:
    from labchecks._exercise import Exercise
    from labchecks._run import Run

Workload: TypeAlias = Callable[["Run", Client], object]
_Workload = TypeVar("_Workload", bound=Workload)
_Check = TypeVar("_Check", bound=Callable[..., bool])
_Translation = TypeVar("_Translation", bound=Callable[[Any, Any], Entry | None])


@dataclass
class Scenario:
    program: "Program"
    id: str
    title: str
    points: int
    is_private: bool
    workload: Workload | None
    # As `ProjectManifest.Scenario` has it.
    plan: dict[str, Any]
    outage_seconds: int | None
    skips_rounds: bool

    @property
    def stage(self) -> str:
        return self.id.split(".")[0]


@dataclass
class Check:
    program: "Program"
    kind: str
    title: str
    holds: Callable[..., bool]
    only: list[str]
    is_private: bool

    def applies_to(self, scenario: Scenario) -> bool:
        is_named = not self.only or scenario.id in self.only or scenario.stage in self.only
        # A public scenario must give a student the same verdict as the grader.
        is_visible = scenario.is_private or not self.is_private
        return scenario.program is self.program and is_named and is_visible


def _codecs(kind: Any) -> Codecs:
    if not (isinstance(kind, type) and issubclass(kind, ExerciseNode)):
        raise TypeError(f"{kind!r} must be a subclass of ExerciseNode")
    return Codecs(kind._declaration, formats.BYTES)


class Program:
    """What `Exercise.program` returns.

    A check's docstring is the requirement that students read. With `only`, it applies to just
    these stages or scenarios.
    """

    def __init__(
        self,
        exercise: "Exercise",
        name: str,
        node: Any,
        provided: Mapping[str, Any],
        retries: bool,
        location: str,
    ) -> None:
        self._exercise = exercise
        self._location = location
        self._name = _arguments.name(name)
        self._provided = {_arguments.name(label): kind for label, kind in provided.items()}
        # The provided nodes', and then the student's.
        self._codecs = [_codecs(kind) for kind in [*provided.values(), node]]
        for kind in provided.values():
            if missing := sorted(kind.__abstractmethods__):
                raise TypeError(f"the provided node {kind.__name__} needs the handlers {missing}")
        self._merges_retries = bool(retries)
        self._is_private = exercise._is_private
        self._workload: Workload | None = None
        self._history_model: str | None = None
        self._make_entry: Callable[[Any, Any], Entry | None] = lambda *_: None

    def workload(self, function: _Workload) -> _Workload:
        """Decorates the function that chooses a client's next request, or None to send none."""
        self._require_unset("workload", self._workload)
        self._workload = function
        return function

    def script(self, title: str, *, only: str | Iterable[str] = ()) -> Callable[[_Check], _Check]:
        """Decorates a function of the run that acts before the random rounds."""
        return self._declare("script", title, only)

    def invariant(
        self, title: str, *, only: str | Iterable[str] = ()
    ) -> Callable[[_Check], _Check]:
        """Decorates a function of the run and an event, which sees each reply and output."""
        return self._declare("invariant", title, only)

    def goal(self, title: str, *, only: str | Iterable[str] = ()) -> Callable[[_Check], _Check]:
        """Decorates a function of the run that acts after the recovery."""
        return self._declare("goal", title, only)

    def budget(self, title: str, *, only: str | Iterable[str] = ()) -> Callable[[_Check], _Check]:
        """Like `goal`, for a bound on messages or storage."""
        return self._declare("budget", title, only)

    def check_linearizability(self, function: _Translation) -> _Translation:
        """Decorates a function that turns a request and its reply, or None, into an entry."""
        return self._check_history("linearizable", function)

    def check_transactions(self, level: Isolation) -> Callable[[_Translation], _Translation]:
        """Like `check_linearizability`, for transactions. Written integers must be unique."""
        model = _choice("check_transactions", level, Isolation)
        return lambda function: self._check_history(model, function)

    def scenario(
        self,
        id: str,
        title: str,
        *,
        points: int,
        nodes: int | Iterable[int] = 3,
        clients: int = 3,
        faults: Iterable[Fault] = (),
        victims: Iterable[NodeId] | None = None,
        rounds: int = 10,
        interval_ms: int = 400,
        recovery_ms: int = 5000,
        seeds: int = 100,
        workload: Workload | None = None,
        outage_ms: int | None = None,
    ) -> None:
        """Adds a scenario to the stage that its id begins with.

        With `rounds=0`, it has rounds only after a script has handed over. With `outage_ms`, it
        has additional seeds, in which one crash or partition and each `wait_varied()` last so long.
        """
        exercise, provided = self._exercise, len(self._provided)
        stage, _, name = str(id).partition(".")
        if stage not in exercise._stages or not name:
            raise ValueError(f"{id!r} must be STAGE.NAME, with one of {list(exercise._stages)}")
        if id.lower() in map(str.lower, exercise._scenarios):
            raise ValueError(f"there is already a scenario {id}")
        sizes = [_arguments.whole("nodes", n, 1, MAX_NODES - provided) for n in _listed(nodes)]
        plan: dict[str, Any] = {
            "name": _arguments.name(name),
            "nodes": [provided + size for size in sizes],
            "clients": _arguments.whole("clients", clients, 0, 64),
            "faults": [_choice("scenario(faults=)", fault, Fault) for fault in _listed(faults)],
            "rounds": max(1, _arguments.whole("rounds", rounds, 0, 1000)),
            "intervalMilliseconds": _arguments.whole("interval_ms", interval_ms, 1, 600_000),
            "recoveryMilliseconds": _arguments.whole("recovery_ms", recovery_ms, 1, 600_000),
            "seeds": _arguments.whole("seeds", seeds, 1, 10_000),
        }
        if victims is not None:
            plan["victims"] = [node_number("scenario(victims=)", n) for n in _listed(victims)]
        points = _arguments.whole("points", points, 1, 1000)
        outage = _arguments.outage(outage_ms)
        if outage is None and rounds and {"crash", "partition"} & set(plan["faults"]):
            outage = exercise._outage_seconds
        title, is_private = _arguments.title(title), exercise._is_private
        exercise._scenarios[id] = Scenario(
            self, id, title, points, is_private, workload, plan, outage, skips_rounds=not rounds
        )

    def _codecs_of(self, number: int) -> Codecs:
        return self._codecs[min(number, len(self._codecs)) - 1]

    def _require_unset(self, name: str, value: object) -> None:
        if value is not None:
            raise ValueError(f"a program can have only one {name}")
        if self._exercise._is_private and not self._is_private:
            raise ValueError(f"this {name} would change public scenarios, so it must be public")

    def _declare(self, kind: str, title: str, only: Any) -> Callable[[_Check], _Check]:
        _arguments.title(title)

        def decorate(function: _Check) -> _Check:
            if not (function.__doc__ or "").strip():
                raise ValueError(f"{function.__name__} needs a docstring that states the rule")
            exercise = self._exercise
            others = [check.holds for check in exercise._checks if check.holds is not function]
            if function.__name__ in [other.__name__ for other in others]:
                raise ValueError(f"there is already a check {function.__name__}")
            check = Check(self, kind, title, function, _listed(only), exercise._is_private)
            exercise._checks.append(check)
            return function

        return decorate

    def _check_history(self, model: str, function: _Translation) -> _Translation:
        self._require_unset("check of the history", self._history_model)
        self._history_model = model
        self._make_entry = function
        return function
