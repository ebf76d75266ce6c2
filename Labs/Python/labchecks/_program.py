"""The nodes that run together, with their workload, checks and scenarios."""

from collections.abc import Callable, Iterable, Mapping
from typing import Any, TypeVar, get_args

from labchecks import _arguments
from labchecks._events import AnyEvent, Operation, Output, Received, Sent
from labchecks._scenario import Check, Declarations, DeclaredProgram, Scenario, Workload
from labkit._schema import formats
from labkit._values import MAX_NODES, NODE_NAMES
from labkit.exercise import ExerciseNode
from labkit.exercise._node import Codecs
from labkit.project import Fault, Isolation
from labkit.project._project import _choice, _listed
from labkit.project._views import node_number
from labkit.project.history import Entry

_Workload = TypeVar("_Workload", bound=Workload)
_Check = TypeVar("_Check", bound=Callable[..., bool])
_Translation = TypeVar("_Translation", bound=Callable[[Any, Any], Entry | None])


def _codecs(kind: Any) -> Codecs:
    if not (isinstance(kind, type) and issubclass(kind, ExerciseNode)):
        raise TypeError(f"{kind!r} must be a subclass of ExerciseNode")
    return Codecs(kind._declaration, formats.BYTES)


class Program:
    """What `Exercise.program` and `Exercise.roles` return.

    A check's docstring is the requirement that students read. With `only`, it applies to just
    these stages or scenarios. With `sees_messages`, it can read `run.messages` and steer links.
    """

    def __init__(
        self,
        declarations: Declarations,
        roles: Mapping[str, Any],
        provided: Mapping[str, Any],
        retries: bool,
        location: str,
    ) -> None:
        codecs = {_arguments.name(name): _codecs(kind) for name, kind in roles.items()}
        self._declarations = declarations
        self._declared = DeclaredProgram(
            location,
            roles=codecs,
            provided={_arguments.name(label): kind for label, kind in provided.items()},
            codecs=[*map(_codecs, provided.values()), *codecs.values()],
            merges_retries=bool(retries),
            is_private=declarations.is_private,
        )
        for kind in provided.values():
            if missing := sorted(kind.__abstractmethods__):
                raise TypeError(f"the provided node {kind.__name__} needs the handlers {missing}")
        declarations.programs.append(self._declared)

    def workload(self, function: _Workload) -> _Workload:
        """Decorates the function that chooses a client's next request, or None to send none."""
        self._require_unset("workload", self._declared.workload)
        self._declared.workload = function
        return function

    def script(
        self, title: str, *, only: str | Iterable[str] = (), sees_messages: bool = False
    ) -> Callable[[_Check], _Check]:
        """Decorates a function of the run that acts before the random rounds."""
        return self._declare("script", title, only, sees_messages)

    def invariant(
        self,
        title: str,
        *,
        only: str | Iterable[str] = (),
        on: type | Iterable[type] = (Operation, Output),
        sees_messages: bool = False,
    ) -> Callable[[_Check], _Check]:
        """Decorates a function of the run and an event, which is called `on` these kinds."""
        events = (on,) if isinstance(on, type) else tuple(on)
        kinds = get_args(AnyEvent)
        if not events or not all(kind in kinds for kind in events):
            names = ", ".join(kind.__name__ for kind in kinds)
            raise ValueError(f"on must be some of {names}, not {on!r}")
        sees_messages = sees_messages or Sent in events or Received in events
        return self._declare("invariant", title, only, sees_messages, events)

    def goal(
        self, title: str, *, only: str | Iterable[str] = (), sees_messages: bool = False
    ) -> Callable[[_Check], _Check]:
        """Decorates a function of the run that acts after the recovery."""
        return self._declare("goal", title, only, sees_messages)

    def budget(
        self, title: str, *, only: str | Iterable[str] = (), sees_messages: bool = False
    ) -> Callable[[_Check], _Check]:
        """Like `goal`, for a bound on messages or storage."""
        return self._declare("budget", title, only, sees_messages)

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
        nodes: int | Iterable[int] | Mapping[str, int | Iterable[int]] = 3,
        clients: int = 3,
        faults: Iterable[Fault] = (),
        victims: Iterable[str] | None = None,
        rounds: int = 10,
        interval_ms: int = 400,
        recovery_ms: int = 5000,
        seeds: int = 100,
        workload: Workload | None = None,
        outage_ms: int | None = None,
        fifo: bool = False,
        loss_percent: int = 0,
        latency_ms: tuple[int, int] = _arguments.ORDINARY_LATENCY_MS,
        parameters: Mapping[str, object] | None = None,
    ) -> None:
        """Adds a scenario to the stage that its id begins with.

        With `rounds=0`, it has rounds only after a script has handed over. With `outage_ms`, one
        crash or partition and each `wait_varied()` last so long in one seed of 16.
        `fifo`, `loss_percent` and `latency_ms` describe every link for the whole run.
        Each of its checks, and its workload, gets the `parameters` that it declares after `*`.
        """
        declarations, provided = self._declarations, len(self._declared.provided)
        stage, _, name = str(id).partition(".")
        if stage not in declarations.stages or not name:
            raise ValueError(f"{id!r} must be STAGE.NAME, with one of {list(declarations.stages)}")
        if id.lower() in map(str.lower, declarations.scenarios):
            raise ValueError(f"there is already a scenario {id}")
        counts, sizes = self._counts(nodes)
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
            plan["victims"] = [n for each in _listed(victims) for n in self._victims(each, counts)]
        points = _arguments.whole("points", points, 1, 1000)
        outage = _arguments.outage(outage_ms)
        if outage is None and rounds and {"crash", "partition"} & set(plan["faults"]):
            outage = declarations.outage_seconds
        title, is_private = _arguments.title(title), declarations.is_private
        declarations.scenarios[id] = Scenario(
            declarations,
            self._declared,
            id,
            title,
            points,
            is_private,
            workload,
            plan,
            outage,
            skips_rounds=not rounds,
            counts=counts,
            network=_arguments.network(fifo, loss_percent, latency_ms),
            parameters=dict(parameters or {}),
        )

    def _counts(self, nodes: Any) -> tuple[dict[str, int], list[int]]:
        """The largest count of each role that runs, and the possible numbers of all their nodes."""
        roles = list(self._declared.roles)
        if len(roles) == 1 and not isinstance(nodes, Mapping):
            nodes = {roles[0]: nodes}
        if not isinstance(nodes, Mapping) or not nodes or not set(nodes) <= set(roles):
            example = dict.fromkeys(roles, 1)
            raise ValueError(f"nodes must give a count per role, such as {example}, not {nodes!r}")
        *fixed, last = (role for role in roles if role in nodes)
        if any(isinstance(nodes[role], Iterable) for role in fixed):
            raise ValueError(f"only the last role, {last}, can have several counts")
        room = MAX_NODES - len(self._declared.provided)
        counts = {role: _arguments.whole("nodes", nodes[role], 1, room) for role in fixed}
        taken = sum(counts.values())
        choices = [_arguments.whole("nodes", n, 1, room - taken) for n in _listed(nodes[last])]
        return {**counts, last: max(choices, default=1)}, [taken + count for count in choices]

    def _victims(self, name: str, counts: dict[str, int]) -> Iterable[int]:
        first = len(self._declared.provided) + 1
        for role, count in counts.items():
            if role == name:
                return range(first, first + count)
            first += count
        if len(self._declared.roles) > 1 and name not in NODE_NAMES:
            raise ValueError(f"a victim must be a node or one of {list(counts)}, not {name!r}")
        return [node_number("scenario(victims=)", name)]

    def _require_unset(self, name: str, value: object) -> None:
        if value is not None:
            raise ValueError(f"a program can have only one {name}")
        if self._declarations.is_private and not self._declared.is_private:
            raise ValueError(f"this {name} would change public scenarios, so it must be public")

    def _declare(
        self, kind: str, title: str, only: Any, sees_messages: bool, events: tuple[type, ...] = ()
    ) -> Callable[[_Check], _Check]:
        _arguments.title(title)

        def decorate(function: _Check) -> _Check:
            if not (function.__doc__ or "").strip():
                raise ValueError(f"{function.__name__} needs a docstring that states the rule")
            declarations = self._declarations
            others = [check.holds for check in declarations.checks if check.holds is not function]
            if function.__name__ in [other.__name__ for other in others]:
                raise ValueError(f"there is already a check {function.__name__}")
            is_private = declarations.is_private
            declarations.checks.append(
                Check(
                    self._declared,
                    kind,
                    title,
                    function,
                    _listed(only),
                    is_private,
                    events,
                    sees_messages,
                )
            )
            return function

        return decorate

    def _check_history(self, model: str, function: _Translation) -> _Translation:
        self._require_unset("check of the history", self._declared.history_model)
        self._declared.history_model = model
        self._declared.make_entry = function
        return function
