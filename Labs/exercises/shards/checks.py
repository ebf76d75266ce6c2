"""The checks of shards."""

from typing import Any

from labchecks import Client, Event, Exercise, Operation, Run, history
from labkit import NodeId
from labkit.project import Fault

from provided import Assign, Controller, Log
from shards.contract import (
    CONTROLLER,
    INITIAL,
    Append,
    Done,
    Get,
    ReplicaNode,
    Value,
    WrongGroup,
    group_of,
    log_of,
    replicas_of,
    shard_of,
)

exercise = Exercise("A sharded store")
exercise.stage("SA", "One group, one log", minutes=120)
exercise.stage("SB", "Moving shards", minutes=240, needs=["SA"])
exercise.stage("SC", "Moves under faults", minutes=240, needs=["SB"])
exercise.stage("SD", "Availability, cleanup", minutes=120, needs=["SC"])
store = exercise.program(
    "replica",
    ReplicaNode,
    provided={"controller": Controller, "log-1": Log, "log-2": Log, "log-3": Log},
    retries=True,
)

PATIENCE_MS = 20_000
MAX_MOVES = 8
# Shard 0 has two keys.
KEYS = ["k0", "k1", "k2", "k3", "k4"]
# Only the check of the disks uses it, so no session has its value.
LARGE_KEY = "k8"
# Only the check of equal appends uses it.
REPEATED_KEY = "k7"
SCRIPT_CLIENT = 9


def assignments(run: Run) -> list[tuple[int, ...]]:
    """The owners in each configuration so far."""
    known: list[tuple[int, ...]] = run.memory.setdefault("owners", [INITIAL.owners])
    return known


def groups(run: Run) -> list[int]:
    return sorted({group_of(node) for node in run.members})


def reassigned(run: Run, moves: dict[int, int]) -> Assign:
    return Assign(tuple(moves.get(shard, old) for shard, old in enumerate(assignments(run)[-1])))


@store.workload
def next_request(run: Run, client: Client) -> Assign | Get | Append | None:
    if client.id == 1 and not run.scenario.startswith("SA"):
        client.node = CONTROLLER
        shards = [client.choice([0, 0, 1, 2, 3]) for _ in range(2)]
        moves = {shard: client.choice(groups(run)) for shard in shards}
        is_due = len(assignments(run)) <= MAX_MOVES and client.randint(0, 1)
        return reassigned(run, moves) if is_due else None
    previous, key = client.previous, client.choice(["k0", *KEYS])
    request: Get | Append = Get(key, client.id, client.unique)
    # A client also retries if it has lost the reply.
    if previous and (not isinstance(previous.reply, Value | Done) or client.randint(0, 5) == 0):
        request = previous.request
    elif client.randint(0, 1):
        request = Append(key, f"<{client.unique}>", client.id, client.unique)
    # Its configuration may be out of date.
    owners = assignments(run)[-1] if client.randint(0, 1) else client.choice(assignments(run)[-3:])
    client.node = client.choice(replicas_of(owners[shard_of(request.key)]))
    return request if run.is_up(client.node) else None


@store.check_linearizability
def entry(request: object, reply: object) -> history.Entry | None:
    if isinstance(request, Get):
        step = history.read(request.key, reply.text or None if isinstance(reply, Value) else None)
    elif isinstance(request, Append):
        step = history.append(request.key, request.text)
    else:
        return None
    # After a refusal, another copy of the request may still take effect.
    return history.ok([step]) if isinstance(reply, Value | Done) else history.unknown([step])


@store.invariant("Only owners serve")
def only_owners_serve(run: Run, event: Event) -> bool:
    """A group refuses the keys of a shard that no configuration has given to it."""
    if not isinstance(event, Operation) or isinstance(event.reply, WrongGroup):
        return True
    if isinstance(event.request, Assign):
        assignments(run).append(event.reply.owners)
        return True
    key, group = event.request.key, group_of(event.node)
    if any(owners[shard_of(key)] == group for owners in assignments(run)):
        return True
    message = "{0} served {1}, but its group {2} has never owned shard {3}."
    return run.violation(message, event.node, key, group, shard_of(key), about=key)


