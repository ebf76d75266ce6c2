"""Checks of stage 4D's steps. Node n1 stores a1 and a6, n2 stores a2 and a7, and so on."""

from typing import Any

from expectations import expect

from labkit import NodeId, Token
from labkit.chaos.bank import (
    ACCOUNTS,
    INITIAL_CENTS,
    MAX_RECOVERY_MS,
    MAX_REPLY_MS,
    NODE_COUNT,
    Aborted,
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

# Every message takes this long, so that a test can cause a fault between two messages.
DELAY_MS = 50
PAYMENT = Transfer(30, "a2", "a3")


def after(transfer: Transfer, balances: list[int]) -> list[int]:
    result = list(balances)
    result[ACCOUNTS.index(transfer.source)] -= transfer.cents
    result[ACCOUNTS.index(transfer.target)] += transfer.cents
    return result


class BankRun(Cluster[Bank]):
    """Sends each request from a new client, and remembers the transfers."""

    def __init__(self, seed: int = 1) -> None:
        super().__init__(Bank, NODE_COUNT, seed=seed)
        self.set_network(delay_ms=(DELAY_MS, DELAY_MS))
        self.clients = 0
        self.transfers: dict[Token, Transfer] = {}

    def begin(self, operation: BankOperation, node: NodeId = "n1") -> Token:
        self.clients += 1
        token = self.request(BankRequest(self.clients, 1, operation), to=node)
        if isinstance(operation, Transfer):
            self.transfers[token] = operation
        return token

    def wait_for(self, token: Token, what: str) -> Any:
        """Lets time pass until the instant of the reply."""
        end_ms = self.now_ms + MAX_REPLY_MS
        while token not in self.replies and self.now_ms < end_ms:
            self.advance(1)
        assert token in self.replies, f"{what}: expected a reply within 5 s, but saw none"
        return self.replies[token]

    def execute(self, operation: BankOperation, what: str, node: NodeId = "n1") -> Any:
        """Returns the reply, after the participants have had time to finish."""
        reply = self.wait_for(self.begin(operation, node), what)
        self.advance(1000)
        return reply

    def expect_balances(self, what: str, *allowed: list[int]) -> None:
        reply = self.execute(ReadAll(), f"reading the {what}", "n5")
        seen = list(reply.cents) if isinstance(reply, Balances) else reply
        if seen not in allowed:
            expect(seen, allowed[0], what)

    def commit_payment(self) -> None:
        expect(self.wait_for(self.begin(PAYMENT), "a transfer"), Done(), "a transfer")

    def end_faults(self) -> None:
        self.heal()
        self.set_network()
        self.advance(MAX_RECOVERY_MS)

    def expect_atomic_transfers(self, what: str) -> None:
        """The balances must match the replies. A transfer without one may have committed."""
        allowed = [[INITIAL_CENTS] * len(ACCOUNTS)]
        for token, transfer in self.transfers.items():
            committed = [after(transfer, balances) for balances in allowed]
            if token not in self.replies:
                allowed += committed
            elif self.replies[token] == Done():
                allowed = committed
        self.expect_balances(what, *allowed)

    def expect_replies(self, what: str) -> None:
        for token in self.transfers:
            assert token in self.replies, f"{what}: expected a reply within 15 s, but saw none"
            if self.replies[token] != Aborted():
                expect(self.replies[token], Done(), what)


def test_4d_a_participant_responds() -> None:
    run = BankRun()
    run.begin(Transfer(30, "a2", "a7"))
    while not any(sent.sender == "n2" for sent in run.sent):
        assert run.now_ms < MAX_REPLY_MS, "expected n2, the home of a2, to respond, but it did not"
        run.advance(1)


def test_4d_all_balances_are_read() -> None:
    BankRun().expect_balances("initial balances", [INITIAL_CENTS] * len(ACCOUNTS))


def test_4d_a_transfer_moves_money() -> None:
    run = BankRun()
    for transfer, node, expected, what in [
        (PAYMENT, "n1", Done(), "a transfer"),
        (Transfer(71, "a2", "a3"), "n2", Refused(), "a transfer of more than the balance"),
        (Transfer(70, "a2", "a7"), "n3", Done(), "a transfer of the whole balance"),
        (Transfer(10, "a4", "a4"), "n4", Done(), "a transfer to the same account"),
    ]:
        expect(run.execute(transfer, what, node), expected, what)
        run.expect_atomic_transfers(f"balances after {what}")


def test_4d_withdrawals_and_notes_work() -> None:
    run = BankRun()
    what = "withdrawing 150 of 200 cents"
    expect(run.execute(WithdrawLinked(150, "a1", "a2"), what), Done(), what)
    what = "withdrawing 51 of 50 cents"
    expect(run.execute(WithdrawLinked(51, "a2", "a1"), what), Refused(), what)
    run.expect_balances("balances after a withdrawal", [-50] + [INITIAL_CENTS] * 9)

    def expect_notes(steps: list[NoteStep], expected: list[list[int]], what: str) -> None:
        reply = run.execute(NoteTransaction(steps), what)
        seen = [list(notes) for notes in reply.reads] if isinstance(reply, Notes) else reply
        expect(seen, expected, what)

    steps: list[NoteStep] = [AppendNote(1, "a3"), ReadNotes("a3"), AppendNote(2, "a3")]
    expect_notes(steps, [[1]], "notes read between two appends")
    expect_notes([ReadNotes("a3"), ReadNotes("a1")], [[1, 2], []], "notes read afterward")


def test_4d_accounts_survive_a_restart() -> None:
    run = BankRun()
    for transfer in [PAYMENT, Transfer(5, "a7", "a8")]:
        expect(run.execute(transfer, "a transfer"), Done(), "a transfer")
    for node in run.ids:
        run.restart(node)
    run.end_faults()
    run.expect_atomic_transfers("balances after all nodes restarted")


def test_4d_a_decision_is_resent() -> None:
    run = BankRun()
    run.commit_payment()
    run.partition("n3")
    run.advance(1000)
    run.end_faults()
    run.expect_atomic_transfers("balances after a lost decision")

    # The decision arrives, but its acknowledgments are lost. Another transfer then changes a3.
    run = BankRun()
    run.commit_payment()
    run.advance(DELAY_MS * 1.5)
    run.partition("n1")
    run.begin(Transfer(5, "a3", "a4"), "n4")
    run.advance(1000)
    run.end_faults()
    run.expect_atomic_transfers("balances after a duplicate decision")


def test_4d_a_decision_survives_a_restart() -> None:
    run = BankRun()
    run.commit_payment()
    run.partition("n3")
    run.restart("n1")
    run.advance(1000)
    run.end_faults()
    run.expect_atomic_transfers("balances after the coordinator restarted")

    # The restarted coordinator begins a new transaction while n3 still waits for the old one.
    run = BankRun()
    run.commit_payment()
    run.partition("n3")
    run.restart("n1")
    run.begin(Transfer(5, "a4", "a5"))
    run.advance(1000)
    run.end_faults()
    run.expect_atomic_transfers("balances after transfers before and after a restart")


def test_4d_a_participant_asks_for_the_decision() -> None:
    for messages in range(1, 5):
        run = BankRun()
        run.begin(PAYMENT)
        run.advance(DELAY_MS * (messages - 0.5))
        run.crash("n1")
        run.advance(1000)
        run.restart("n1")
        run.end_faults()
        run.expect_atomic_transfers("balances after a crash before the decision")

    # n2 holds its lock while the transaction waits for n3.
    run = BankRun()
    run.pause("n3")
    run.begin(PAYMENT)
    run.begin(Transfer(5, "a2", "a4"), "n4")
    run.advance(MAX_REPLY_MS)
    run.resume("n3")
    run.end_faults()
    run.expect_atomic_transfers("balances after a slow transaction")

    # n3 misses the decision, and must keep a3 locked until the coordinator is back.
    run = BankRun()
    run.commit_payment()
    run.partition("n3")
    run.crash("n1")
    run.advance(DELAY_MS * 2)
    run.heal()
    run.advance(60_000)
    run.begin(Transfer(5, "a3", "a4"), "n4")
    run.advance(1000)
    run.restart("n1")
    run.end_faults()
    run.expect_atomic_transfers("balances after the coordinator was down for a minute")


def test_4d_a_prepare_is_resent() -> None:
    for messages, what in [(1, "a lost prepare message"), (2, "a lost prepared message")]:
        run = BankRun()
        run.begin(PAYMENT)
        run.advance(DELAY_MS * (messages - 0.5))
        run.partition("n2")
        run.advance(1000)
        run.end_faults()
        run.expect_replies(f"a transfer after {what}")
        run.expect_atomic_transfers(f"balances after {what}")

    what = "duplicated and reordered messages"
    for seed in range(1, 6):
        run = BankRun(seed)
        run.set_network(delay_ms=(1, 100), duplication=1)
        for cents, node in enumerate(["n1", "n2", "n4"], start=1):
            run.begin(Transfer(cents, "a2", "a3"), node)
        run.advance(2000)
        run.end_faults()
        run.expect_replies(f"a transfer after {what}")
        run.expect_atomic_transfers(f"balances after {what}")


def test_4d_a_retry_is_executed_once() -> None:
    request = BankRequest(client=99, number=1, operation=PAYMENT)
    once = after(PAYMENT, [INITIAL_CENTS] * len(ACCOUNTS))
    for wait_ms, restarts, what in [
        (MAX_REPLY_MS, False, "a retry of a finished request"),
        (DELAY_MS, False, "a retry of a request in progress"),
        (MAX_REPLY_MS, True, "a retry after a restart"),
    ]:
        run = BankRun()
        first = run.request(request, to="n1")
        run.advance(wait_ms)
        is_pending = first not in run.replies
        if restarts:
            run.restart("n1")
        retry = run.request(request, to="n1")
        run.end_faults()
        token = first if is_pending and retry not in run.replies else retry
        expect(run.replies.get(token), Done(), what)
        run.expect_balances(f"balances after {what}", once)

    what = "the next request of the same client"
    expect(run.ask(BankRequest(99, 2, PAYMENT), "n1", MAX_REPLY_MS), Done(), what)
    run.advance(1000)
    run.expect_balances(f"balances after {what}", after(PAYMENT, once))
