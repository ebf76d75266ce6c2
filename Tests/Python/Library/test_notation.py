"""How the checks write a contract's values for each language."""

from dataclasses import dataclass

from labchecks._notation import Notation


@dataclass(frozen=True)
class Ballot:
    round: int

    def __str__(self):
        return f"{self.round}.n1"


@dataclass(frozen=True)
class Proposal:
    ballot: Ballot
    value: str


@dataclass(frozen=True)
class Promise:
    last_accepted: list[Proposal | None]
    is_new: bool


@dataclass(frozen=True)
class Done:
    pass


PROMISE = Promise([Proposal(Ballot(2), "red"), None], True)


def test_swift_has_case_names_and_labels():
    notation = Notation("swift", [Promise, Done])
    expected = "promise(lastAccepted [(ballot 2.n1, value red), none], isNew true)"
    assert notation.text(PROMISE) == expected
    assert notation.text(Done()) == notation.name(Done) == "done"


def test_python_has_its_own_notation():
    notation = Notation("python", [Promise, Done])
    assert notation.text(PROMISE) == repr(PROMISE)
    assert notation.name(Done) == "Done"
