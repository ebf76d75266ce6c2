"""Answers the engine's questions about a project. `lab read languages` specifies them."""

from collections.abc import Mapping
from copy import deepcopy
from typing import Any

from labkit import _errors, _sources
from labkit._codec import decode, encode
from labkit._reflection import is_plain_class
from labkit._values import NODE_NAMES, NodeId
from labkit._wire import Maybe, Reader, pack
from labkit.project._project import Project
from labkit.project._views import Client, Cluster, Operation, node_number
from labkit.project.history import Entry

_BEGIN, _CHECK, _NEXT_REQUEST, _RECORD_REPLY, _HISTORY, _FROM_JSON, _TO_JSON = range(8, 15)
_SAVE_MEMORY, _RESTORE_MEMORY = 15, 16


def _kind(value: object) -> str:
    is_record = is_plain_class(type(value)) or hasattr(value, "_fields")
    return type(value).__name__ if is_record else ""


class ProjectRun:
    """A project, and the state of its current run. `nodes` are the host's, by number."""

    def __init__(
        self, project: object, nodes: Mapping[int, tuple[Any, ...]], modules: list[str]
    ) -> None:
        if not isinstance(project, Project):
            raise _errors.wrong_result("make_project()", "Project", project)
        self._project: Project[Any] = project
        self._nodes = nodes
        self._modules = modules
        self._begin(0)

    def make_node(self, node_id: NodeId, members: list[NodeId]) -> object:
        """Creates a node that is about to start."""
        self._up_mask: int | None = None
        return self._project._make_node(node_id, members)

    def answer(self, operation: int, number: int, first: int, second: int, body: bytes) -> bytes:
        """The result of one operation."""
        if operation == _CHECK:
            return self._check(number, first, second)
        if operation == _BEGIN:
            return self._begin(first)
        if operation == _NEXT_REQUEST:
            return pack(Maybe(self._next_request(Reader(body))))
        if operation == _RECORD_REPLY:
            reply = decode(body)
            if first:
                self._cluster.operations[first - 1].reply = reply
            return pack(_kind(reply))
        if operation == _HISTORY:
            return pack([Maybe(self._entry(each)) for each in self._cluster.operations])
        if operation == _SAVE_MEMORY:
            return pack(self._save_memory())
        if operation == _RESTORE_MEMORY:
            memories, replies = self._saved[first]
            self._memories = deepcopy(memories)
            for each, reply in zip(self._cluster.operations, replies, strict=True):
                each.reply = reply
            return b""
        return self._convert(operation, body)

    def _save_memory(self) -> int:
        from labkit._fingerprint import fingerprint

        memory = (self._memories, [each.reply for each in self._cluster.operations])
        number = self._saved_ids.setdefault(fingerprint(memory), len(self._saved))
        if number == len(self._saved):
            self._saved.append(deepcopy(memory))
        return number

    def _begin(self, count: int) -> bytes:
        project = self._project
        self._cluster: Cluster[Any] = Cluster(list(NODE_NAMES[1 : count + 1]))
        self._memories = [deepcopy(check.memory) for check in project._checks]
        self._up_mask = None
        self._saved: list[tuple[list[object], list[object]]] = []
        self._saved_ids: dict[bytes, int] = {}
        checks = [(check.name, check.is_goal) for check in project._checks]
        return pack((checks, project._scenarios, project._history_models))

    def _check(self, index: int, up_mask: int, now: int) -> bytes:
        cluster, check, memory = self._cluster, self._project._checks[index], self._memories[index]
        if up_mask != self._up_mask:
            self._up_mask = up_mask
            up = [n for n in range(1, len(cluster.members) + 1) if up_mask >> (n - 1) & 1]
            cluster._running = {NODE_NAMES[n]: self._nodes[n][0] for n in up}
        cluster.now_ms = now / 1000
        try:
            holds = check.holds(cluster) if memory is None else check.holds(cluster, memory)
        except AssertionError as error:
            lines = [f"assert, src/{line.path}:{line.number}" for line in _sources.origin(error)]
            holds = cluster.violation(str(error) or "".join(lines[:1]))
        if cluster._reported is None:
            if holds is True:
                return b""
            if holds is not False:
                name = getattr(check.holds, "__name__", check.name)
                raise _errors.wrong_result(f"{name}()", "True | False", holds)
            cluster.violation("")
        reported, cluster._reported = cluster._reported, None
        return pack(reported)

    def _next_request(self, turn: Reader) -> tuple[int, bytes, str] | None:
        scenario = turn.text()
        sender, unique, node, seed = (turn.integer() for _ in range(4))
        operations = self._cluster.operations
        previous = next((each for each in reversed(operations) if each.client == sender), None)
        members = list(self._cluster.members)
        client = Client(
            scenario,
            sender,
            unique,
            NODE_NAMES[node],
            seed,
            bool(turn.unsigned()),
            members,
            previous,
        )
        request = self._project._make_request(client)
        if request is None:
            return None
        data = encode(request)
        operations.append(Operation(sender, client.node, decode(data)))
        return node_number("client.node", client.node), data, _kind(request)

    def _entry(self, operation: Operation) -> Entry | None:
        entry = self._project._make_entry(operation.request, operation.reply)
        if entry is not None and not isinstance(entry, Entry):
            name = getattr(self._project._make_entry, "__name__", "")
            raise _errors.wrong_result(f"{name}()", "history.ok([...]) | None", entry)
        return entry

    def _convert(self, operation: int, body: bytes) -> bytes:
        # Only a live cluster needs it, and every import delays each test run.
        from labkit.project import _json

        if operation == _TO_JSON:
            return pack(_json.dumps(decode(body)))
        try:
            return pack((encode(_json.loads(body, self._modules)), ""))
        except Exception as error:
            return pack((b"", str(error)))
