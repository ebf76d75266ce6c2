"""The tests with which `lab next` checks steps of stage 3E."""

from step_checks import require_equal

from labkit.events.accounts import (
    MAX_RECOVERY_MS,
    MAX_REPLY_MS,
    MAX_REREAD_EVENTS,
    MAX_STALENESS_MS,
    Balance,
    Deposit,
    Done,
    EventRecord,
    Execute,
    GetBalance,
    GetTotal,
    Insufficient,
    Total,
    Withdraw,
)
from labkit.events.messages import EVENT_STORE
from labkit.events.provided import AccountRead, EventWritten, Preload, StreamRead
from labkit.testing import Cluster

from events.account_service import AccountService


def start_cluster() -> Cluster[AccountService]:
    """Your service runs on n3 and n4."""
    return Cluster(AccountService, 2, program="accounts")


def change(cents: int, command_id: str) -> Execute:
    """A deposit to ana's account, or a withdrawal if the amount is negative."""
    return Execute(Withdraw(-cents) if cents < 0 else Deposit(cents), "ana", command_id)


def preload(cluster: Cluster[AccountService], account: str, dollars: list[int]) -> None:
    """Adds schema 1 events."""
    events = [(account, EventRecord("changed", amount, "", schema=1)) for amount in dollars]
    cluster.ask(Preload(events), to=EVENT_STORE)


def written(cluster: Cluster[AccountService]) -> list[EventRecord]:
    """The records that your service has appended."""
    outputs = cluster.outputs[EVENT_STORE]
    return [each.event.record for each in outputs if isinstance(each, EventWritten)]


def test_a_command_becomes_an_event() -> None:
    cluster = start_cluster()
    require_equal(cluster.ask(change(500, "c1"), to="n3"), Done(1), "the first deposit")
    require_equal(cluster.ask(change(-200, "c2"), to="n3"), Done(2), "a covered withdrawal")
    seen = [(each.schema, each.kind, each.amount, each.command) for each in written(cluster)]
    expected = [(2, "deposited", 500, "c1"), (2, "withdrawn", 200, "c2")]
    require_equal(seen, expected, "the schema, kind, amount and command of each event")


def test_a_withdrawal_needs_the_balance() -> None:
    cluster = start_cluster()
    for number in range(1, 61):
        cluster.ask(change(10, f"d{number}"), to="n3")
    reply = cluster.ask(change(-601, "c1"), to="n4")
    require_equal(reply, Insufficient(), "withdrawing 601 of 600 cents")
    for number in range(61, 121):
        cluster.ask(change(10, f"d{number}"), to="n3")
    reply = cluster.ask(change(-1200, "c2"), to="n4")
    require_equal(reply, Done(121), "withdrawing what the other node deposited in 120 events")
    reply = cluster.ask(change(-1, "c3"), to="n3")
    require_equal(reply, Insufficient(), "withdrawing what the other node has already withdrawn")


def test_concurrent_commands_are_decided_again() -> None:
    cluster = start_cluster()

    def count_events(cents: int, prefix: str) -> int:
        """Sends two commands to each node at once, and returns how many were executed."""
        before = len(written(cluster))
        for index, node in enumerate(cluster.ids * 2):
            cluster.request(change(cents, f"{prefix}-{index}"), to=node)
        cluster.advance(ms=MAX_REPLY_MS)
        return len(written(cluster)) - before

    for number in range(5):
        count = count_events(100, f"d{number}")
        require_equal(count, 4, "the number of events for 4 concurrent deposits")
        count = count_events(-400, f"w{number}")
        subject = "the number of events for 4 concurrent withdrawals of the whole balance"
        require_equal(count, 1, subject)


def test_a_retry_gets_the_original_version() -> None:
    cluster = start_cluster()
    deposit, withdrawal = change(500, "c1"), change(-500, "c2")
    for request in [deposit, withdrawal]:
        cluster.ask(request, to="n3")
    for node in cluster.ids:
        require_equal(cluster.ask(withdrawal, to=node), Done(2), "the retry of a withdrawal")
        require_equal(cluster.ask(deposit, to=node), Done(1), "the retry of a deposit")


def test_old_events_are_converted() -> None:
    cluster = start_cluster()
    preload(cluster, "ana", [12, -5])
    reply = cluster.ask(change(-701, "c1"), to="n3")
    subject = "withdrawing 701 cents after old events of 12 and -5 dollars"
    require_equal(reply, Insufficient(), subject)
    reply = cluster.ask(change(-700, "c2"), to="n3")
    require_equal(reply, Done(3), "withdrawing 700 cents after old events of 12 and -5 dollars")


def test_the_total_follows_the_store() -> None:
    cluster = start_cluster()
    preload(cluster, "ana", [1] * 300)
    cluster.advance(ms=2 * MAX_STALENESS_MS)
    preload(cluster, "ben", [5])
    cluster.ask(change(-200, "c1"), to="n3")
    cluster.advance(ms=MAX_STALENESS_MS)
    for node in cluster.ids:
        reply = cluster.ask(GetTotal(), to=node)
        require_equal(reply, Total(30_300, 302), "the total 1 s after a write")


def test_a_query_waits_for_its_version() -> None:
    cluster = start_cluster()
    reply = cluster.ask(GetBalance("ben", 0), to="n3")
    require_equal(reply, Balance(0, 0), "the balance of an account without events")
    preload(cluster, "ben", [5])
    for version in range(1, 6):
        cluster.ask(change(100, f"c{version}"), to="n3")
        reply = cluster.ask(GetBalance("ana", version), to="n4")
        expected = Balance(100 * version, version)
        require_equal(reply, expected, "the balance at the other node, right after a deposit")


def test_a_restart_continues_from_snapshots() -> None:
    cluster = start_cluster()
    cluster.ask(change(100, "c1"), to="n3")
    preload(cluster, "ana", [1] * 298)
    cluster.ask(change(100, "c2"), to="n3")
    cluster.advance(ms=2 * MAX_STALENESS_MS)
    earlier = len(cluster.outputs[EVENT_STORE])
    cluster.restart("n3")
    require_equal(cluster.ask(change(100, "c1"), to="n3"), Done(1), "a retry after a restart")
    require_equal(cluster.ask(change(-30_000, "c3"), to="n3"), Done(301), "a covered withdrawal")
    cluster.advance(ms=2 * MAX_STALENESS_MS)
    require_equal(cluster.ask(GetTotal(), to="n3"), Total(0, 301), "the total after a restart")
    for output in cluster.outputs[EVENT_STORE][earlier:]:
        if isinstance(output, AccountRead) and output.node == "n3":
            count = 300 - output.after_version
            message = f"expected at most 100 reread events of an account, got {count}"
            assert count <= MAX_REREAD_EVENTS, message
        if isinstance(output, StreamRead) and output.node == "n3":
            count = 300 - output.after_position
            message = f"expected at most 100 reread events for the projection, got {count}"
            assert count <= MAX_REREAD_EVENTS, message


def test_lost_store_requests_are_retried() -> None:
    cluster = start_cluster()
    deposit = change(500, "c1")
    cluster.crash(EVENT_STORE)
    cluster.request(deposit, to="n3")
    cluster.advance(ms=500)
    cluster.restart(EVENT_STORE)
    cluster.advance(ms=MAX_RECOVERY_MS)
    require_equal(cluster.ask(deposit, to="n3"), Done(1), "a deposit after the store was down")
    reply = cluster.ask(GetBalance("ana", 1), to="n3")
    require_equal(reply, Balance(500, 1), "the balance after the store was down")
