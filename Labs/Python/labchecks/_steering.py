"""The faults that a check injects, and its control of single messages."""

from collections.abc import Callable, Iterable
from typing import TypeAlias

from labchecks import _arguments
from labchecks._events import Sent
from labchecks._scenario import Scenario
from labkit import NodeId
from labkit._values import NODE_NAMES
from labkit.project._project import _listed

Nodes: TypeAlias = str | Iterable[str]
"""A node, a role, or several of these."""

Selection: TypeAlias = type | tuple[type, ...] | Callable[[Sent], object] | None
"""Messages by their class, or by a function. None stands for all."""

_DAY_MS = 86_400_000


def _is_selected(message: Sent, selection: Selection) -> bool:
    if isinstance(selection, type | tuple):
        return isinstance(message.value, selection)
    return selection is None or bool(selection(message))


class Steering:
    """The part of `Run` that is about nodes and links."""

    def __init__(self, scenario: Scenario, count: int, act: Callable[..., list[int]]) -> None:
        self._nodes = list(NODE_NAMES[1 : count + 1])
        self.members = self._nodes[len(scenario.program.provided) :]
        self.now_ms = 0.0
        self._messages: list[Sent] = []
        self._scenario = scenario
        self._act = act
        self._up_mask = 0

    @property
    def messages(self) -> list[Sent]:
        """The messages that have been sent so far."""
        self._require_messages()
        return self._messages

    def nodes(self, role: str) -> list[NodeId]:
        """The nodes that run one of the student's programs."""
        if role not in self._scenario.program.roles:
            raise ValueError(f"the roles are {list(self._scenario.program.roles)}, not {role!r}")
        return [node for node in self.members if self.role(node) == role]

    def role(self, node: NodeId) -> str:
        """The name of a node's program, or the label of a provided node."""
        return self._scenario.role_of(self._number(node))

    def is_up(self, node: NodeId) -> bool:
        """Whether a node is running or paused."""
        return bool(self._up_mask >> (self._number(node) - 1) & 1)

    def crash(self, node: Nodes) -> None:
        """Stops a node, which loses all but its disk."""
        for number in self._numbers(node):
            self._act("crash", number)

    def restart(self, node: Nodes) -> None:
        """Starts a node, after crashing it if it is up."""
        for number in self._numbers(node):
            self._act("crash", number)
            self._act("restart", number)

    def crash_in_writes(self, node: Nodes, count: int = 1) -> None:
        """Crashes a node in each of its next `count` handlers that persist, between two effects.

        It restarts at once. This ends with the check, or when it is called with a count of 0.
        """
        for number in self._numbers(node):
            self._act("restartInWrites", number, _arguments.whole("count", count, 0, 1000))

    def pause(self, node: Nodes) -> None:
        """Makes a node's messages, requests and timers wait, until `resume` or the check ends."""
        for number in self._numbers(node):
            self._act("pause", number)

    def resume(self, node: Nodes) -> None:
        """Ends a pause."""
        for number in self._numbers(node):
            self._act("resume", number)

    def set_clock(self, node: Nodes, offset_ms: int) -> None:
        """Makes a wall clock jump to the true time plus an offset of up to a day either way.

        Timers and uptime are not affected. The clock jumps back when the check ends.
        """
        offset = _arguments.whole("offset_ms", offset_ms, -_DAY_MS, _DAY_MS)
        for number in self._numbers(node):
            self._act("setClock", number, offset)

    def cut(self, senders: Nodes, receivers: Nodes, *, one_way: bool = False) -> None:
        """Loses all messages between two groups of nodes, until `heal`."""
        links = [(a, b) for a, b in self._links(senders, receivers, one_way) if a != b]
        self._act("cut", [a for a, _ in links], [b for _, b in links])

    def heal(self) -> None:
        """Repairs every link that is cut."""
        self._act("heal")

    def hold(self, senders: Nodes, receivers: Nodes, *, one_way: bool = False) -> None:
        """Keeps the messages between two groups in flight, until `release` or the check ends."""
        self._set_held(self._links(senders, receivers, one_way), is_held=True)

    def release(
        self, senders: Nodes | None = None, receivers: Nodes | None = None, *, one_way: bool = False
    ) -> None:
        """Ends a hold, by default on all links. The messages that have waited arrive at once."""
        self._set_held(self._links(senders, receivers, one_way), is_held=False)

    def held(
        self, which: Selection = None, *, sender: Nodes | None = None, receiver: Nodes | None = None
    ) -> list[Sent]:
        """The messages on held links, the oldest first, and each once per copy."""
        return self._await_held(0, which, sender, receiver)

    def wait_for_message(
        self,
        which: Selection = None,
        *,
        sender: Nodes | None = None,
        receiver: Nodes | None = None,
        within_ms: float = 1000,
    ) -> Sent | None:
        """Lets time pass until such a message is held, and returns the oldest. None if none is."""
        end_ms = self.now_ms + _arguments.milliseconds(within_ms)
        found = self._await_held(0, which, sender, receiver)
        while not found and self.now_ms < end_ms:
            found = self._await_held(end_ms - self.now_ms, which, sender, receiver)
        return found[0] if found else None

    def deliver(self, message: Sent) -> None:
        """Lets a held message arrive, and then 1 ms pass."""
        on_link = self._held_beside(message)
        if self._scenario.is_fifo and on_link[0] is not message:
            raise ValueError("on a FIFO link, only the oldest held message can be delivered")
        self._act("deliver", message._index)

    def drop(self, message: Sent) -> None:
        """Loses a held message."""
        self._held_beside(message)
        self._act("drop", message._index)

    def duplicate(self, message: Sent) -> None:
        """Adds a copy of a held message, so that it can be delivered once more."""
        self._held_beside(message)
        self._act("duplicate", message._index)

    def _held_beside(self, message: Sent) -> list[Sent]:
        """The held messages on the link of one that must be held."""
        if not isinstance(message, Sent):
            raise TypeError(f"it needs a message from held or wait_for_message, not {message!r}")
        on_link = self.held(sender=message.sender, receiver=message.receiver)
        if message not in on_link:
            raise ValueError("this message is not held. It has arrived, or its link is not held")
        return on_link

    def _set_held(self, links: list[tuple[int, int]], *, is_held: bool) -> None:
        self._require_messages()
        self._act("hold", [a for a, _ in links], [b for _, b in links], is_held)

    def _await_held(
        self, ms: float, which: Selection, sender: Nodes | None, receiver: Nodes | None
    ) -> list[Sent]:
        self._require_messages()
        senders = {NODE_NAMES[number] for number in self._numbers(sender)}
        receivers = {NODE_NAMES[number] for number in self._numbers(receiver)}
        indices = self._act("awaitHeld", _arguments.milliseconds(ms))
        return [
            each
            for each in map(self._messages.__getitem__, indices)
            if each.sender in senders and each.receiver in receivers and _is_selected(each, which)
        ]

    def _require_messages(self) -> None:
        if not self._scenario.sees_messages:
            raise RuntimeError("to see or steer messages, declare a check with sees_messages=True")

    def _links(
        self, senders: Nodes | None, receivers: Nodes | None, one_way: bool
    ) -> list[tuple[int, int]]:
        targets = self._numbers(receivers)
        links = [(a, b) for a in self._numbers(senders) for b in targets]
        return links if one_way else links + [(b, a) for a, b in links]

    def _numbers(self, nodes: Nodes | None) -> list[int]:
        """None stands for all nodes."""
        roles = self._scenario.program.roles
        names = self._nodes if nodes is None else _listed(nodes)
        groups = [self.nodes(name) if name in roles else [name] for name in names]
        return [self._number(node) for group in groups for node in group]

    def _number(self, node: NodeId) -> int:
        if node not in self._nodes:
            raise ValueError(f"this run has the nodes 'n1' to {self._nodes[-1]!r}, not {node!r}")
        return int(node[1:])
