"""An exercise's stages, and the manifest that `lab` gets."""

import sys
from collections.abc import Iterable, Mapping
from typing import Any

from labchecks import _arguments
from labchecks._events import Received, Restart
from labchecks._program import Program
from labchecks._scenario import Check, Declarations, Scenario
from labkit.exercise._formats import tag_of
from labkit.project._project import _listed


class Exercise:
    """`checks.py` assigns one to the variable `exercise`.

    `library` names the starter's files that stay the course's, by their paths from the contract.
    `outage_ms` is the default of the scenarios whose rounds have crashes or partitions. If there
    are any, `lab verify` and `lab package` require it. With 0, they last only a few seconds.
    """

    def __init__(
        self, title: str, *, library: str | Iterable[str] = (), outage_ms: int | None = None
    ) -> None:
        self._declarations = Declarations(_arguments.outage(outage_ms))
        self._library = [
            _arguments.matching("a library's file", name, r"[\w+./-]+", "a file's name")
            for name in _listed(library)
        ]
        self._title = _arguments.title(title)

    def stage(
        self,
        id: str,
        title: str,
        *,
        minutes: int,
        needs: str | Iterable[str] = (),
        is_bonus: bool = False,
    ) -> None:
        """Adds a stage. `minutes` is its working time, and `needs` are the stages it builds on."""
        _arguments.matching(
            "a stage's id", id, "(?=.*[A-Z])[A-Z0-9]{2,8}", "2 to 8 capitals or digits"
        )
        if id in self._declarations.stages:
            raise ValueError(f"there is already a stage {id}")
        if not set(_listed(needs)) <= set(self._declarations.stages):
            raise ValueError(
                f"{id} can need only earlier stages: {list(self._declarations.stages)}"
            )
        self._declarations.stages[id] = {
            "id": id,
            "title": _arguments.title(title),
            "minutes": _arguments.whole("minutes", minutes, 1, 6000),
            "needs": _listed(needs),
            "isBonus": bool(is_bonus),
        }

    def program(
        self,
        name: str,
        node: type,
        *,
        provided: Mapping[str, type] | None = None,
        retries: bool = False,
    ) -> Program:
        """Adds the starter's program of this name. `node` is its base class in the contract.

        With `retries`, one client's equal requests count as one operation in the history.
        """
        return self._add({name: node}, provided, retries)

    def roles(
        self,
        programs: Mapping[str, type],
        *,
        provided: Mapping[str, type] | None = None,
        retries: bool = False,
    ) -> Program:
        """Like `program`, for several that run together. Their nodes are numbered in this order."""
        if not isinstance(programs, Mapping) or not programs:
            raise ValueError('roles needs a dict such as {"worker": WorkerNode, ...}')
        return self._add(programs, provided, retries)

    def _add(
        self, roles: Mapping[str, type], provided: Mapping[str, type] | None, retries: bool
    ) -> Program:
        caller = sys._getframe(2)
        location = f"{caller.f_code.co_filename}:{caller.f_lineno}"
        return Program(self._declarations, roles, provided or {}, retries, location)

    def _manifest(self) -> dict[str, Any]:
        scenarios = self._declarations.scenarios.values()
        if not 1 <= len(scenarios) <= 100:
            raise ValueError(f"an exercise needs 1 to 100 scenarios, not {len(scenarios)}")
        for stage in self._declarations.stages:
            if not any(each.stage == stage and not each.is_private for each in scenarios):
                raise ValueError(f"the stage {stage} needs a public scenario")
        return {
            "title": self._title,
            "library": self._library or None,
            "stages": list(self._declarations.stages.values()),
            "checks": [self._listed_check(check) for check in self._declarations.checks],
            "scenarios": [self._listed_scenario(scenario) for scenario in scenarios],
        }

    def _listed_check(self, check: Check) -> dict[str, Any]:
        name = check.holds.__name__
        applied = [each for each in self._declarations.scenarios.values() if check.applies_to(each)]
        unknown = set(check.only) - {word for each in applied for word in (each.id, each.stage)}
        if unknown or not applied:
            kind = "private scenario" if check.is_private else "scenario"
            raise ValueError(" ".join([f"{name}: its program has no {kind}", *sorted(unknown)]))
        return {
            "id": name.replace("_", "-"),
            "kind": check.kind,
            "title": check.title,
            "sentence": " ".join(str(check.holds.__doc__).split()),
        }

    def _listed_scenario(self, scenario: Scenario) -> dict[str, Any]:
        program = scenario.program
        checks = [
            index
            for index, check in enumerate(self._declarations.checks)
            if check.applies_to(scenario)
        ]
        if not any(self._declarations.checks[index].kind != "invariant" for index in checks):
            raise ValueError(f"{scenario.id} needs a goal or a script, or idle nodes would pass")
        if scenario.plan["clients"] and not (scenario.workload or program.workload):
            raise ValueError(f"{scenario.id} needs a workload, or clients=0")
        scenario.check_parameters()
        *fixed, last = scenario.counts
        roles = [{"name": role, "count": scenario.counts[role]} for role in fixed]
        has_roles = len(program.roles) > 1
        takes_requests = any(program.roles[role].declared.replies for role in scenario.counts)
        if has_roles and scenario.plan["clients"] and not takes_requests:
            raise ValueError(f"{scenario.id} needs a role that takes requests, or clients=0")
        return {
            "stage": scenario.stage,
            "title": scenario.title,
            "points": scenario.points,
            "isPrivate": scenario.is_private,
            "program": next(iter(scenario.counts)),
            "roles": [*roles, {"name": last}] if has_roles else None,
            "provided": list(program.provided),
            "plan": scenario.plan,
            "checks": checks,
            "historyModel": program.history_model,
            "mergesRetries": program.merges_retries,
            "outageSeconds": scenario.outage_seconds,
            "skipsRounds": scenario.skips_rounds or None,
            "network": scenario.network,
            "observed": _observed(scenario),
        }


def _observed(scenario: Scenario) -> dict[str, Any] | None:
    """As `ExerciseManifest.Observed` has it."""
    events = {kind for check in scenario.checks for kind in check.events}
    sees_messages = any(check.sees_messages for check in scenario.checks)
    if not sees_messages and Restart not in events:
        return None
    tags = {tag_of(kind) for each in scenario.program.codecs for kind in each.declared.messages}
    return {
        "messageTags": sorted(tags) if sees_messages else None,
        "seesReceipts": Received in events,
        "seesRestarts": Restart in events,
    }
