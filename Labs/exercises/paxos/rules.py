"""The invariants. The same ones hold for the single decree and for each slot of the log."""

from typing import Any

from labchecks import Operation, Received, Restart, Run, Sent
from labkit import NodeId

from paxos import contract
from paxos.contract import PROPOSERS, Done
from protocol import ACCEPT, ACCEPTED, PREPARE, PROMISE, name, slots


def table(run: Run, name: str) -> Any:
    return run.memory.setdefault(name, {})


def contradicts(run: Run, text: str, earlier: Sent, event: Sent, slot: int = 0) -> None:
    """Reports that a message breaks what an earlier one has committed its sender to."""
    restart = table(run, "restart after").get(earlier)
    events = [earlier, restart, event] if restart else [earlier, event]
    if is_unsaved := restart and not earlier.follows_persist:
        text = "{0} sent {1} before that handler had persisted anything, restarted, and sent {2}."
    values = [event.node, name(run, earlier, slot), name(run, event)]
    run.violation(text, *values, events=events, blame=earlier if is_unsaved else event)


def promises_are_kept(run: Run, event: Sent | Restart) -> bool:
    """Once an acceptor has promised or accepted a ballot, it never promises or accepts a lower
    one, even after a restart."""
    if isinstance(event, Restart):
        own = [each for each in run.messages if each.sender == event.node]
        table(run, "restart after").update(dict.fromkeys(own, event))
    elif isinstance(event.value, PROMISE + ACCEPTED):
        highest = table(run, "promised").setdefault(event.node, event)
        if event.value.ballot < highest.value.ballot:
            contradicts(run, "{0} sent {2} after {1}, whose ballot is higher.", highest, event)
        if event.value.ballot > highest.value.ballot:
            table(run, "promised")[event.node] = event
    return True


def answers_are_true(run: Run, event: Sent | Received) -> bool:
    """An acceptor grants only requests that it received while its promise allowed them. A promise
    reports the last accepted proposal (of each slot from `first` on), even after a restart."""
    if isinstance(event, Received):
        record_request(run, event)
    elif isinstance(event.value, ACCEPTED):
        check_proposals(run, event)
    elif isinstance(event.value, PROMISE):
        check_proposals(run, event)
        check_promise(run, event)
    return True


def first_slot(message: Any) -> int:
    """The first slot that a prepare or a promise is about."""
    return int(getattr(message, "first", 0))


def record_request(run: Run, event: Received) -> None:
    message, node = event.value, event.node
    promised = table(run, "promised").get(node, event).value
    if isinstance(message, PREPARE):
        table(run, "prepared")[node, message.ballot, first_slot(message)] = event
    elif isinstance(message, ACCEPT) and message.ballot >= promised.ballot:
        for slot, value in slots(message).items():
            table(run, "asked")[node, slot, message.ballot] = value


def check_proposals(run: Run, event: Sent) -> None:
    """Each proposal that an acceptor accepts or reports must be one that it could accept."""
    message, node = event.value, event.node
    votes = table(run, f"votes of {node}")
    for slot, report in slots(message).items():
        ballot = (report or message).ballot
        value = table(run, "asked").get((node, slot, ballot))
        if value is None or (report and report.value != value):
            text = "{0} sent {1} with a proposal of {2} that it did not get, or had to refuse."
            run.violation(text, node, name(run, event, slot), ballot)
        if not report and (slot not in votes or votes[slot].value.ballot < ballot):
            votes[slot] = event


def check_promise(run: Run, event: Sent) -> None:
    """A promise must answer a prepare, and report the acceptor's latest votes."""
    message, node = event.value, event.node
    first = first_slot(message)
    if (node, message.ballot, first) not in table(run, "prepared"):
        run.violation("{0} sent {1}, but has received no such prepare.", node, name(run, event))
    for slot, vote in table(run, f"votes of {node}").items():
        report = slots(message).get(slot)
        if slot >= first and (not report or report.ballot < vote.value.ballot):
            text = "{0} sent {1}, but its later {2} does not report that proposal."
            contradicts(run, text, vote, event, slot)


