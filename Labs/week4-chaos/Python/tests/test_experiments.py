"""Local tests for stage 4E: `pytest -k 4e`.

Only `lab test 4E` runs your experiments on the hidden systems.
"""

from collections.abc import Sequence

import pytest

from labkit.chaos.experiments import (
    BUDGET,
    COUNTER,
    HIDDEN_SYSTEMS,
    MAX_EXPERIMENTS,
    CounterBug,
    Experiment,
    SystemSpec,
    find_problem,
    run_on_counter,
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


@pytest.mark.parametrize("bug", CounterBug)
def test_4e_a_known_bug_is_exposed(bug: CounterBug) -> None:
    exposed = {
        experiment.name: sum(run_on_counter(experiment, bug, seed).exposes for seed in range(1, 21))
        for experiment in practice()
    }
    assert max(exposed.values(), default=0) >= 16, f"runs of 20 that expose the bug: {exposed}"


def test_4e_the_correct_counter_raises_no_alarm() -> None:
    for experiment in practice():
        for seed in range(1, 21):
            report = run_on_counter(experiment, seed=seed)
            assert not report.exposes, f"{experiment.name}, seed {seed}: {report}"


def test_4e_the_experiments_on_the_hidden_systems_are_valid() -> None:
    check(experiments(), HIDDEN_SYSTEMS)
