"""The steps that situations are made of: requests of clients, and deliveries of messages."""

from typing import Any

from rules import table

from labchecks import Operation, Run, Sent
from labkit import NodeId

from paxos import contract
from paxos.contract import PROPOSERS, Append, Done, Get, Propose, Value
from protocol import PREPARE, slots

HOUR_MS = 3_600_000
CONCURRENT_APPENDS = 20


def clock_jump_ms(run: Run) -> int:
    """How far wall clocks jump. In most seeds, they do not."""
    return run.quantity("clock jump", 0, 0, 6 * HOUR_MS)


def set_clocks(run: Run, nodes: NodeId | list[NodeId], offset_ms: int) -> None:
    """Keeps jumps of 0 ms off the failure screen."""
    if offset_ms:
        run.set_clock(nodes, offset_ms)


def new_client(run: Run) -> int:
    client: int = run.memory.get("client", 10) + 1
    run.memory["client"] = client
    return client


def new_request(run: Run, *, reads: bool = False) -> Any:
    client = new_client(run)
    if run.role("n1") == "replica":
        return Get("k", client, 1) if reads else Append("k", f"<{client}>", client, 1)
    value = run.memory.get("only value") or f"{run.choice(list('abc'))}{client}"
    # Every other value keeps its usual length, so that empty values have rivals.
    length = run.memory.get("value length", len(value)) if client % 2 == 0 else len(value)
    return Propose(value.ljust(length, ".")[:length])


def propose_one_value(run: Run) -> None:
    """For the scenarios before the step that adopts another proposer's value."""
    run.memory["only value"] = "red"


def ask(run: Run, node: NodeId, request: Any = None) -> Operation:
    request = request or new_request(run)
    return run.send(node, request, client=getattr(request, "client", len(run.operations) + 1))


def serves(run: Run, nodes: list[NodeId], request: Any) -> bool:
    """Requires a result. A client of the log retries, and follows redirects among the nodes."""
    node, start = nodes[0], run.now_ms
    if isinstance(request, Propose):
        return bool(run.call(node, request, within_ms=60_000))
    deadline = run.deadline(60_000)
    while not isinstance(reply := run.try_call(node, request, client=request.client), Value | Done):
        if run.now_ms > deadline:
            text = "A client retried {0} at {1} for 60 s, and got no result."
            run.violation(text, request, ", ".join(dict.fromkeys(nodes)), nodes=nodes)
        node = reply.leader if reply and reply.leader in nodes else run.choice(nodes)
        run.wait(min(500, 20 + run.now_ms - start))
    return True


def serves_many_clients(run: Run, nodes: list[NodeId], count: int) -> None:
    """Each of so many new clients appends to a key of its own."""
    clients = [new_client(run) for _ in range(count)]
    appends = [Append(f"k{client}", "x", client, 1) for client in clients]
    for start in range(0, count, CONCURRENT_APPENDS):
        first, *rest = appends[start : start + CONCURRENT_APPENDS]
        serves(run, nodes, first)
        node = run.operations[-1].node
        attempts = [ask(run, node, each) for each in rest]
        run.wait(50)
        for attempt in attempts:
            if attempt.reply != Done():
                serves(run, [node, *nodes], attempt.request)


def cast(run: Run) -> tuple[list[NodeId], list[NodeId], list[NodeId]]:
    """The proposers in a random order, a random majority of the acceptors, and the others."""
    acceptors = run.shuffled(contract.acceptors_of(run.members))
    size = len(acceptors) // 2 + 1
    return run.shuffled(PROPOSERS), acceptors[:size], acceptors[size:]


def leader_of(run: Run) -> NodeId:
    """The replica that has sent an accept with the highest ballot."""
    accepts: list[Sent] = list(table(run, "proposed").values())
    return max(accepts, key=lambda each: each.value.ballot).sender


def advance(run: Run, node: NodeId, acceptors: list[NodeId], until: Any) -> None:
    """Lets a proposer talk to acceptors in their order, until it sends `until` in a new ballot."""
    run.cut(PROPOSERS, PROPOSERS)
    run.hold(PROPOSERS, contract.acceptors_of(run.members))
    old = {each.value.ballot for each in run.messages if isinstance(each.value, until)}
    group, last, end = [node, *acceptors], ask(run, node), run.now_ms + 15_000
    for _ in range(300):
        if isinstance(last.request, Append) and run.now_ms > last.sent_ms + 500:
            last = ask(run, node, last.request)
        run.wait_for_message(sender=group, receiver=group, within_ms=500)
        waiting = run.held(sender=group, receiver=group)
        new = [m.value for m in waiting if isinstance(m.value, until) and m.value.ballot not in old]
        # A new leader may need its no-ops chosen before it proposes a command.
        if run.now_ms > end or any(until is PREPARE or any(slots(m).values()) for m in new):
            return
        if waiting:
            run.deliver(min(waiting, key=lambda m: group.index(m.sender) + group.index(m.receiver)))


def deliver(run: Run, kind: Any, sender: Any = None, to: Any = None, copy: bool = False) -> None:
    for message in run.held(kind, sender=sender, receiver=to):
        if copy:
            run.duplicate(message)
        run.deliver(message)


def drop_held(run: Run) -> None:
    for message in run.held():
        run.drop(message)
