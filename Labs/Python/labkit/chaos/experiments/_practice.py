"""Runs an experiment on the practice system, in a student's own tests."""

from __future__ import annotations

from dataclasses import dataclass, field
from enum import Enum
from typing import Annotated

from labkit._host import engine
from labkit._schema import FRAMED, TERMINATED, Codec
from labkit.chaos.experiments._specs import COUNTER
from labkit.chaos.experiments._types import Experiment
from labkit.chaos.experiments._validation import find_problem


class CounterBug(Enum):
    """The known bug of each buggy build of the counter."""

    COUNTS_TWICE = 0
    FORGETS = 1
    GIVES_UP = 2


@dataclass(frozen=True, slots=True)
class Report:
    """The result of one run. Print it to see the outcome and the metrics per second."""

    exposes: bool
    """Whether the hypothesis was refuted or the experiment aborted."""
    _table: str = field(repr=False)
    seconds: Annotated[list[Annotated[list[int], TERMINATED]], TERMINATED, FRAMED]
    """The values of `COUNTER.metrics` at the end of each second."""

    def __str__(self) -> str:
        return self._table


def run_on_counter(experiment: Experiment, bug: CounterBug | None = None, seed: int = 1) -> Report:
    """Runs an experiment on the correct counter, or on the build with a bug."""
    data = Codec(Experiment, "run_on_counter").write(experiment)
    if problem := find_problem(experiment, [COUNTER]):
        raise ValueError(f"{experiment.name!r} cannot be run. {problem}")
    build = -1 if bug is None else CounterBug(bug).value
    report: Report = Codec(Report, "").read(engine.run_experiment(data, build, seed))
    return report
