"""The stages, checks and scenarios. Students get this file. See: lab read exercises"""

from labchecks import Client, Event, Exercise, Operation, Run

from newexercise.contract import NextId, ServerNode

# In one seed of 16, a crash or a partition lasts for two minutes.
exercise = Exercise("Unique ids", outage_ms=120_000)
exercise.stage("XA", "Ids without coordination", minutes=20)
# The name is the key in the starter's programs.py.
server = exercise.program("server", ServerNode)


# What a client sends next. It goes to a random node unless you set client.node.
@server.workload
def next_request(run: Run, client: Client) -> NextId:
    # Unlike randint, value often repeats itself. So in some seeds, all clients ask the same node.
    client.node = run.members[client.value(0, len(run.members) - 1)]
    return NextId()


# Called at every reply and output. Students read the docstring as the requirement.
@server.invariant("Ids are unique")
def ids_are_unique(run: Run, event: Event) -> bool:
    """No two replies have the same id."""
    if not isinstance(event, Operation):
        return True
    issued = event.reply.id
    first = run.memory.setdefault(issued, event)
    if first is not event:
        message = "{0} issued the id {1}, which {2} had issued before."
        return run.violation(message, event.node, issued, first.node, events=[first, event])
    return True


# Called before the random faults, to set up a situation that they would rarely reach.
@server.script("Ids survive a crash", only="XA.crashes")
def ids_survive_a_crash(run: Run) -> bool:
    """Ids stay unique if a node crashes while it issues one, however long it is then down."""
    # With fixed roles, code that works only at some nodes would pass.
    node, other, *_ = run.shuffled(run.members)
    # Name a range instead of a constant, because bugs hide behind caps. Some seeds use its ends.
    for _ in range(run.quantity("earlier ids", usual=0, low=0, high=300)):
        run.try_call(node, NextId(), within_ms=50)
    run.crash_in_writes(node)
    run.try_call(node, NextId(), within_ms=50)
    run.crash(node)
    # In some seeds, the random faults continue from here.
    run.hand_over(node)
    run.wait_varied()
    run.restart(node)
    for each in (node, other):
        run.try_call(each, NextId(), within_ms=50)
    return True


# Called after the faults have stopped. It keeps nodes that do nothing from passing.
@server.goal("Ids are available")
def ids_are_available(run: Run) -> bool:
    """A node issues an id within 1 s, even if it can reach no other node."""
    run.cut(run.members, run.members)
    for node in run.members:
        run.call(node, NextId(), within_ms=1000)
    return True


server.scenario("XA.partitions", "the network splits", points=4, faults=["partition", "loss"])
server.scenario("XA.crashes", "nodes crash and restart", points=6, faults=["crash"])
