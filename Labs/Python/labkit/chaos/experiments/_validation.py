"""Finds out whether `lab` would reject an experiment. The sentences are the same as `lab`'s."""

from collections.abc import Iterable, Iterator, Sequence

from labkit._schema import Codec
from labkit.chaos.experiments._specs import SystemSpec
from labkit.chaos.experiments._types import (
    FIRST_FAULT_SECOND,
    LENGTH_SECONDS,
    MAX_PARTS,
    AtLeast,
    Condition,
    Experiment,
    Fault,
)


def find_problem(experiment: Experiment, systems: Sequence[SystemSpec]) -> str | None:
    """Why an experiment cannot run on any of these systems, or `None` if it is valid.

    Raises a `NodeError` if a field has the wrong type.
    """
    Codec(Experiment, "find_problem").write(experiment)
    return next(_problems(experiment, systems), None)


def _problems(experiment: Experiment, systems: Sequence[SystemSpec]) -> Iterator[str]:
    conditions = [*experiment.steady_state, *experiment.hypothesis]
    if (parts := len(conditions) + len(experiment.faults)) > MAX_PARTS:
        yield f"It has {parts} conditions and faults, but at most {MAX_PARTS} are allowed."
    specs = {spec.name: spec for spec in systems}
    if experiment.system not in specs:
        yield f'There is no system "{experiment.system}". Choose one of {_quoted(specs)}.'
        return
    if not experiment.steady_state:
        yield (
            "It has no steady state. "
            "Add one, so that you can tell whether the fault caused a change."
        )
    if not experiment.hypothesis:
        yield "It has no hypothesis. Add a condition that you expect to hold despite the fault."
    if not experiment.faults:
        yield "It has no fault. Add at least one."
    for condition in [*conditions, experiment.abort]:
        yield from _condition_problems(condition, specs[experiment.system])
    for fault in experiment.faults:
        yield from _fault_problems(fault, specs[experiment.system])
    yield from _blast_radius_problems(experiment.faults)


def _condition_problems(condition: Condition, spec: SystemSpec) -> Iterator[str]:
    metrics = [metric.name for metric in spec.metrics]
    if condition.metric not in metrics:
        yield f'"{spec.name}" has no metric "{condition.metric}"; it has {_quoted(metrics)}.'
    if condition.from_second is not None and not 0 <= condition.from_second < LENGTH_SECONDS:
        bound = "at least" if isinstance(condition, AtLeast) else "at most"
        yield (
            f'The condition "{bound} {condition.value} {condition.metric} from second '
            f'{condition.from_second} on" starts outside the experiment, which runs from second 0 '
            f"to {LENGTH_SECONDS}."
        )


def _fault_problems(fault: Fault, spec: SystemSpec) -> Iterator[str]:
    name = f'The {fault.kind.value} fault on "{fault.node}"'
    if fault.node not in spec.nodes:
        yield f'"{spec.name}" has no node "{fault.node}"; it has {_quoted(spec.nodes)}.'
    if fault.for_seconds < 0:
        yield f"{name} lasts {fault.for_seconds} s, but a duration must not be negative."
    if fault.at_second < FIRST_FAULT_SECOND:
        yield (
            f"{name} begins in second {fault.at_second}. Start it in second {FIRST_FAULT_SECOND} "
            "or later, because the steady state is measured until then."
        )
    if fault.at_second + fault.for_seconds > LENGTH_SECONDS:
        yield f"{name} outlasts the experiment, which ends in second {LENGTH_SECONDS}."


def _blast_radius_problems(faults: Sequence[Fault]) -> Iterator[str]:
    previous: list[str] = []
    for second in range(LENGTH_SECONDS):
        active = (fault for fault in faults if 0 <= second - fault.at_second < fault.for_seconds)
        nodes = sorted({fault.node for fault in active})
        if len(nodes) > 1:
            yield (
                f"In second {second}, faults hit {_quoted(nodes)} at the same time. Limit the "
                "blast radius to one node, because the systems guarantee nothing beyond that."
            )
        if nodes and previous and nodes != previous:
            yield (
                f'In second {second}, a fault hits "{nodes[0]}" just as a fault on "{previous[0]}" '
                "ends. Leave at least 1 s between faults on different nodes."
            )
        previous = nodes


def _quoted(names: Iterable[str]) -> str:
    return ", ".join(f'"{name}"' for name in names)