@store.invariant("Appends apply exactly once")
def appends_apply_once(run: Run, event: Event) -> bool:
    """A read has each append that was acknowledged before it began, and has none twice."""
    if not (isinstance(event, Operation) and isinstance(event.reply, Value)):
        return True
    key, text = event.request.key, event.reply.text
    if key == REPEATED_KEY:
        return True
    began_ms = next(each.sent_ms for each in run.operations if each.request == event.request)
    for each in reversed(run.operations):
        if not (isinstance(each.request, Append) and each.request.key == key):
            continue
        count = text.count(each.request.text)
        is_acknowledged = each.reply == Done() and (each.replied_ms or 0) < began_ms
        if count > 1:
            message = "{0} read {1} as {2}, which has {3} more than once."
        elif count == 0 and is_acknowledged:
            message = "{0} read {1} as {2}, without {3}, which {4} had acknowledged."
        else:
            continue
        values = [event.node, key, repr(text), each.request.text[:12], each.node]
        return run.violation(message, *values, about=key, events=[each, event])
    return True


def get(run: Run, key: str) -> Get:
    return Get(key, SCRIPT_CLIENT, len(run.operations) + 1)


def append(run: Run, key: str, client: int = SCRIPT_CLIENT) -> Append:
    sequence = len(run.operations) + 1
    return Append(key, f"[{sequence}]", client, sequence)


def move(run: Run, moves: dict[int, int]) -> None:
    run.call(CONTROLLER, reassigned(run, moves))


def replica(run: Run, group: int) -> NodeId:
    return run.choice([node for node in replicas_of(group) if run.is_up(node)])


def attempt(run: Run, node: NodeId, request: Get | Append, within_ms: int = 300) -> object:
    return run.try_call(node, request, within_ms=within_ms, client=request.client)


def answers(run: Run, node: NodeId, request: Get | Append, wanted: Any) -> bool:
    """Retries a request until it gets a reply of the wanted type, or the time is up."""
    start = run.now_ms
    deadline = run.deadline(PATIENCE_MS)
    while not isinstance(attempt(run, node, request), wanted):
        if run.now_ms > deadline:
            return False
        run.wait(min(2000, 100 + run.now_ms - start))
    return True


def serves(run: Run, request: Get | Append, node: NodeId | None = None) -> bool:
    """Requires the key's owner to carry out a request."""
    key, shard, number = request.key, shard_of(request.key), len(assignments(run)) - 1
    owners = [each[shard] for each in reversed(assignments(run))]
    node = node or replica(run, owners[0])
    if answers(run, node, request, Value | Done):
        return True
    former = [replicas_of(group)[0] for group in owners if group != owners[0]]
    message = "{0} did not serve {1} in 20 s. Its group {2} owns shard {3} in configuration {4}."
    values = [node, key, owners[0], shard, number]
    return run.violation(message, *values, nodes=[node, *former[:1]], about=key)


def refuses(run: Run, key: str, group: int) -> bool:
    node = replica(run, group)
    if answers(run, node, get(run, key), WrongGroup):
        return True
    message = "{0} did not refuse {1} within 20 s, although its group {2} does not own shard {3}."
    return run.violation(message, node, key, group, shard_of(key), about=key)


@store.script("Other shards are refused", only=["SA.refuse", "SB.freeze"])
def other_shards_are_refused(run: Run) -> bool:
    """Within 20 s, a replica serves its group's shards and refuses all others."""
    if run.scenario == "SB.freeze":
        serves(run, get(run, "k0"))
        move(run, {0: 2})
        return refuses(run, "k0", 1)
    return refuses(run, "k2", 1) and refuses(run, "k1", 2)


@store.script("One replica is enough", only=["SA.lagging", "SC.alone"])
def one_replica_is_enough(run: Run) -> bool:
    """A group serves and moves its shards within 20 s while one of its replicas is cut off."""
    lagging, current = replicas_of(1)[:: run.choice([1, -1])]
    serves(run, append(run, "k0"), lagging)
    run.cut(lagging, [CONTROLLER, log_of(1), *run.members])
    if run.scenario == "SC.alone":
        absent, current = replicas_of(2)[:: run.choice([1, -1])]
        run.crash(absent)
        move(run, {0: 2})
    serves(run, append(run, "k0"), current)
    attempt(run, lagging, get(run, "k0"))
    return True


