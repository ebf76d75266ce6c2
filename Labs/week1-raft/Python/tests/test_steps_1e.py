"""The tests that `lab next` runs for the first steps of 1E. They send only writes."""

from step_cluster import StepCluster

from labkit import NodeId, Token
from labkit.keyvalue import (
    Append,
    CompareAndSet,
    Done,
    KeyValueOperation,
    KeyValueReply,
    KeyValueRequest,
    Put,
    Swapped,
    Unknown,
)
from labkit.raft import Role

from raft.keyvalue_server import KeyValueServer

STEP_DOWN_MS = 3500


class Service(StepCluster[KeyValueServer]):
    """The key-value service, with clients."""

    def __init__(self) -> None:
        super().__init__(KeyValueServer)
        self.last_session = 0

    def new_request(self, operation: KeyValueOperation) -> KeyValueRequest:
        """The first request of a new session."""
        self.last_session += 1
        return KeyValueRequest(self.last_session, 1, operation)

    def call(self, request: KeyValueRequest, leader: NodeId | None = None) -> KeyValueReply | None:
        reply: KeyValueReply | None = self.ask(request, leader or self.wait_for_leader(), 5000)
        return reply

    def expect_reply(self, seen: KeyValueReply | None, expected: KeyValueReply, to: str) -> None:
        shown = "no reply" if seen is None else seen
        assert seen == expected, f"expected the reply {expected} to {to}, but saw {shown}"

    def put(self, key: str, leader: NodeId | None = None) -> None:
        self.expect_reply(self.call(self.new_request(Put(key, "1")), leader), Done(), "a put")

    def has(self, key: str, value: str) -> bool:
        """Tests a value without a get."""
        return self.call(self.new_request(CompareAndSet(key, value, value))) == Swapped(True)

    def isolate_leader(self, writes: int) -> tuple[NodeId, list[Token]]:
        """Sends puts of the key `lost` to a leader that can no longer commit them."""
        self.put("a")
        leader = self.wait_for_leader()
        self.partition(leader)
        requests = [self.new_request(Put("lost", "1")) for _ in range(writes)]
        return leader, [self.request(request, to=leader) for request in requests]

    def expect_unknown(self, tokens: list[Token]) -> None:
        for token in tokens:
            self.expect_reply(self.replies.get(token), Unknown(), "a write at a former leader")


def test_write_is_answered_when_applied() -> None:
    service = Service()
    service.put("a")
    swap = service.new_request(CompareAndSet("a", "1", "2"))
    service.expect_reply(service.call(swap), Swapped(True), "a compare-and-set that matches")
    seen = service.call(service.new_request(swap.operation))
    service.expect_reply(seen, Swapped(False), "a compare-and-set that does not match")
    service.advance(ms=1000)
    for name in service.ids:
        is_output = swap.to_command().id in service.applied(name)
        assert is_output, f"expected {name} to output its applied entries, but one is missing"

    old, [token] = service.isolate_leader(writes=1)
    new = service.wait_for_leader(other_than=old)
    service.put("b", new)
    service.heal()
    service.advance(ms=5000)
    is_lost = service.replies.get(token) == Done() and not service.has("lost", "1")
    assert not is_lost, f"expected no result for a put that was overwritten, but {old} sent one"


def test_retry_is_executed_once() -> None:
    service = Service()
    leader = service.wait_for_leader()
    append = service.new_request(Append("a", "x"))
    # The second copy arrives before the first is applied.
    for _ in range(2):
        service.request(append, to=leader)
    service.advance(ms=1000)
    assert service.has("a", "x"), (
        "expected two copies of an append to take effect once, but they did not"
    )

    swap = KeyValueRequest(append.session, 3, CompareAndSet("a", "x", "y"))
    service.expect_reply(service.call(swap), Swapped(True), "a compare-and-set that matches")
    service.crash(service.wait_for_leader())
    service.expect_reply(
        service.call(swap), Swapped(True), "a compare-and-set retried at the next leader"
    )
    service.call(append)
    assert service.has("a", "y"), "expected a session's older request to have no effect, but it had"


def test_former_leader_replies() -> None:
    service = Service()
    old, tokens = service.isolate_leader(writes=3)
    # The new leader's log is shorter, so it applies nothing at the last write's index.
    service.put("b", service.wait_for_leader(other_than=old))
    service.heal()
    service.advance(ms=5000)
    service.expect_unknown(tokens)


def test_isolated_leader_steps_down() -> None:
    service = Service()
    leader = service.wait_for_leader()
    service.crash(service.others(leader)[0])

    def has_stepped_down() -> bool:
        return service.status(leader).role != Role.LEADER

    assert not service.wait(has_stepped_down, ms=5000), (
        f"expected {leader} to stay leader with 2 of 3 nodes, but it stepped down"
    )
    _, tokens = service.isolate_leader(writes=1)
    assert service.wait(has_stepped_down, ms=STEP_DOWN_MS), (
        f"expected the isolated leader {leader} to step down within 3.5 s, but it did not"
    )
    service.advance(ms=500)
    service.expect_unknown(tokens)
