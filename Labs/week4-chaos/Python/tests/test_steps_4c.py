"""Checks of stage 4C's steps."""

from collections.abc import Iterable

from expectations import expect

from labkit import NodeId
from labkit.chaos.gateway import (
    MAX_CACHE_AGE_MS,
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
ERRORS = {
    InstanceOutcome.FAILURE: "after a failure",
    InstanceOutcome.CORRUPTION: "after a corrupted piece",
}
FAULTS = {InstanceOutcome.SILENCE: "after no response", **ERRORS}


class GatewayRun(Cluster[Gateway]):
    def __init__(self) -> None:
        super().__init__(Gateway, 1, program="gateway")

    def set_outcome(self, instances: Iterable[NodeId], outcome: InstanceOutcome) -> None:
        for instance in instances:
            self.request(InstanceBehavior(outcome), to=instance)

    def page(self, user: str, when: str) -> Page:
        """Requests a page, and lets its time limit pass."""
        token = self.request(PageRequest(user), to=GATEWAY)
        self.advance(PAGE_DEADLINE_MS)
        assert token in self.replies, f"{when}: expected a page within 500 ms, but saw none"
        page: Page = self.replies[token]
        return page

    def answers(self, part: PagePart) -> list[str]:
        """The texts that a part's instances have sent."""
        return [piece.text for instance in part.instances for piece in self.outputs[instance]]


def count_fresh(page: Page) -> int:
    return sum(isinstance(page[part], Fresh) for part in PagePart)


def test_4c_all_parts_are_requested_at_once() -> None:
    run = GatewayRun()
    # The instances answer after at most 90 ms, but no answer reaches the gateway before 110 ms.
    run.set_network(delay_ms=(50, 50))
    run.request(PageRequest("u1"), to=GATEWAY)
    run.advance(100)
    requested = sum(bool(run.answers(part)) for part in PagePart)
    expect(requested, 3, "parts requested before the first answer arrives")


def test_4c_a_page_is_on_time_without_one_service() -> None:
    for outcome, when in FAULTS.items():
        run = GatewayRun()
        run.set_outcome(PagePart.PAYMENTS.instances, outcome)
        page = run.page("u1", when)
        expect(page.payments, Missing(), f"payments section {when}")
        expect(count_fresh(page), 2, f"fresh sections {when}")


def test_4c_the_other_instance_is_called_after_an_error() -> None:
    for outcome, when in ERRORS.items():
        for side in range(2):
            run = GatewayRun()
            run.set_outcome([part.instances[side] for part in PagePart], outcome)
            for _ in range(3):
                expect(count_fresh(run.page("u1", when)), 3, f"fresh sections {when}")


def test_4c_a_slow_call_is_hedged() -> None:
    for behavior, when in [
        (InstanceBehavior(InstanceOutcome.SILENCE), "after no response"),
        (InstanceBehavior(delay_ms=(90, 200)), "after a slow answer"),
    ]:
        for side in range(2):
            run = GatewayRun()
            run.set_network(duplication=0.5)
            for part in PagePart:
                run.request(behavior, to=part.instances[side])
            for _ in range(3):
                expect(count_fresh(run.page("u1", when)), 3, f"fresh sections {when}")


def test_4c_the_newest_answer_is_cached() -> None:
    for outcome, when in FAULTS.items():
        run = GatewayRun()
        run.page("u1", when)
        older = run.answers(PagePart.ORDERS)
        run.page("u1", when)
        newest = [Cached(text) for text in run.answers(PagePart.ORDERS) if text not in older]
        assert newest, "expected a new request for every page, but saw none for the second page"
        run.set_outcome(PagePart.ORDERS.instances, outcome)
        section = run.page("u1", when).orders
        if section not in newest:
            expect(section, newest[0], f"orders section {when}")
        expect(run.page("u2", when).orders, Missing(), "orders section of a new user")
        run.advance(MAX_CACHE_AGE_MS / 2)
        expect(run.page("u1", when).orders, section, "orders section after 30 s")
        run.advance(MAX_CACHE_AGE_MS / 2)
        expect(run.page("u1", when).orders, Missing(), "orders section after 60 s")
