"""The tests with which `lab next` checks steps of stage 3B."""

from test_3b_orders import BOOK, LAMPS, SERVICE, orders, place, start_cluster

from labkit.events.orders import Cancel, Cancelled, Conflict, NoSuchOrder, Place


def test_orders_survive_a_restart() -> None:
    cluster = start_cluster()
    first = place(cluster, "ana", "k1", BOOK).id
    cluster.restart(SERVICE)
    ids = [placed.id for placed in orders(cluster)]
    assert ids == [first], f"expected order {first} after a restart, got {ids}"
    second = place(cluster, "ana", "k2", BOOK).id
    assert second != first, f"expected a new order id after a restart, got {second} again"


def test_an_order_is_cancelled() -> None:
    cluster = start_cluster()
    order_id = place(cluster, "ana", "k1", BOOK).id
    for attempt in (1, 2):
        reply = cluster.ask(Cancel(order_id), to=SERVICE)
        assert reply == Cancelled(), f"expected Cancelled() for attempt {attempt}, got {reply}"
    reply = cluster.ask(Cancel("nothing"), to=SERVICE)
    assert reply == NoSuchOrder(), f"expected NoSuchOrder() for an unknown id, got {reply}"
    cluster.restart(SERVICE)
    count = sum(placed.is_cancelled for placed in orders(cluster))
    assert count == 1, f"expected 1 cancelled order after a restart, got {count}"


def test_a_key_identifies_one_order() -> None:
    cluster = start_cluster()
    first = place(cluster, "ana", "k1", BOOK).id
    cluster.restart(SERVICE)
    retry = place(cluster, "ana", "k1", BOOK).id
    assert retry == first, f"expected order {first} for a retry, got {retry}"
    reply = cluster.ask(Place("ana", "k1", LAMPS), to=SERVICE)
    assert reply == Conflict(), f"expected Conflict() for another order with the key, got {reply}"
    other = place(cluster, "ben", "k1", BOOK).id
    assert other != first, f"expected a new order for ben's key, got ana's {first}"


def test_a_key_applies_before_the_price_arrives() -> None:
    cluster = start_cluster()
    # A price takes at least 2 ms.
    cluster.request(Place("ana", "k1", BOOK), to=SERVICE)
    cluster.advance(ms=1)
    place(cluster, "ana", "k1", BOOK)
    cluster.advance(ms=100)
    count = len(orders(cluster))
    assert count == 1, f"expected 1 order for a request and its early retry, got {count}"
    cluster.request(Place("ana", "k2", LAMPS), to=SERVICE)
    cluster.advance(ms=1)
    reply = cluster.ask(Place("ana", "k2", BOOK), to=SERVICE)
    assert reply == Conflict(), f"expected Conflict() for another order with the key, got {reply}"
