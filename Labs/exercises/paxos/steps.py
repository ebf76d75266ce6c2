"""The steps that situations are made of: requests of clients, and deliveries of messages."""

from typing import Any

from rules import table

from labchecks import Operation, Run, Sent
from labkit import NodeId

from paxos import contract
from paxos.contract import PROPOSERS, Append, Done, Get, Propose, Value
from protocol import PREPARE, slots


def new_request(run: Run, *, reads: bool = False) -> Any:
    client = run.memory["client"] = run.memory.get("client", 10) + 1
    if run.role("n1") == "replica":
        return Get("k", client, 1) if reads else Append("k", f"<{client}>", client, 1)
    return Propose(run.memory.get("only value") or f"{run.choice(list('abc'))}{client}")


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
            run.violation(text, request, ", ".join(nodes), nodes=nodes)
        node = reply.leader if reply and reply.leader in nodes else run.choice(nodes)
        run.wait(min(500, 20 + run.now_ms - start))
    return True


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
