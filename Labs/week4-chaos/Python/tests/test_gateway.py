"""Local tests for stage 4C: `pytest -k 4c`. Add your own; `lab test` checks much more."""

from collections.abc import Iterable

import pytest

from labkit import NodeId
from labkit.chaos.gateway import (
    MAX_OPEN_MS,
    PAGE_DEADLINE_MS,
    Cached,
    Fresh,
    InstanceBehavior,
    InstanceOutcome,
    Missing,
    Page,
    PagePart,
    PageRequest,
)
from labkit.testing import Cluster

from chaos.gateway import Gateway

GATEWAY = "n7"
ALL_PARTS = list(PagePart)


class GatewayCluster(Cluster[Gateway]):
    """Runs your gateway and the provided instances. The seed determines the run."""

    def __init__(self, seed: int = 1) -> None:
        super().__init__(Gateway, 1, seed=seed, program="gateway")

    def set_behavior(self, instances: Iterable[NodeId], behavior: InstanceBehavior) -> None:
        for instance in instances:
            self.request(behavior, to=instance)

    def page(self, user: str, within_ms: float = PAGE_DEADLINE_MS) -> Page:
        """Requests a page, and lets `within_ms` pass."""
        token = self.request(PageRequest(user), to=GATEWAY)
        self.advance(within_ms)
        assert token in self.replies, f"no page within {within_ms} ms"
        page: Page = self.replies[token]
        return page

    def served(self, part: PagePart, user: str) -> list[Fresh]:
        """The intact answers that the instances have sent for this part and user."""
        pieces = [piece for instance in part.instances for piece in self.outputs[instance]]
        return [Fresh(piece.text) for piece in pieces if piece.user == user]


def fresh_parts(page: Page) -> list[PagePart]:
    return [part for part in PagePart if isinstance(page[part], Fresh)]


def test_4c_a_page_combines_the_answers_of_three_services() -> None:
    cluster = GatewayCluster()
    page = cluster.page("u1")
    for part in PagePart:
        assert page[part] in cluster.served(part, "u1")


def test_4c_all_parts_are_fetched_in_parallel() -> None:
    cluster = GatewayCluster()
    for part in PagePart:
        cluster.set_behavior(part.instances, InstanceBehavior(delay_ms=(60, 60)))
    assert fresh_parts(cluster.page("u1", within_ms=81)) == ALL_PARTS


def test_4c_pages_do_not_wait_for_each_other() -> None:
    cluster = GatewayCluster()
    tokens = [cluster.request(PageRequest(user), to=GATEWAY) for user in ["u1", "u2", "u1"]]
    cluster.advance(ms=150)
    for token in tokens:
        assert token in cluster.replies
        assert fresh_parts(cluster.replies[token]) == ALL_PARTS


@pytest.mark.parametrize(
    "outcome", [InstanceOutcome.SILENCE, InstanceOutcome.FAILURE, InstanceOutcome.CORRUPTION]
)
def test_4c_the_other_instance_is_called(outcome: InstanceOutcome) -> None:
    cluster = GatewayCluster()
    cluster.set_behavior([part.instances[0] for part in PagePart], InstanceBehavior(outcome))
    for _ in range(8):
        page = cluster.page("u1")
        for part in PagePart:
            assert page[part] in cluster.served(part, "u1")


def test_4c_a_cached_answer_is_marked() -> None:
    cluster = GatewayCluster()
    before = cluster.page("u1").orders
    assert isinstance(before, Fresh)
    cluster.set_behavior(PagePart.ORDERS.instances, InstanceBehavior(InstanceOutcome.SILENCE))
    page = cluster.page("u1")
    assert fresh_parts(page) == [PagePart.USER, PagePart.PAYMENTS]
    assert page.orders == Cached(before.text)


def test_4c_a_part_that_was_never_answered_is_missing() -> None:
    cluster = GatewayCluster()
    cluster.set_behavior(PagePart.PAYMENTS.instances, InstanceBehavior(InstanceOutcome.CORRUPTION))
    page = cluster.page("u1")
    assert fresh_parts(page) == [PagePart.USER, PagePart.ORDERS]
    assert page.payments == Missing()


def test_4c_a_recovered_instance_is_called_again() -> None:
    cluster = GatewayCluster()
    cluster.set_behavior(PagePart.USER.instances, InstanceBehavior(InstanceOutcome.FAILURE))
    for _ in range(20):
        cluster.page("u1")
    cluster.set_behavior(PagePart.USER.instances, InstanceBehavior())
    cluster.advance(MAX_OPEN_MS)
    for _ in range(2):
        cluster.page("u1")
    assert fresh_parts(cluster.page("u1")) == ALL_PARTS
