"""Basic tests for stage 3F; add your own. `lab test` checks much more."""

from helpers import append, records

from labkit.events.dispatch import (
    DEAD_LETTERS_TOPIC,
    MAX_DISPATCH_MS,
    MAX_IN_FLIGHT,
    MAX_REJECTIONS,
    MIN_REJECTIONS,
    PARCELS_TOPIC,
    GetHeldBack,
    HeldBack,
    Redrive,
    Redriving,
)
from labkit.events.messages import CARRIER, LOG
from labkit.events.provided import ALWAYS, PartitionPolled, RejectParcel, SlowDown
from labkit.testing import Cluster

from events.dispatch_service import DispatchService

SERVICE = "n3"


def start_cluster() -> Cluster[DispatchService]:
    return Cluster(DispatchService, 1, seed=1, program="dispatch")


def send(cluster: Cluster[DispatchService], customer: str, *parcel_ids: str) -> None:
    """Appends parcels to the log, and gives your service time to hand them over."""
    for parcel_id in parcel_ids:
        append(cluster, PARCELS_TOPIC, key=customer, value=parcel_id)
    cluster.advance(ms=MAX_DISPATCH_MS)


def accepted(cluster: Cluster[DispatchService], customer: str) -> list[str]:
    parcels = [effect.parcel for effect in cluster.outputs[CARRIER] if effect.is_accepted]
    return [parcel.id for parcel in parcels if parcel.customer == customer]


def dead_letters(cluster: Cluster[DispatchService]) -> list[str]:
    """The dead letters in log order, without the duplicates that retried appends cause."""
    return list(dict.fromkeys(record.value for record in records(cluster, DEAD_LETTERS_TOPIC)))


def held_back(cluster: Cluster[DispatchService], customer: str) -> int:
    reply = cluster.ask(GetHeldBack(customer), to=SERVICE)
    assert isinstance(reply, HeldBack), f"expected the reply HeldBack, got {reply}"
    return reply.count


def in_flight(cluster: Cluster[DispatchService]) -> int:
    """The number of parcels that your service has polled, and the carrier has not accepted."""
    polled: dict[int, int] = {}
    for output in cluster.outputs[LOG]:
        if isinstance(output, PartitionPolled) and output.partition.topic == PARCELS_TOPIC:
            number = output.partition.number
            polled[number] = max(output.next_offset, polled.get(number, 0))
    return sum(polled.values()) - sum(effect.is_accepted for effect in cluster.outputs[CARRIER])


def test_parcels_go_out_in_order_per_customer() -> None:
    cluster = start_cluster()
    cluster.ask(RejectParcel("p1", times=2), to=CARRIER)
    send(cluster, "ana", "p1", "p2", "p3")
    send(cluster, "ben", "p4")
    assert accepted(cluster, "ana") == ["p1", "p2", "p3"]
    assert accepted(cluster, "ben") == ["p4"]
    assert dead_letters(cluster) == []


def test_a_poison_parcel_becomes_a_dead_letter() -> None:
    cluster = start_cluster()
    cluster.ask(RejectParcel("p1", times=ALWAYS), to=CARRIER)
    send(cluster, "ana", "p1")
    assert dead_letters(cluster) == ["p1"]
    rejections = [effect for effect in cluster.outputs[CARRIER] if not effect.is_accepted]
    assert MIN_REJECTIONS <= len(rejections) <= MAX_REJECTIONS


def test_a_poison_parcel_blocks_only_its_customer() -> None:
    cluster = start_cluster()
    cluster.ask(RejectParcel("p1", times=ALWAYS), to=CARRIER)
    send(cluster, "ana", "p1", "p2")
    send(cluster, "ben", "p3")
    send(cluster, "ana", "p4")
    assert accepted(cluster, "ana") == []
    assert accepted(cluster, "ben") == ["p3"]
    assert dead_letters(cluster) == ["p1", "p2", "p4"]
    assert held_back(cluster, "ana") == 3
    assert held_back(cluster, "ben") == 0


def test_held_back_parcels_survive_a_crash() -> None:
    cluster = start_cluster()
    cluster.ask(RejectParcel("p1", times=ALWAYS), to=CARRIER)
    send(cluster, "ana", "p1", "p2")
    cluster.restart(SERVICE)
    assert held_back(cluster, "ana") == 2
    send(cluster, "ana", "p3")
    assert accepted(cluster, "ana") == []
    assert held_back(cluster, "ana") == 3


def test_redriven_parcels_go_out_in_order() -> None:
    cluster = start_cluster()
    cluster.ask(RejectParcel("p1", times=ALWAYS), to=CARRIER)
    send(cluster, "ana", "p1", "p2")
    cluster.ask(RejectParcel("p1", times=0), to=CARRIER)
    assert cluster.ask(Redrive("ana"), to=SERVICE) == Redriving()
    send(cluster, "ana", "p3")
    assert accepted(cluster, "ana") == ["p1", "p2", "p3"]
    assert held_back(cluster, "ana") == 0


def test_a_backlog_stays_in_the_log() -> None:
    cluster = start_cluster()
    cluster.ask(SlowDown(duration_ms=500), to=CARRIER)
    for customer in ["ana", "ben", "eve", "kim"]:
        for number in range(1, 41):
            append(cluster, PARCELS_TOPIC, key=customer, value=f"{customer}{number}")
    cluster.advance(ms=2000)
    assert 0 < in_flight(cluster) <= MAX_IN_FLIGHT
    # A slow reply is not a rejection.
    assert dead_letters(cluster) == []