def ballots_are_unique(run: Run, event: Sent) -> bool:
    """A proposer prepares only ballots with its own id, and none that it used before a restart."""
    if isinstance(event.value, PREPARE):
        if event.value.ballot.proposer != event.node:
            run.violation(
                "{0} sent {1}, which is another node's ballot.", event.node, name(run, event)
            )
        earlier = table(run, "ballots").setdefault(event.value.ballot, event)
        if earlier in table(run, "restart after"):
            contradicts(run, "{0} sent {1}, restarted, and used that ballot again.", earlier, event)
    return True


def phase_2_is_justified(run: Run, event: Sent | Received) -> bool:
    """An accept needs promises for its ballot from a majority of the acceptors, and has the value
    of the highest proposal that they report, if any. A ballot has only one value per slot."""
    message = event.value
    if isinstance(event, Received):
        if isinstance(message, PROMISE) and event.sender not in PROPOSERS:
            key = event.node, message.ballot
            table(run, "promises received").setdefault(key, []).append(event)
    elif isinstance(message, ACCEPT):
        for slot, value in slots(message).items():
            earlier = table(run, "proposed").setdefault((slot, message.ballot), event)
            if slots(earlier.value)[slot] != value:
                contradicts(run, "{0} sent {1} with two different values.", earlier, event, slot)
            if earlier is event and table(run, "chosen").get(slot) != value:
                check_new_proposal(run, event, slot, value)
    return True


def check_new_proposal(run: Run, event: Sent, slot: int, value: object) -> None:
    """A majority's promises must allow the value."""
    node = event.node
    arrived = table(run, "promises received").get((node, event.value.ballot), [])
    promises = [each for each in arrived if first_slot(each.value) <= slot]
    if not is_majority(run, senders := {each.sender for each in promises}):
        text = "{0} sent {1}, but has promises for it from only {2} of the acceptors."
        run.violation(text, node, name(run, event, slot), len(senders), events=[*promises, event])
    # A proposer with more promises than it needs may use any majority of them.
    reports = {each: report for each in promises if (report := slots(each.value).get(slot))}
    ballots = [report.ballot for report in reports.values() if report.value == value]
    against = [each for each in reports if all(reports[each].ballot > b for b in ballots)]
    if not is_majority(run, {each.sender for each in promises if each not in against}):
        text = "{0} sent {1} without the value of {2}, the highest proposal that was reported."
        highest = max(report.ballot for report in reports.values())
        run.violation(text, node, name(run, event, slot), highest, events=[*promises, event])


def is_majority(run: Run, nodes: set[NodeId]) -> bool:
    return 2 * len(nodes) > len(contract.acceptors_of(run.members))


def replies_are_chosen(run: Run, event: Sent | Operation) -> bool:
    """A proposer replies only with a client's value that is chosen: a majority of the acceptors
    have accepted it in one ballot. A replica acknowledges only appends in a chosen batch."""
    if isinstance(event, Operation):
        return check_reply(run, event)
    if isinstance(event.value, PROMISE + ACCEPTED) and event.node not in PROPOSERS:
        count_votes(run, event)
    return True


def count_votes(run: Run, event: Sent) -> None:
    for slot, report in slots(event.value).items():
        ballot = (report or event.value).ballot
        voters = table(run, "voters").setdefault((slot, ballot), set())
        voters.add(event.node)
        if ballot <= event.value.ballot and is_majority(run, voters):
            table(run, "chosen").setdefault(slot, table(run, "asked")[event.node, slot, ballot])


def check_reply(run: Run, event: Operation) -> bool:
    chosen = table(run, "chosen")
    text = "{0} replied {1}, but no majority has accepted that in one ballot."
    if isinstance(event.reply, contract.Chosen):
        if all(each.request.value != event.reply.value for each in run.operations):
            text = "{0} replied {1}, but no client has proposed that value."
        elif chosen.get(0) == event.reply.value:
            return True
    elif event.reply != Done() or any(event.request in each for each in reversed(chosen.values())):
        return True
    return run.violation(text, event.node, event.reply, blame=event)
