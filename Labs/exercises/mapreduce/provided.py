"""The file store. It never crashes. Only the checks use its requests and outputs."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass

from labkit import Disk, NodeId, Token
from labkit.exercise import ExerciseContext, ExerciseNode

from mapreduce import contract
from mapreduce.contract import Append, Appended, Contents, Read, Rename, Renamed


def words_in(lines: Iterable[str]) -> set[str]:
    return set(re.findall("[a-z]+", " ".join(lines)))


@dataclass(frozen=True)
class Load:
    inputs: dict[str, list[str]]
    outputs: list[str]
    read_ms: dict[str, int]
    intermediate_read_ms: int


# Skips some different requests of a kind, and slows the next `count`. Replies at the first of them.
# All reads for one task count as one request.
@dataclass(frozen=True)
class Watch:
    phase: str
    kind: str
    skip: int = 0
    slow_ms: int = 0
    count: int = 1


@dataclass(frozen=True)
class Seen:
    node: NodeId


@dataclass(frozen=True)
class Reading:
    worker: NodeId
    files: dict[str, list[str]]
    # Empty unless a file is an input or has words of the current job.
    phase: str
    # The input's or partition's number. None unless the files belong to one task.
    task: int | None
    # Whether the worker only reads back what it has just written.
    is_read_back: bool
    slow_ms: int


@dataclass(frozen=True)
class Changed:
    worker: NodeId
    name: str
    lines: list[str]


@dataclass(frozen=True)
class TooManyLines:
    worker: NodeId
    name: str
    count: int


class Store(
    ExerciseNode,
    requests={Load: Seen, Watch: Seen},
    outputs=[Reading, Changed, TooManyLines],
    messages=[Read, Contents, Append, Appended, Rename, Renamed],
):
    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.files: dict[str, list[str]] = defaultdict(list)
        # By worker: the phase of its latest task, and its open requests with their durations.
        self.phases: dict[NodeId, str] = defaultdict(str)
        self.queues: dict[NodeId, list[tuple[object, int]]] = defaultdict(list)
        # By worker: the files that it has changed since its latest read, and the batch before that.
        self.writing: dict[NodeId, set[str]] = defaultdict(set)
        self.written: dict[NodeId, set[str]] = defaultdict(set)

    def start(self, disk: Disk, context: ExerciseContext) -> None:
        self.begin_job(Load({}, [], {}, 0))
        self.watch = Watch("", "")

    def handle(self, request: Load | Watch, token: Token, context: ExerciseContext) -> None:
        self.watch = request if isinstance(request, Watch) else Watch("", "")
        self.watched: list[object] = []
        self.token = token
        if isinstance(request, Load):
            self.begin_job(request)
            context.reply(Seen(context.id), token)

    def begin_job(self, load: Load) -> None:
        self.load = load
        self.files.update(load.inputs)
        self.words = words_in(line for lines in load.inputs.values() for line in lines)
        self.changed: set[str] = set()

    def receive(self, message: object, sender: NodeId, context: ExerciseContext) -> None:
        if sender == contract.COORDINATOR:
            return
        if isinstance(message, Append) and len(message.lines) > contract.MAX_APPEND_LINES:
            context.output(TooManyLines(sender, message.name, len(message.lines)))
            return
        if isinstance(message, Read):
            ms = self.begin_read(message.names, sender, context)
            message = Contents(message.names, sum(map(self.files.__getitem__, message.names), []))
        else:
            ms = self.slowdown(type(message).__name__, message, sender, context)
        self.queues[sender].append((message, ms))
        if len(self.queues[sender]) == 1:
            context.set_timer(sender, ms)

    def begin_read(self, names: list[str], worker: NodeId, context: ExerciseContext) -> int:
        """Reports a read, and returns its duration. Only the job's data takes time to read."""
        if self.writing[worker]:
            self.written[worker] = self.writing.pop(worker)
        inputs = [name for name in names if name in self.load.inputs]
        intermediate = {name: words for name in names if (words := self.intermediate_words(name))}
        work = set(inputs) | (intermediate.keys() - self.written[worker])
        phase, task = self.task_of(inputs, set().union(*intermediate.values()))
        slow_ms = 0
        if phase:
            self.phases[worker] = phase
            slow_ms = self.slowdown("Read", names if task is None else task, worker, context)
        files = {name: self.files[name] for name in names}
        is_read_back = bool(intermediate) and not work
        context.output(Reading(worker, files, phase, task, is_read_back, slow_ms))
        default_ms = self.load.intermediate_read_ms
        return slow_ms + sum(self.load.read_ms.get(name, default_ms) for name in work)

    def intermediate_words(self, name: str) -> set[str]:
        is_intermediate = name in self.changed and name not in self.load.outputs
        return words_in(self.files[name]) & self.words if is_intermediate else set()

    def task_of(self, inputs: list[str], words: set[str]) -> tuple[str, int | None]:
        """The phase and the task that read these inputs, or these words of intermediate files."""
        if inputs:
            return "map", list(self.load.inputs).index(inputs[0])
        partitions = {contract.partition_of(word, len(self.load.outputs)) for word in words}
        return "reduce" if words else "", min(partitions) if len(partitions) == 1 else None

    def slowdown(self, kind: str, request: object, worker: NodeId, context: ExerciseContext) -> int:
        """Applies the watch to a request, and returns how much longer the request takes."""
        is_watched = (self.phases[worker], kind) == (self.watch.phase, self.watch.kind)
        if not is_watched or request in self.watched:
            return 0
        self.watched.append(request)
        number = len(self.watched) - self.watch.skip
        if number == 1:
            context.reply(Seen(worker), self.token)
        return self.watch.slow_ms if 1 <= number <= self.watch.count else 0

    def timer_fired(self, worker: str, context: ExerciseContext) -> None:
        message, _ = self.queues[worker].pop(0)
        changes: dict[str, list[str]] = {}
        if isinstance(message, Append):
            changes = {message.name: self.files[message.name] + message.lines}
            message = Appended(message.name)
        elif isinstance(message, Rename):
            changes = {message.source: [], message.target: self.files[message.source]}
            message = Renamed(message.source)
        self.files.update(changes)
        self.changed.update(changes)
        self.writing[worker].update(changes)
        for name, lines in reversed(changes.items()):
            context.output(Changed(worker, name, lines))
        context.send(message, worker)
        if self.queues[worker]:
            context.set_timer(worker, self.queues[worker][0][1])
