"""Local tests for stage 4E: `pytest -k 4e`.

They check that your experiments are valid. Only `lab test 4E` runs them on the systems.
"""

from collections.abc import Sequence

from labkit.chaos.experiments import (
    BUDGET,
    COUNTER,
    HIDDEN_SYSTEMS,
    MAX_EXPERIMENTS,
    Experiment,
    SystemSpec,
    find_problem,
)

from chaos.experiments import experiments, practice


def check(plan: Sequence[Experiment], systems: Sequence[SystemSpec]) -> None:
    for experiment in plan:
        problem = find_problem(experiment, systems)
        assert problem is None, f"{experiment.name}: {problem}"
    assert 1 <= len(plan) <= MAX_EXPERIMENTS
    assert sum(experiment.cost for experiment in plan) <= BUDGET


def test_4e_the_practice_experiments_are_valid() -> None:
    check(practice(), [COUNTER])


def test_4e_the_experiments_on_the_hidden_systems_are_valid() -> None:
    check(experiments(), HIDDEN_SYSTEMS)
