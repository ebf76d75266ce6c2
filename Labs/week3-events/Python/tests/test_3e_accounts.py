"""Basic tests for stage 3E; add your own. `lab test` checks much more."""

from labkit import NodeId
from labkit.events.accounts import (
    MAX_LETTER_MS,
    MAX_REBUILD_MS,
    MAX_REREAD_EVENTS,
    MAX_STALENESS_MS,
    MIN_LETTER_CENTS,
    AccountCommand,
    Balance,
    Deposit,
    Done,
    EventRecord,
    Execute,
    GetBalance,
    Insufficient,
    Rebuild,
    Rebuilding,
    Withdraw,
)
from labkit.events.messages import EVENT_STORE, POST_OFFICE
from labkit.events.provided import AccountRead, Preload, StreamRead
from labkit.testing import Cluster

from events.account_service import AccountService


def start_cluster() -> Cluster[AccountService]:
    """Your service runs on n3 and n4."""
    return Cluster(AccountService, 2, seed=1, program="accounts")


def execute(
    cluster: Cluster[AccountService], command: AccountCommand, command_id: str, at: NodeId = "n3"
) -> object:
    """Sends a command for ana's account, and returns the reply."""
    return cluster.ask(Execute(command, "ana", command_id), to=at)


def balance(cluster: Cluster[AccountService], min_version: int, at: NodeId = "n3") -> int:
    reply = cluster.ask(GetBalance("ana", min_version), to=at)
    assert isinstance(reply, Balance)
    return reply.cents


def preload(cluster: Cluster[AccountService], *dollars: int) -> None:
    """Adds schema 1 events to ana's account."""
    events = [("ana", EventRecord("changed", amount, command="", schema=1)) for amount in dollars]
    cluster.ask(Preload(events), to=EVENT_STORE)


def letters(cluster: Cluster[AccountService]) -> list[str]:
    """The letters that were mailed, as account/version, in order."""
    mailed = [output.letter for output in cluster.outputs[POST_OFFICE] if output.is_new]
    return [f"{letter.account}/{letter.version}" for letter in mailed]


def test_a_balance_is_the_sum_of_its_events() -> None:
    cluster = start_cluster()
    assert execute(cluster, Deposit(500), "c1") == Done(version=1)
    assert execute(cluster, Withdraw(200), "c2") == Done(version=2)
    assert balance(cluster, min_version=2) == 300
    assert cluster.ask(GetBalance("ben", min_version=0), to="n3") == Balance(cents=0, version=0)


def test_a_balance_is_never_negative() -> None:
    cluster = start_cluster()
    assert execute(cluster, Deposit(500), "c1") == Done(version=1)
    assert execute(cluster, Withdraw(501), "c2") == Insufficient()
    assert execute(cluster, Withdraw(500), "c3") == Done(version=2)


def test_each_node_sees_what_the_other_wrote() -> None:
    cluster = start_cluster()
    assert execute(cluster, Deposit(500), "c1", at="n3") == Done(version=1)
    assert balance(cluster, min_version=1, at="n4") == 500
    assert execute(cluster, Withdraw(500), "c2", at="n4") == Done(version=2)
    assert execute(cluster, Withdraw(1), "c3", at="n3") == Insufficient()


def test_a_retried_command_is_executed_once() -> None:
    cluster = start_cluster()
    for node in cluster.ids * 2:
        assert execute(cluster, Deposit(500), "c1", at=node) == Done(version=1)
    assert balance(cluster, min_version=1) == 500


def test_events_of_the_old_schema_count() -> None:
    cluster = start_cluster()
    preload(cluster, 12, -5)
    assert balance(cluster, min_version=2) == 700
    assert execute(cluster, Withdraw(650), "c1") == Done(version=3)
    assert balance(cluster, min_version=3) == 50


def test_a_large_withdrawal_gets_one_letter() -> None:
    cluster = start_cluster()
    preload(cluster, 900, -300)
    assert execute(cluster, Withdraw(MIN_LETTER_CENTS - 1), "c1") == Done(version=3)
    assert execute(cluster, Withdraw(MIN_LETTER_CENTS), "c2") == Done(version=4)
    cluster.advance(ms=MAX_LETTER_MS)
    assert letters(cluster) == ["ana/4"]
    for node in cluster.ids:
        cluster.restart(node)
    cluster.advance(ms=MAX_LETTER_MS)
    assert letters(cluster) == ["ana/4"]


def test_a_rebuild_rereads_all_events() -> None:
    cluster = start_cluster()
    assert execute(cluster, Deposit(20_000), "c1") == Done(version=1)
    assert execute(cluster, Withdraw(15_000), "c2") == Done(version=2)
    cluster.advance(ms=MAX_STALENESS_MS)
    earlier = len(cluster.outputs[EVENT_STORE])
    assert cluster.ask(Rebuild(), to="n3") == Rebuilding()
    cluster.advance(ms=MAX_REBUILD_MS)
    assert (
        StreamRead(after_position=0, count=2, node="n3") in cluster.outputs[EVENT_STORE][earlier:]
    )
    assert balance(cluster, min_version=2) == 5000
    assert letters(cluster) == ["ana/2"]


def test_a_restart_rereads_few_events() -> None:
    cluster = start_cluster()
    for number in range(1, 201):
        assert execute(cluster, Deposit(1), f"c{number}") == Done(version=number)
    cluster.advance(ms=MAX_STALENESS_MS)
    cluster.restart("n3")
    earlier = len(cluster.outputs[EVENT_STORE])
    assert execute(cluster, Deposit(1), "c201") == Done(version=201)
    assert balance(cluster, min_version=201) == 201
    for output in cluster.outputs[EVENT_STORE][earlier:]:
        match output:
            case AccountRead(after_version=after, node="n3") | StreamRead(after, node="n3"):
                assert after >= 200 - MAX_REREAD_EVENTS, output
