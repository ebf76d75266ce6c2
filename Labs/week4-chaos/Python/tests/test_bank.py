"""Local tests for stage 4D: `pytest -k 4d`. Add your own; `lab test` checks much more."""

from typing import Any

import pytest

from labkit import NodeId
from labkit.chaos.bank import (
    MAX_RECOVERY_MS,
    MAX_REPLY_MS,
    NODE_COUNT,
    AppendNote,
    Balances,
    BankOperation,
    BankRequest,
    Done,
    Notes,
    NoteStep,
    NoteTransaction,
    ReadAll,
    ReadNotes,
    Refused,
    Transfer,
    WithdrawLinked,
)
from labkit.testing import Cluster

from chaos.bank import Bank


class BankCluster(Cluster[Bank]):
    """Runs your bank on five nodes. The seed determines the run."""

    def __init__(self, seed: int = 1) -> None:
        super().__init__(Bank, NODE_COUNT, seed=seed)
        self.last_number = 0

    def execute(self, operation: BankOperation, node: NodeId = "n1") -> Any:
        """Sends client 1's next request, and returns the reply, or `None` if it is late."""
        self.last_number += 1
        return self.ask(BankRequest(1, self.last_number, operation), node, MAX_REPLY_MS)

    def balances(self) -> list[int]:
        """The balance of each account, starting with a1."""
        reply = self.execute(ReadAll(), "n5")
        assert isinstance(reply, Balances)
        return list(reply.cents)

    def notes(self, steps: list[NoteStep], node: NodeId = "n1") -> list[list[int]]:
        """Executes a transaction, and returns what its reads found."""
        reply = self.execute(NoteTransaction(steps), node)
        assert isinstance(reply, Notes)
        return [list(notes) for notes in reply.reads]


def test_4d_a_transfer_moves_money() -> None:
    bank = BankCluster()
    assert bank.execute(Transfer(30, "a1", "a2")) == Done()
    assert bank.balances()[:3] == [70, 130, 100]
    assert bank.execute(Transfer(71, "a1", "a2"), "n3") == Refused()
    assert sum(bank.balances()) == 1000


def test_4d_a_transfer_to_the_same_account_changes_nothing() -> None:
    bank = BankCluster()
    assert bank.execute(Transfer(30, "a1", "a1")) == Done()
    assert bank.balances() == [100] * 10


def test_4d_linked_accounts_cover_a_withdrawal() -> None:
    bank = BankCluster()
    assert bank.execute(WithdrawLinked(150, "a1", linked="a2")) == Done()
    assert bank.execute(WithdrawLinked(51, "a2", linked="a1")) == Refused()
    assert bank.balances()[:2] == [-50, 100]


def test_4d_a_transaction_reads_its_own_appends() -> None:
    bank = BankCluster()
    assert bank.notes([AppendNote(1, "a3"), ReadNotes("a3"), AppendNote(2, "a3")]) == [[1]]
    assert bank.notes([ReadNotes("a3"), ReadNotes("a1")], "n4") == [[1, 2], []]


def test_4d_a_retried_request_is_executed_once() -> None:
    bank = BankCluster()
    request = BankRequest(client=7, number=1, operation=Transfer(10, "a1", "a2"))
    for _ in range(3):
        token = bank.request(request, to="n2")
        bank.advance(MAX_REPLY_MS)
        assert bank.replies.get(token) == Done()
    assert bank.balances()[:2] == [90, 110]


@pytest.mark.parametrize("seed", range(1, 6))
def test_4d_a_crash_neither_creates_nor_loses_money(seed: int) -> None:
    bank = BankCluster(seed)
    request = BankRequest(client=7, number=1, operation=Transfer(10, "a2", "a3"))
    bank.request(request, to="n1")
    bank.advance(ms=10 * seed)
    bank.restart("n1")
    bank.restart("n2")
    token = bank.request(request, to="n1")
    bank.advance(MAX_RECOVERY_MS)
    assert bank.replies.get(token) == Done()
    assert bank.balances()[:3] == [100, 90, 110]
