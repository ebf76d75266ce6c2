"""Week 2's probes and provided types."""

from dataclasses import dataclass, field

import pytest

from labkit import NodeError, decode
from labkit.cart import CartProbe, CartReply, CartRequest
from labkit.clocks import HybridProbe, LamportProbe, VectorProbe
from labkit.clocks._contract import Compare, Describe, Described, Merge, Step
from labkit.placement import PlacementHash, PlacementProbe
from labkit.placement._contract import GetOwners, GetPreferenceLists, KeyRange
from labkit.store import CausalContext, StoreVersion, WriteId, encoded_size
from labkit.testing import Cluster


def cluster_of(probe, held):
    return Cluster(lambda node_id, members: probe(held), 1)


def error_of(probe, held, request):
    with pytest.raises(NodeError) as error:
        cluster_of(probe, held).ask(request, "n1", within_ms=1)
    return str(error.value)


def returning(result, *names):
    return lambda *_: type("Held", (), {name: lambda *_: result for name in names})()


@dataclass
class Vector:
    counts: dict = field(default_factory=dict)

    def tick(self, process):
        self.counts[process] = self.counts.get(process, 0) + 1

    def merge(self, other):
        return Vector(self.counts | other.counts)

    def compare(self, other):
        return "before"


@dataclass
class Time:
    physical: float
    counter: int


class Cart:
    def __init__(self):
        self.items = set()

    def add(self, item):
        self.items.add(item)


def vector_stamps():
    cluster = cluster_of(VectorProbe, Vector)
    cluster.restart("n1")
    for _ in range(2):
        cluster.ask(Step(), "n1", within_ms=1)
    return cluster, [event.stamp for event in cluster.outputs["n1"]]


def test_a_timestamp_is_a_copy_of_the_vector_clock():
    cluster, stamps = vector_stamps()
    assert [list(decode(stamp).counts.values()) for stamp in stamps] == [[1], [2]]
    assert cluster.ask(Describe(stamps[0]), "n1") == Described("n1/2 1")


def test_a_wrong_result_of_a_clock_names_the_method():
    stamps = vector_stamps()[1]
    assert error_of(VectorProbe, Vector, Merge(*stamps)).startswith("merge() must return None")
    assert "compare() must return CausalOrder" in error_of(VectorProbe, Vector, Compare(stamps))
    assert "tick() must return int" in error_of(LamportProbe, returning(None, "tick"), Step())
    assert "Time.physical must be int" in error_of(
        HybridProbe, returning(Time(1.5, 0), "tick"), Step()
    )


def test_a_wrong_result_of_a_placement_names_the_method():
    keys, held = KeyRange(1, 1), returning([(7, "n1")], "owner", "preference_list")
    assert error_of(PlacementProbe, held, GetOwners(keys)).startswith("owner() must return")
    assert error_of(PlacementProbe, held, GetPreferenceLists(keys, 1)).startswith("preference_list")


def test_the_hash_function_takes_only_text():
    with pytest.raises(NodeError, match="PlacementHash takes str"):
        PlacementHash()(("n1", 0))


def test_the_versions_of_a_cart_share_nothing():
    cluster = cluster_of(CartProbe, Cart)
    assert cluster.ask(CartRequest([0], ["tea"], []), "n1") == CartReply(1, ["tea"])
    assert cluster.ask(CartRequest([0], ["soap"], []), "n1") == CartReply(2, ["soap"])


def test_a_context_holds_a_copy():
    seen = {"n1": 1}
    context = CausalContext(seen)
    seen["n1"] = 2
    context.content()["n1"] = 3
    assert str(context) == "CausalContext({'n1': 1})"
    assert CausalContext().content() is None


@pytest.mark.parametrize(
    "data", [b"garbage", b"\0", b"\0\xe0", b"\0\x24abcd", b"\0\xe1\x05", b"\0\x61a"]
)
def test_a_context_from_a_client_may_be_malformed(data):
    context = CausalContext()
    object.__setattr__(context, "_data", data)
    assert context.content() is None


def test_a_version_needs_few_bytes_besides_its_value():
    assert encoded_size(StoreVersion(WriteId(9, 10_000), "v" * 100)) <= 120
