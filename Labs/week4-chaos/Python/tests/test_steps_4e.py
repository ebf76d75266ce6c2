"""Checks of stage 4E's steps."""

from collections.abc import Sequence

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

SEEDS = range(1, 21)


def check_limits(plan: Sequence[Experiment], systems: Sequence[SystemSpec]) -> None:
    for experiment in plan:
        problem = find_problem(experiment, systems)
        assert problem is None, f"the experiment '{experiment.name}' is invalid. {problem}"
    count, cost = len(plan), sum(experiment.cost for experiment in plan)
    assert count <= MAX_EXPERIMENTS, f"expected at most 10 experiments, but saw {count}"
    assert cost <= BUDGET, f"expected a total cost of at most 100, but saw {cost}"


def test_4e_a_crash_exposes_two_bugs() -> None:
    plan = practice()
    check_limits(plan, [COUNTER])
    for experiment in plan:
        alarms = sum(run_on_counter(experiment, seed=seed).exposes for seed in SEEDS)
        name = experiment.name
        assert alarms == 0, f"expected no false alarm from '{name}', but saw {alarms} in 20 runs"
    for bug, build in [
        (CounterBug.FORGETS, "the counter that rarely persists"),
        (CounterBug.GIVES_UP, "the front that stops forwarding"),
    ]:
        counts = [sum(run_on_counter(each, bug, seed).exposes for seed in SEEDS) for each in plan]
        best = max(counts, default=0)
        assert best >= 12, f"expected at least 12 of 20 runs to expose {build}, but saw {best}"


def test_4e_every_system_has_an_experiment() -> None:
    plan = experiments()
    check_limits(plan, HIDDEN_SYSTEMS)
    tested = {experiment.system for experiment in plan}
    for system in HIDDEN_SYSTEMS:
        assert system.name in tested, f"expected an experiment on '{system.name}', but saw none"