@store.script("A shard moves whole", only=["SB.move", "SB.retry", "SB.return"])
def shard_moves_whole(run: Run) -> bool:
    """Within 20 s, the new owner serves a shard, and then does so without the old owner."""
    last = append(run, "k0")
    serves(run, last)
    if run.scenario == "SB.return":
        # The new owner has a later session of this client than the one that arrives.
        last = append(run, "k2")
        serves(run, last)
    move(run, {0: 2})
    serves(run, Get("k4", SCRIPT_CLIENT + 1, 1))
    if run.scenario != "SB.move":
        serves(run, last)
    if run.scenario == "SB.return":
        serves(run, append(run, "k0"))
        move(run, {0: 1})
    else:
        run.cut(replicas_of(1), replicas_of(2))
    return serves(run, get(run, "k0"))


@store.script("A move survives faults", only=["SC.lost", "SC.restart"])
def move_survives_faults(run: Run) -> bool:
    """If faults interrupt a move, the new owner serves the shard within 20 s after they stop."""
    serves(run, append(run, "k0"))
    old, new = replicas_of(1), replicas_of(2)
    links = run.choice([(old, new), (new, old), (new, [log_of(2)]), (old, [log_of(1)])])
    move(run, {0: 2})
    run.wait(run.choice([0, run.randint(1, 60), run.randint(1, 300)]))
    run.cut(*links, one_way=True)
    run.wait(500)
    for group in (1, 2):
        # These clients never return, so their appends may stay undecided.
        request = append(run, "k0", SCRIPT_CLIENT + group)
        attempt(run, replica(run, group), request, within_ms=200)
    for node in old + new if run.scenario == "SC.restart" else ():
        run.restart(node)
    run.wait(run.choice([300, 300, 3000]))
    run.heal()
    return serves(run, get(run, "k0"))


@store.script("A group catches up", only=["SC.quick"])
def group_catches_up(run: Run) -> bool:
    """After four configurations in quick succession, the last owner serves within 20 s."""
    serves(run, append(run, "k0"))
    slow = replicas_of(run.choice(groups(run)))
    run.cut(slow, run.choice([[CONTROLLER], run.members]))
    for number in range(1, 5):
        if number == 4:
            run.heal()
        owner = run.choice([group for group in groups(run) if group != assignments(run)[-1][0]])
        move(run, {0: owner})
        run.wait(run.choice([0, 300]))
        attempt(run, replica(run, owner), append(run, "k0", SCRIPT_CLIENT + number), within_ms=50)
    return serves(run, get(run, "k0"))


@store.script("Groups can swap shards", only=["SC.swap"])
def groups_can_swap(run: Run) -> bool:
    """If two groups each get a shard of the other, both serve them within 20 s."""
    for moves in [{0: 2, 2: 1}, {0: 1, 2: 2}] * 2:
        serves(run, append(run, "k0"))
        serves(run, append(run, "k2"))
        move(run, moves)
    return True


@store.script("Shards are independent", only=["SD.staying", "SD.arriving"])
def shards_are_independent(run: Run) -> bool:
    """While a group is down, another serves the shards that it keeps or gets from a third."""
    serves(run, append(run, "k1"))
    for node in replicas_of(2):
        run.crash(node)
    if run.scenario == "SD.staying":
        move(run, run.choice([{0: 2}, {2: 1}, {0: 2, 2: 1}]))
    else:
        move(run, run.choice([{1: 3, 2: 3}, {0: 2, 1: 3}]))
    run.wait(1000)
    return serves(run, append(run, "k1")) and serves(run, get(run, "k1"))


@store.script("A large shard moves", only=["SD.delete", "SD.faults"])
def large_shard_moves(run: Run) -> bool:
    """A group accepts a value of 12,000 characters within 20 s, and can hand it over."""
    serves(run, Append(LARGE_KEY, run.random_text(9000), SCRIPT_CLIENT, 1))
    move(run, {0: 2})
    return True


@store.goal("Old owners delete", only=["SD.delete", "SD.faults"])
def old_owners_delete(run: Run) -> bool:
    """20 s after the faults stop, only the large value's owner has over 8,000 bytes on a disk."""
    serves(run, get(run, "k0"))
    deadline = run.deadline(PATIENCE_MS)
    owner = assignments(run)[-1][0]
    for node in run.members:
        while group_of(node) != owner and (size := run.disk_bytes(node)) > 8000:
            if run.now_ms > deadline:
                message = "{0} has {1} bytes on its disk, although group {2} owns {3}."
                return run.violation(
                    message, node, size, owner, LARGE_KEY, nodes=[node], about=LARGE_KEY
                )
            run.wait(500)
    # A disk that is small because it lacks the data does not count.
    for node in run.members:
        run.restart(node)
    return serves(run, get(run, LARGE_KEY))


