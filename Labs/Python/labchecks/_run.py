"""One run, as the checks see and steer it."""

import base64
import math
from collections.abc import Callable, Iterable
from typing import Any, Literal

from labchecks import _arguments, _link
from labchecks._choices import Choices
from labchecks._events import AnyEvent, Operation, Output, Received, Sent
from labchecks._notation import Notation
from labchecks._scenario import Scenario
from labchecks._steering import Nodes, Steering
from labkit import NodeId
from labkit._wire import Maybe
from labkit.project._project import _listed

# A reply with such a text still fits the contract's 64 KiB.
_MAX_TEXT_BYTES = 45_000
_MAX_VARIED_WAIT_MS = 10_000
_MAX_QUANTITY = 10**12


class Finding(BaseException):
    """Ends a check that has found a violation. Its arguments are those of `CheckFinding`."""


class HandOver(BaseException):
    """Ends a script early. Its arguments are those of `CheckAnswer.handOver`."""


class Run(Steering, Choices):
    """Keep what must last for a run in `memory`, because one process has many runs.

    Only scripts, goals and budgets can call the methods that act.
    """

    def __init__(
        self,
        scenario: Scenario,
        count: int,
        seed: int,
        has_outage: bool,
        notation: Notation,
        act: Callable[..., list[int]],
    ) -> None:
        super().__init__(scenario, count, act)
        self.scenario = scenario.id
        self.operations: list[Operation] = []
        self.outputs: list[Output] = []
        self.memory: dict[Any, Any] = {}
        self.message_count = 0
        self._seed = self._run_seed = seed
        self._has_outage = has_outage
        self._notation = notation
        self._is_in_script = False
        self._quantities: dict[tuple[str, int, int, int], int] = {}
        # What a violation is about, unless it says otherwise.
        self._latest: AnyEvent | None = None

    def name_of(self, value: object) -> str:
        """What the student's language calls a request, reply, output or message of this kind."""
        return self._notation.name(type(value))

    def quantity(self, name: str, usual: int, low: int, high: int) -> int:
        """A count, size or duration from a range. It is the same throughout a run.

        Of every 16 seeds, one gets `low`, one `high`, three any value between, and the rest
        `usual`. Quantities with different names are drawn independently.
        """
        _arguments.whole("low", low, -_MAX_QUANTITY, _MAX_QUANTITY)
        _arguments.whole("high", high, low, _MAX_QUANTITY)
        key = (str(name), _arguments.whole("usual", usual, low, high), low, high)
        if key not in self._quantities:
            _link.send(("quantity", *key))
            _, reader = _link.receive()
            self._quantities[key] = reader.integer()
        return self._quantities[key]

    def violation(
        self,
        message: str,
        *values: object,
        nodes: Iterable[NodeId] = (),
        about: object = None,
        events: Iterable[AnyEvent] = (),
        blame: AnyEvent | None = None,
    ) -> Literal[False]:
        """Fails the check at once. `{0}` in the message stands for the first value.

        The failure screen prefers the `nodes`, the key or value that it is `about`, and the
        `events`. By default, that is the event of an invariant, or the check's last request.
        It marks the handler of the event to `blame`, by default that of an invariant's message.
        """
        shown = list(events) or ([self._latest] if self._latest else [])
        if isinstance(self._latest, Sent | Received):
            blame = blame or self._latest
        if blame and blame not in shown:
            shown.append(blame)
        named = _listed(nodes) or [event.node for event in reversed(shown)] or self.members
        raise Finding(
            str(message),
            [self._notation.text(value) for value in values],
            # A student's reply may name a node that does not exist.
            [self._number(node) for node in dict.fromkeys(named) if node in self._nodes],
            Maybe(None if about is None else str(about)),
            [self._witness(event) for event in shown],
            Maybe(blame._record if blame and blame._record else None),
        )

    def send(self, node: NodeId, request: object, *, client: int | None = None) -> Operation:
        """Sends a request without waiting. By default, its client is not one of the workload's."""
        sender = self._scenario.plan["clients"] + 1 if client is None else client
        action = self._record(_arguments.whole("client", sender, 1, 1000), node, request)
        operation = self._latest = self.operations[-1]
        self._act(*action)
        return operation

    def call(
        self, node: NodeId, request: object, *, within_ms: float = 1000, client: int | None = None
    ) -> Any:
        """Sends a request, and returns its reply. Without one in time, the student fails."""
        if not self.is_up(node):
            raise ValueError(f"{node} is down, so it cannot reply. Ask run.is_up first")
        operation = self.send(node, request, client=client)
        self._act("awaitReply", _arguments.milliseconds(within_ms), True)
        return operation.reply

    def try_call(
        self, node: NodeId, request: object, *, within_ms: float = 500, client: int | None = None
    ) -> Any:
        """Like `call`, but returns None if there is no reply in time."""
        operation = self.send(node, request, client=client)
        self._act("awaitReply", _arguments.milliseconds(within_ms), False)
        return operation.reply

    def wait(self, ms: float) -> None:
        """Lets simulated time pass."""
        self._act("wait", _arguments.milliseconds(ms))

    def wait_varied(self, max_ms: int | None = None) -> None:
        """Waits for anything from no time to `max_ms`. Shrinking may shorten that.

        By default it waits up to 10 s, or for the scenario's `outage_ms` in the seeds with that.
        """
        if max_ms is None and self._has_outage:
            self._act("waitAnyLength", 1000 * (self._scenario.outage_seconds or 0))
            return
        limit = _arguments.milliseconds(_MAX_VARIED_WAIT_MS if max_ms is None else max_ms)
        divisor = self.choice([1, 1, 4, 16, 128, limit + 1])
        self._act("waitAnyLength", self.randint(0, limit // divisor))

    def hand_over(self, nodes: Nodes = (), *, rounds: int = 4) -> None:
        """In one seed of four, ends the scripts here, and starts rounds that aim at the nodes.

        Its crashes and cuts stay in effect. In a scenario without `faults`, it does nothing.
        """
        if not self._is_in_script:
            raise RuntimeError("only a script can hand over")
        numbers = self._numbers(nodes)
        _arguments.whole("rounds", rounds, 1, 1000)
        if self._scenario.plan["faults"] and self.randint(0, 3) == 0:
            raise HandOver(numbers, rounds)

    def deadline(self, ms: float) -> float:
        """The time in `ms` from now. If the check fails then, the screen shows what repeats."""
        self._act("expectWait", _arguments.milliseconds(ms))
        return self.now_ms + ms

    def disk_bytes(self, node: NodeId) -> int:
        """The size of the values that a node has persisted."""
        return self._act("weighDisks")[self._number(node)]

    def message_sizes(self, ms: float) -> list[int]:
        """Lets time pass, and returns the size of each message that was sent meanwhile."""
        return self._act("weighMessages", _arguments.milliseconds(ms))

    def random_text(self, size: int) -> str:
        """A text that takes at least `size` bytes in any encoding, also when it is compressed."""
        words = math.ceil(_arguments.whole("size", size, 1, _MAX_TEXT_BYTES) / 6)
        data = b"".join(self.randint(0, 2**48 - 1).to_bytes(6, "big") for _ in range(words))
        return base64.b64encode(data).decode()

    def _record(self, client: int, node: NodeId, request: object) -> tuple[object, ...]:
        """Adds an operation, and returns the action that sends it."""
        number = self._number(node)
        codec = self._scenario.codecs_of(number).request
        body = codec.write(request)
        self.operations.append(Operation(client, node, codec.read(body), self.now_ms))
        return "send", client, number, body

    def _witness(self, event: AnyEvent) -> tuple[object, ...]:
        """As `CheckFinding.Event` has it."""
        if isinstance(event, Output):
            return "output", self._number(event.node), round(event.time_ms * 1000)
        if not isinstance(event, Operation):
            return "record", event._record
        replied = None if event.replied_ms is None else round(event.replied_ms * 1000)
        return "operation", event.client, round(event.sent_ms * 1000), Maybe(replied)
