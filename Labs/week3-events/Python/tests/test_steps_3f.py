"""The tests with which `lab next` checks steps of stage 3F."""

from test_3f_dispatch import SERVICE, accepted, held_back, in_flight, send, start_cluster

from labkit.events.dispatch import MAX_RECOVERY_MS, MAX_REJECTIONS, MIN_REJECTIONS
from labkit.events.messages import CARRIER
from labkit.events.provided import ALWAYS, RejectParcel


def test_parcels_are_polled() -> None:
    cluster = start_cluster()
    send(cluster, "ana", *(f"p{number}" for number in range(1, 13)))
    polled = in_flight(cluster) + len(accepted(cluster, "ana"))
    assert polled == 12, f"expected 12 polled parcels, got {polled}"


def test_waiting_parcels_survive_a_restart() -> None:
    cluster = start_cluster()
    cluster.crash(CARRIER)
    send(cluster, "ana", "p1", "p2")
    cluster.restart(SERVICE)
    cluster.restart(CARRIER)
    cluster.advance(ms=MAX_RECOVERY_MS)
    seen = accepted(cluster, "ana")
    assert seen == ["p1", "p2"], f"expected p1 and p2 at the carrier after a restart, got {seen}"


def test_a_poison_parcel_is_held_back() -> None:
    cluster = start_cluster()
    cluster.ask(RejectParcel("p1", times=ALWAYS), to=CARRIER)
    send(cluster, "ana", "p1", "p2")
    cluster.restart(SERVICE)
    send(cluster, "ben", "p3")
    count = sum(not effect.is_accepted for effect in cluster.outputs[CARRIER])
    assert MIN_REJECTIONS <= count <= MAX_REJECTIONS, f"expected 3 to 8 rejections, got {count}"
    seen = accepted(cluster, "ana") + accepted(cluster, "ben")
    assert seen == ["p3"], f"expected only ben's p3 at the carrier, got {seen}"
    held = [held_back(cluster, customer) for customer in ("ana", "ben", "eve")]
    assert held == [2, 0, 0], f"expected [2, 0, 0] held back for ana, ben and eve, got {held}"
