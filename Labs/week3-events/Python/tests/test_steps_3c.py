"""The tests with which `lab next` checks steps of stage 3C."""

from helpers import append
from test_3c_consumers import (
    CANCELLED,
    PLACED,
    RETURNED,
    publish,
    start_inventory,
    start_payments,
    totals,
    transferred,
)

from labkit.events.consumers import INVENTORY_GROUPS, MAX_PROCESSING_MS, MAX_RECOVERY_MS
from labkit.events.log import GetOffsets, Join
from labkit.events.messages import LOG
from labkit.events.orders import ORDERS_TOPIC, Order, OrderPlaced, OrderReturned, PlacedOrder
from labkit.events.provided import PartitionPolled
from labkit.testing import Cluster

from events.inventory_service import InventoryService


def book(order_id: str, cents: int) -> OrderPlaced:
    return OrderPlaced(PlacedOrder(order_id, "ben", "", Order("book", quantity=1), cents))


def run_until_polled() -> Cluster[InventoryService]:
    """Appends one record, and stops as soon as the log has sent it to your service."""
    # This program's log reports the polls that it answers.
    cluster = Cluster(InventoryService, 1, seed=1, program="dispatch")
    cluster.advance(ms=1000)
    append(cluster, ORDERS_TOPIC, PLACED.key, PLACED.value)
    for _ in range(MAX_PROCESSING_MS):
        if any(isinstance(output, PartitionPolled) for output in cluster.outputs[LOG]):
            return cluster
        cluster.advance(ms=1)
    raise AssertionError("expected a poll that returns the new record within 2 s, got none")


def test_the_service_stays_in_its_groups() -> None:
    cluster = start_inventory()
    cluster.advance(ms=3000)
    for group in INVENTORY_GROUPS:
        # A second member gets all partitions only if your service is not in the group.
        count = len(cluster.ask(Join(group, "other"), to=LOG).partitions)
        assert count < 4, f"expected a member in the group for {group.topic} after 3 s, got none"


def test_a_new_record_is_polled() -> None:
    run_until_polled()


def test_closed_orders_reserve_nothing() -> None:
    cluster = start_inventory()
    publish(cluster, PLACED, CANCELLED, PLACED, book("o2", 100))
    seen = totals(cluster)
    assert seen == {"book": 1}, f"expected only 1 book after the lamps were cancelled, got {seen}"
    publish(cluster, OrderReturned("o3"))
    publish(cluster, book("o3", 100))
    seen = totals(cluster)
    assert seen == {"book": 1}, f"expected 1 book after a return overtook its order, got {seen}"


def test_a_lost_commit_is_retried() -> None:
    cluster = run_until_polled()
    cluster.crash(LOG)
    cluster.advance(ms=300)
    cluster.restart(LOG)
    cluster.advance(ms=MAX_RECOVERY_MS)
    lag = 1 - sum(cluster.ask(GetOffsets(INVENTORY_GROUPS[0]), to=LOG).offsets.values())
    assert lag == 0, f"expected a consumer lag of 0 after a lost commit, got {lag}"


def test_payments_reports_totals() -> None:
    cluster = start_payments()
    publish(cluster, PLACED, PLACED, book("o2", 100), OrderReturned("o2"))
    seen = totals(cluster)
    assert seen == {"ana": 600}, f"expected only 600 cents for ana, got {seen}"
    cluster.restart(cluster.ids[0])
    seen = totals(cluster)
    assert seen == {"ana": 600}, f"expected 600 cents for ana after a restart, got {seen}"


def test_each_open_order_is_charged() -> None:
    cluster = start_payments()
    publish(cluster, RETURNED, book("o2", 100), book("o3", 200), book("o2", 100))
    seen = sorted(transferred(cluster))
    assert seen == [100, 200], f"expected charges of 100 and 200 cents, got {seen}"
    publish(cluster, PLACED)
    paid = sum(transferred(cluster)) - 300
    assert paid == 0, f"expected an order that was already returned to cost 0 cents, got {paid}"
