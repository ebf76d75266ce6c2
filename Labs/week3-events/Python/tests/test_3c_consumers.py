"""Basic tests for stage 3C; add your own. `lab test` checks much more."""

from typing import Any

from helpers import append

from labkit.events.consumers import (
    INVENTORY_GROUPS,
    MAX_PROCESSING_MS,
    MAX_RECOVERY_MS,
    TotalsReply,
    TotalsRequest,
)
from labkit.events.log import GetOffsets
from labkit.events.messages import LOG, PROVIDER
from labkit.events.orders import (
    ORDERS_TOPIC,
    RETURNS_TOPIC,
    Order,
    OrderCancelled,
    OrderEvent,
    OrderPlaced,
    OrderReturned,
    PlacedOrder,
)
from labkit.testing import Cluster

from events.inventory_service import InventoryService
from events.payment_service import PaymentService

PLACED = OrderPlaced(PlacedOrder("o1", "ana", key="", order=Order("lamp", quantity=2), cents=600))
CANCELLED = OrderCancelled("o1")
RETURNED = OrderReturned("o1")


def start_inventory() -> Cluster[InventoryService]:
    return Cluster(InventoryService, 1, seed=1, program="inventory")


def start_payments() -> Cluster[PaymentService]:
    return Cluster(PaymentService, 1, seed=1, program="payments")


def publish(cluster: Cluster[Any], *events: OrderEvent) -> None:
    """Appends events to the log, and gives your service time to read them."""
    for event in events:
        topic = RETURNS_TOPIC if isinstance(event, OrderReturned) else ORDERS_TOPIC
        append(cluster, topic, event.key, event.value)
    cluster.advance(ms=MAX_PROCESSING_MS)


def totals(cluster: Cluster[Any]) -> dict[str, int]:
    """The nonzero totals that your service reports."""
    reply = cluster.ask(TotalsRequest(), to=cluster.ids[0])
    assert isinstance(reply, TotalsReply), f"expected a TotalsReply, got {reply}"
    return {name: total for name, total in reply.totals.items() if total != 0}


def transferred(cluster: Cluster[PaymentService]) -> list[int]:
    """The amounts that the provider has transferred, in order."""
    return [transfer.cents for transfer in cluster.outputs[PROVIDER]]


def test_ordered_items_are_reserved() -> None:
    inventory = start_inventory()
    publish(inventory, PLACED)
    assert totals(inventory) == {"lamp": 2}


def test_a_duplicate_event_reserves_nothing() -> None:
    inventory = start_inventory()
    publish(inventory, PLACED, PLACED)
    publish(inventory, PLACED)
    seen = totals(inventory)
    assert seen == {"lamp": 2}, f"expected 2 lamps for an order and its duplicates, got {seen}"


def test_a_cancelled_order_stays_released() -> None:
    inventory = start_inventory()
    publish(inventory, PLACED, CANCELLED)
    assert totals(inventory) == {}
    publish(inventory, PLACED)
    assert totals(inventory) == {}


def test_a_return_may_be_read_before_its_order() -> None:
    inventory = start_inventory()
    publish(inventory, RETURNED)
    publish(inventory, PLACED)
    assert totals(inventory) == {}


def test_processed_records_are_committed() -> None:
    inventory = start_inventory()
    publish(inventory, PLACED, RETURNED)
    for group in INVENTORY_GROUPS:
        # Each topic has one record, so the committed offsets add up to 1.
        assert sum(inventory.ask(GetOffsets(group), to=LOG).offsets.values()) == 1, group


def test_reservations_survive_a_crash() -> None:
    inventory = start_inventory()
    publish(inventory, PLACED)
    inventory.restart(inventory.ids[0])
    assert totals(inventory) == {"lamp": 2}
    publish(inventory, PLACED)
    assert totals(inventory) == {"lamp": 2}


def test_an_order_is_charged_once_and_refunded_once() -> None:
    payments = start_payments()
    publish(payments, PLACED, PLACED)
    assert transferred(payments) == [600]
    assert totals(payments) == {"ana": 600}
    publish(payments, CANCELLED, CANCELLED, RETURNED)
    assert transferred(payments) == [600, -600]
    assert totals(payments) == {}


def test_an_order_is_charged_when_the_provider_is_back() -> None:
    payments = start_payments()
    payments.crash(PROVIDER)
    publish(payments, PLACED)
    payments.restart(payments.ids[0])
    payments.restart(PROVIDER)
    payments.advance(ms=MAX_RECOVERY_MS)
    assert transferred(payments) == [600]
