import pytest

from labchecks import Exercise
from labchecks._program import Program
from labchecks._scenario import DeclaredProgram, Scenario


def declare(**parameters) -> tuple[Scenario, object]:
    exercise = Exercise("Toy")
    exercise.stage("TA", "Toy", minutes=1)
    declarations = exercise._declarations
    program = Program(declarations, {}, {}, False, "")
    declared: DeclaredProgram = declarations.programs[0]
    declared.roles["toy"] = None

    @program.script("A script")
    def script(run, *, laps, restarts=False):
        """It runs."""

    @program.goal("A goal")
    def goal(run, *, limit=1):
        """It holds."""

    program.scenario("TA.toy", "toy", points=1, parameters=parameters)
    return declarations.scenarios["TA.toy"], script


def test_a_function_gets_only_the_parameters_that_it_declares():
    scenario, script = declare(laps=3, limit=2)
    scenario.check_parameters()
    assert scenario.arguments_of(script) == {"laps": 3}


def test_a_misspelled_parameter_is_an_error():
    with pytest.raises(ValueError, match=r"TA\.toy takes the parameter restart$"):
        declare(laps=3, restart=True)[0].check_parameters()


def test_a_parameter_without_a_default_is_required():
    with pytest.raises(ValueError, match=r"TA\.toy must pass laps to script"):
        declare()[0].check_parameters()