@store.goal("Every shard is served")
def every_shard_is_served(run: Run) -> bool:
    """Within 20 s after the faults stop, each replica serves the shards that its group owns."""
    # That scenario comes before the step that transfers a shard.
    keys = [] if run.scenario == "SB.freeze" else KEYS[:-1]
    return all(serves(run, get(run, key)) for key in keys)


@store.goal("A replica needs only its log")
def needs_only_its_log(run: Run) -> bool:
    """Once its shard has arrived, either replica serves a key without any other replica."""
    key = "k1" if run.scenario == "SB.freeze" else KEYS[-1]
    node = replica(run, assignments(run)[-1][shard_of(key)])
    start = run.now_ms
    deadline = run.deadline(PATIENCE_MS)
    while run.now_ms <= deadline:
        run.cut(node, run.members)
        reply = attempt(run, node, get(run, key))
        # Between the attempts, unfinished moves can continue.
        run.heal()
        if isinstance(reply, Value):
            return True
        run.wait(min(1000, run.now_ms - start))
    message = "{0} never served {1} in 20 s while it could reach only its log and the controller."
    return run.violation(message, node, key, nodes=[node], about=key)


@store.goal("Equal appends both apply")
def equal_appends_both_apply(run: Run) -> bool:
    """Two appends with different sequences are two operations, even if their texts are equal."""
    # Those scenarios come before the steps that add sessions and transfers.
    if run.scenario in ("SA.refuse", "SB.freeze") or run.randint(0, 3):
        return True
    for _ in range(2):
        serves(run, Append(REPEATED_KEY, "ha", SCRIPT_CLIENT, len(run.operations) + 1))
    serves(run, get(run, REPEATED_KEY))
    read = run.operations[-1]
    if read.reply.text == "haha":
        return True
    message = "A client appended 'ha' to {0} twice, but {1} read it as {2}."
    values = [REPEATED_KEY, read.node, repr(read.reply.text)]
    return run.violation(message, *values, about=REPEATED_KEY)


NETWORK: list[Fault] = ["partition", "loss", "duplication", "delay"]
ALL: list[Fault] = ["crash", "pause", *NETWORK]


def scripted(name: str, title: str, points: int, seeds: int, nodes: list[int] | int = 4) -> None:
    store.scenario(
        name, title, points=points, seeds=seeds, nodes=nodes, clients=0, rounds=1, recovery_ms=1
    )


def random(name: str, title: str, points: int, seeds: int, faults: list[Fault]) -> None:
    nodes = [4] if name.startswith("SA") else [4, 6]
    store.scenario(
        name,
        title,
        points=points,
        seeds=seeds,
        nodes=nodes,
        clients=6,
        faults=faults,
        interval_ms=300,
        recovery_ms=100,
    )


scripted("SA.refuse", "keys of another group", 3, 12)
random("SA.calm", "concurrent clients", 6, 20, [])
scripted("SA.lagging", "a replica is cut off", 4, 12)
random("SA.network", "an unreliable network", 7, 30, NETWORK)
scripted("SB.freeze", "the old owner stops", 3, 12)
scripted("SB.move", "one shard moves", 6, 20)
scripted("SB.retry", "a retry at the new owner", 6, 12)
scripted("SB.return", "a shard comes back", 5, 20)
random("SB.busy", "moves under load", 10, 40, [])
scripted("SC.lost", "messages are lost", 5, 60)
scripted("SC.restart", "both groups restart", 6, 40)
scripted("SC.alone", "one replica per group", 3, 20)
scripted("SC.quick", "configurations pile up", 4, 60, [4, 6])
scripted("SC.swap", "two groups swap shards", 4, 20)
random("SC.faults", "all faults", 10, 100, ALL)
scripted("SD.staying", "shards that stay", 5, 15)
scripted("SD.arriving", "shards that have arrived", 4, 12, 6)
scripted("SD.delete", "the old copy goes", 4, 12)
random("SD.faults", "cleanup under faults", 5, 30, ALL)
