"""What a project declares."""

from collections.abc import Callable, Iterable
from typing import Any, Generic, Literal, NamedTuple, TypeAlias, TypeVar, get_args

from labkit import _errors, _wire
from labkit._values import NodeId
from labkit.project._views import Client, N, node_number
from labkit.project.history import Entry

Fault: TypeAlias = Literal[
    "crash", "partition", "loss", "duplication", "delay", "pause", "clock_skew", "permanent_crash"
]
Isolation: TypeAlias = Literal[
    "read_uncommitted",
    "read_committed",
    "read_atomic",
    "causal",
    "snapshot_isolation",
    "serializable",
    "strong_session_serializable",
    "strict_serializable",
]

_Check = TypeVar("_Check", bound=Callable[..., bool])
_Workload = TypeVar("_Workload", bound=Callable[[Client], object])
_Translation = TypeVar("_Translation", bound=Callable[[Any, Any], Entry | None])


class Check(NamedTuple):
    """An invariant or a goal."""

    name: str
    is_goal: bool
    holds: Callable[..., bool]
    memory: object


def _choice(function: str, name: str, choices: object) -> str:
    """The engine's spelling of a name that must be one of a `Literal`'s."""
    if name not in get_args(choices):
        raise _errors.wrong_argument(function, " | ".join(map(repr, get_args(choices))), name)
    first, *rest = name.split("_")
    return first + "".join(map(str.title, rest))


def _listed(values: Any) -> list[Any]:
    return [values] if isinstance(values, (int, str)) else list(values)


class Project(Generic[N]):
    """Says how `lab test` tests a system of your own.

    `make_node` is the nodes' class, or a function that creates a node from its id and the members.
    """

    def __init__(self, make_node: Callable[[NodeId, list[NodeId]], N]) -> None:
        self._make_node = make_node
        self._make_request: Callable[[Client], object] = lambda _: None
        self._make_entry: Callable[[Any, Any], Entry | None] = lambda *_: None
        self._checks: list[Check] = []
        self._scenarios: list[tuple[object, ...]] = []
        self._history_models: list[str] = []

    def workload(self, function: _Workload) -> _Workload:
        """Decorates the function that chooses a client's next request, or None to send none."""
        self._make_request = function
        return function

    def invariant(self, name: str, *, memory: object = None) -> Callable[[_Check], _Check]:
        """Decorates a function of the cluster that must return True after every handler.

        With `memory`, such as an empty dict, the function gets a copy of it as a second argument.
        That copy lasts for one run, and survives crashes.
        """
        if isinstance(memory, (int, float, str, tuple, frozenset)):
            raise _errors.wrong_argument("invariant(memory=)", "dict | list | set", memory)
        return self._declare("invariant", name, memory)

    def goal(self, name: str) -> Callable[[_Check], _Check]:
        """Decorates a function of the cluster that must return True after the recovery."""
        return self._declare("goal", name, None)

    def check_linearizability(self, function: _Translation) -> _Translation:
        """Checks that the clients see a linearizable key-value store.

        The decorated function translates a request and its reply, or None, into a history entry.
        """
        return self._check_history("linearizable", function)

    def check_transactions(self, level: Isolation) -> Callable[[_Translation], _Translation]:
        """Like `check_linearizability`, for transactions. Written integers must be unique."""
        model = _choice("check_transactions", level, Isolation)
        return lambda function: self._check_history(model, function)

    def scenario(
        self,
        name: str,
        *,
        nodes: int | Iterable[int] = 3,
        clients: int = 3,
        faults: Iterable[Fault] = (),
        victims: Iterable[NodeId] | None = None,
        rounds: int = 10,
        interval_ms: int = 400,
        recovery_ms: int = 5000,
        seeds: int = 100,
    ) -> None:
        """Adds a scenario: rounds of faults and requests, a recovery, and then the goals."""
        sizes, numbers = _listed(nodes), [rounds, interval_ms, recovery_ms, seeds]
        for number in [*sizes, clients, *numbers]:
            if type(number) is not int or abs(number) >= 1 << 63:
                raise _errors.wrong_argument("scenario", "int", number)
        kinds = [_choice("scenario(faults=)", fault, Fault) for fault in _listed(faults)]
        chosen = None
        if victims is not None:
            chosen = [node_number("scenario(victims=)", node) for node in _listed(victims)]
        self._scenarios.append((str(name), sizes, clients, kinds, _wire.Maybe(chosen), *numbers))

    def _declare(self, kind: str, name: str, memory: object) -> Callable[[_Check], _Check]:
        # A decorator without its name would otherwise declare nothing.
        if not isinstance(name, str):
            raise _errors.unnamed_check(kind)

        def decorate(function: _Check) -> _Check:
            self._checks.append(Check(name, kind == "goal", function, memory))
            return function

        return decorate

    def _check_history(self, model: str, function: _Translation) -> _Translation:
        self._history_models.append(model)
        self._make_entry = function
        return function
