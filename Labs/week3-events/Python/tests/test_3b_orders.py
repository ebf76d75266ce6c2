"""Basic tests for stage 3B; add your own. `lab test` checks much more."""

from helpers import records

from labkit.events.messages import LOG
from labkit.events.orders import (
    MAX_PUBLISH_MS,
    MAX_RECOVERY_MS,
    ORDERS_TOPIC,
    Conflict,
    ListOrders,
    Order,
    OrderPlaced,
    Orders,
    Place,
    Placed,
    PlacedOrder,
)
from labkit.testing import Cluster

from events.order_service import OrderService

SERVICE = "n3"
BOOK = Order("book", quantity=1)
LAMPS = Order("lamp", quantity=2)


def start_cluster() -> Cluster[OrderService]:
    return Cluster(OrderService, 1, seed=1, program="orders")


def place(cluster: Cluster[OrderService], user: str, key: str, order: Order) -> Placed:
    reply = cluster.ask(Place(user, key, order), to=SERVICE)
    assert isinstance(reply, Placed), f"expected Placed for {user}'s key {key}, got {reply}"
    return reply


def orders(cluster: Cluster[OrderService]) -> list[PlacedOrder]:
    reply = cluster.ask(ListOrders(), to=SERVICE)
    assert isinstance(reply, Orders), f"expected the reply Orders, got {reply}"
    return list(reply.orders)


def published(cluster: Cluster[OrderService]) -> list[str]:
    return [record.value for record in records(cluster, ORDERS_TOPIC)]


def test_an_order_is_placed_and_answered_with_its_id() -> None:
    cluster = start_cluster()
    reply = place(cluster, "ana", "k1", LAMPS)
    seen = orders(cluster)
    expected = PlacedOrder(reply.id, "ana", "k1", LAMPS, reply.cents)
    assert seen == [expected], f"expected ana's 2 lamps as in the reply {reply}, got {seen}"
    one = place(cluster, "ana", "k2", Order("lamp", quantity=1)).cents
    assert reply.cents == 2 * one, f"expected 2 lamps to cost twice {one} cents, got {reply.cents}"


def test_a_retry_returns_the_same_order() -> None:
    cluster = start_cluster()
    first = place(cluster, "ana", "k1", BOOK)
    assert place(cluster, "ana", "k1", BOOK) == first
    assert len(orders(cluster)) == 1


def test_a_different_order_with_the_key_is_a_conflict() -> None:
    cluster = start_cluster()
    place(cluster, "ana", "k1", BOOK)
    assert cluster.ask(Place("ana", "k1", LAMPS), to=SERVICE) == Conflict()
    assert [placed.order for placed in orders(cluster)] == [BOOK]


def test_keys_are_scoped_to_a_user() -> None:
    cluster = start_cluster()
    assert place(cluster, "ana", "k1", BOOK).id != place(cluster, "ben", "k1", BOOK).id


def test_placed_orders_survive_a_crash() -> None:
    cluster = start_cluster()
    first = place(cluster, "ana", "k1", BOOK)
    cluster.restart(SERVICE)
    assert place(cluster, "ana", "k1", BOOK) == first
    assert [placed.id for placed in orders(cluster)] == [first.id]


def test_an_event_reaches_the_log() -> None:
    cluster = start_cluster()
    cluster.advance(ms=1000)
    place(cluster, "ana", "k1", BOOK)
    cluster.advance(ms=MAX_PUBLISH_MS)
    event, seen = OrderPlaced(orders(cluster)[0]).value, published(cluster)
    assert event in seen, f"expected '{event}' in the log, got {seen[:2]}"


def test_an_event_is_published_when_the_log_is_back() -> None:
    cluster = start_cluster()
    cluster.crash(LOG)
    place(cluster, "ana", "k1", BOOK)
    cluster.advance(ms=1000)
    cluster.restart(LOG)
    cluster.advance(ms=MAX_RECOVERY_MS)
    assert OrderPlaced(orders(cluster)[0]).value in published(cluster)
