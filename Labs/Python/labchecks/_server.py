"""Answers `lab`'s questions by calling the author's functions."""

import json
import os
import signal
import sys
from collections.abc import Callable, Iterable
from functools import cache
from typing import Any, NoReturn, TypeAlias, TypeVar

from labchecks import _globals, _link, _loading
from labchecks._events import AnyEvent, Client, Event, Output, Received, Restart, Sent
from labchecks._files import FileAccess
from labchecks._notation import Notation
from labchecks._provided import MALFORMED, ProvidedNode
from labchecks._run import Finding, HandOver, Run
from labchecks._scenario import DeclaredProgram
from labkit._values import NODE_NAMES
from labkit._wire import Maybe, Reader
from labkit.exercise._formats import tag_of
from labkit.project.history import Entry

_Answer: TypeAlias = tuple[object, ...]
_T = TypeVar("_T")

_DONE: _Answer = ("done",)
_MAX_SECONDS = 10
# The limit ends a loop in a check. It grows with the run, because a script may act on each event.
_MAX_ACTIONS = 20_000
_ACTIONS_PER_EVENT = 10
# A check that runs out of time among so many events has too much to read. It is not in a loop.
_EVENTS_OF_BUSY_RUN = 5_000
# How many held messages a run may list in all.
_MAX_LISTED_MESSAGES = 2_000_000


class _Abandoned(BaseException):
    """`lab` has begun another run while a check was waiting. The argument is its question."""


class _Overloaded(BaseException):
    """The student's nodes have produced more events than the checks can examine."""


def _list(reader: Reader, element: Callable[[], _T]) -> list[_T]:
    return [element() for _ in iter(reader.byte, 0)]


def _decoded(read: Callable[[bytes], Any], body: bytes) -> Any:
    """None if a node has sent something else."""
    try:
        return read(body)
    except Exception:
        return None


@cache
def _notation_of(program: DeclaredProgram, language: str) -> Notation:
    cases: list[type] = []
    for declared in (codecs.declared for codecs in program.codecs):
        cases += [*declared.replies, *declared.outputs, *declared.messages]
        cases += [reply for replies in declared.replies.values() for reply in replies]
    return Notation(language, cases)


class Server:
    """Each question is answered by the method with its name."""

    def __init__(self) -> None:
        self._paths: list[str] = []
        # The author's function that is running, or has returned last.
        self._function: object = None
        self._may_act = False
        self._event_count = 0

    def serve(self) -> NoReturn:
        # On Ctrl-C, `lab` ends this process.
        signal.signal(signal.SIGINT, signal.SIG_IGN)
        signal.signal(signal.SIGVTALRM, self._time_out)
        signal.pthread_sigmask(signal.SIG_UNBLOCK, [signal.SIGVTALRM])
        sys.stdout = sys.stderr
        while True:
            try:
                self._answer(*_link.receive())
            except _Abandoned as abandoned:
                self._answer("begin", abandoned.args[0])

    def _answer(self, question: str, reader: Reader) -> None:
        signal.setitimer(signal.ITIMER_VIRTUAL, _MAX_SECONDS)
        self._may_act = question == "check"
        try:
            _link.send(getattr(self, question)(reader))
        except _Overloaded:
            _link.send(("overloaded", self._event_count))
        except (Exception, SystemExit, Finding) as error:
            _link.send(("error", _loading.located(error, self._paths, self._function)))

    def _time_out(self, *_: object) -> NoReturn:
        if self._event_count >= _EVENTS_OF_BUSY_RUN:
            raise _Overloaded
        raise TimeoutError(f"no return after {_MAX_SECONDS} s of processor time")

    def _act(self, *action: object) -> list[int]:
        """Has `lab` carry out an action, and answers its questions meanwhile."""
        if not self._may_act:
            raise RuntimeError("only a script, a goal or a budget can act on the run")
        self._actions += 1
        if self._actions > _MAX_ACTIONS + _ACTIONS_PER_EVENT * self._event_count:
            raise RuntimeError(f"over {_MAX_ACTIONS} actions in one run. Give this loop a deadline")
        waiting = self._function, self._run._latest
        _link.send(("action", *action))
        while True:
            question, reader = _link.receive()
            if question == "resume":
                break
            if question == "begin":
                raise _Abandoned(reader)
            self._answer(question, reader)
        self._function, self._run._latest = waiting
        self._may_act = True
        self._update(reader)
        numbers = _list(reader, reader.integer)
        self._listed_count += len(numbers) if action[0] == "awaitHeld" else 0
        if self._listed_count > _MAX_LISTED_MESSAGES:
            raise _Overloaded
        return numbers

    def _update(self, reader: Reader) -> Run:
        run = self._run
        run.now_ms = reader.integer() / 1000
        run._up_mask = reader.unsigned()
        run.message_count = reader.integer()
        self._record = reader.integer()
        return run

    def _call(self, function: Any, *arguments: object) -> Any:
        self._function = function
        return function(*arguments, **self._run._scenario.arguments_of(function))

    def _malformed(self, node: int, value: object, allowed: Iterable[type]) -> _Answer:
        notation = self._run._notation
        found = Maybe(None if value is None else notation.text(value))
        return "malformed", node, found, " | ".join(map(notation.name, allowed)) or "-"

    def _run_check(self, index: int, *events: AnyEvent) -> _Answer:
        check, run = self._exercise._declarations.checks[index], self._run
        # An invariant also runs while a script waits.
        was_in_script, run._is_in_script = run._is_in_script, check.kind == "script"
        try:
            holds = self._call(check.holds, run, *events)
            if holds is False:
                run.violation("")
        except Finding as finding:
            return "violation", index, *finding.args
        except HandOver as hand_over:
            return "handOver", *hand_over.args
        finally:
            run._is_in_script = was_in_script
        if holds is not True:
            raise TypeError(f"a check must return True or False, not {holds!r}")
        return _DONE

    def load(self, reader: Reader) -> _Answer:
        name = reader.text()
        self._paths = _list(reader, reader.text)
        self._sources = dict(zip(self._paths, _list(reader, reader.text), strict=True))
        os.chdir(reader.text())
        self._access = FileAccess(os.getcwd())
        self._exercise = _loading.load(name, self._sources, self._access)
        self._globals = _globals.snapshot(self._sources)
        return "manifest", json.dumps(self._exercise._manifest()).encode()

    def begin(self, reader: Reader) -> _Answer:
        scenario = self._exercise._declarations.scenarios[reader.text()]
        self._access.enter(is_private=scenario.is_private)
        program = self._program = scenario.program
        count, seed, has_outage = reader.integer(), reader.integer(), bool(reader.byte())
        notation = _notation_of(program, reader.text())
        run = self._run = Run(scenario, count, seed, has_outage, notation, self._act)
        self._actions = self._event_count = self._listed_count = 0
        self._invariants: dict[type, list[int]] = {}
        for index, check in enumerate(self._exercise._declarations.checks):
            for kind in check.events if check.applies_to(scenario) else ():
                self._invariants.setdefault(kind, []).append(index)
        self._provided = {
            number: ProvidedNode(kind, NODE_NAMES[number], run.members, scenario.codecs_of(number))
            for number, kind in enumerate(program.provided.values(), 1)
        }
        return _DONE

    def turn(self, reader: Reader) -> _Answer:
        run = self._update(reader)
        reader.text()
        sender, unique, node, seed = (reader.integer() for _ in range(4))
        previous = next((each for each in reversed(run.operations) if each.client == sender), None)
        client = Client(sender, unique, NODE_NAMES[node], seed, previous, run._run_seed)
        if len(self._program.roles) > 1 and not self._takes_requests(client.node):
            client.node = client.choice(list(filter(self._takes_requests, run.members)))
        request = self._call(run._scenario.workload or self._program.workload, run, client)
        return _DONE if request is None else ("action", *run._record(sender, client.node, request))

    def _takes_requests(self, node: str) -> bool:
        return bool(self._run._scenario.codecs_of(self._run._number(node)).declared.replies)

    def observe(self, reader: Reader) -> _Answer:
        run = self._update(reader)
        node, number, body = reader.integer(), reader.integer(), reader.raw()
        codecs = run._scenario.codecs_of(node)
        event: Event
        if number:
            event = run.operations[number - 1]
            allowed = codecs.declared.replies[type(event.request)]
            value = event.reply = _decoded(codecs.reply.read, body)
            event.replied_ms = run.now_ms
        elif node in self._provided and body.startswith(MALFORMED):
            return self._malformed(body[1], None, codecs.declared.messages)
        else:
            allowed = codecs.declared.outputs
            value = _decoded(codecs.output.read, body)
            event = Output(NODE_NAMES[node], value, run.now_ms)
            run.outputs.append(event)
        if not isinstance(value, allowed):
            if node in self._provided:
                return "error", f"provided.py: n{node} must not reply {value!r} to this request"
            return self._malformed(node, value, allowed)
        event._record = self._record
        return self._run_invariants(event)

    def sent(self, reader: Reader) -> _Answer:
        run = self._update(reader)
        sender, receiver, size = reader.integer(), reader.integer(), reader.integer()
        follows_persist, body = bool(reader.byte()), reader.raw()
        codecs = run._scenario.codecs_of(sender)
        value = _decoded(codecs.message.read, body) if body else None
        if body and value is None and Reader(body).text() in map(tag_of, codecs.declared.messages):
            return self._malformed(sender, None, codecs.declared.messages)
        ends = NODE_NAMES[sender], NODE_NAMES[receiver]
        index = len(run._messages)
        message = Sent(*ends, value, size, run.now_ms, follows_persist, index, self._record)
        run._messages.append(message)
        return self._run_invariants(message)

    def received(self, reader: Reader) -> _Answer:
        run = self._update(reader)
        sent = run._messages[reader.integer()]
        ends = sent.sender, sent.receiver
        event = Received(*ends, sent.value, sent.size, run.now_ms, sent, self._record)
        return self._run_invariants(event)

    def restarted(self, reader: Reader) -> _Answer:
        run = self._update(reader)
        return self._run_invariants(Restart(NODE_NAMES[reader.integer()], run.now_ms, self._record))

    def _run_invariants(self, event: AnyEvent) -> _Answer:
        self._event_count += 1
        self._run._latest = event
        for index in self._invariants.get(type(event), ()):
            if (answer := self._run_check(index, event)) is not _DONE:
                return answer
        return _DONE

    def check(self, reader: Reader) -> _Answer:
        self._update(reader)._latest = None
        return self._run_check(reader.integer())

    def locations(self, _: Reader) -> _Answer:
        checks = [_loading.location(check.holds) for check in self._exercise._declarations.checks]
        programs = [
            (
                list(each.roles),
                [
                    id
                    for id, used in self._exercise._declarations.scenarios.items()
                    if used.program is each
                ],
                each.location,
                Maybe(_loading.location(each.make_entry) if each.history_model else None),
            )
            for each in self._exercise._declarations.programs
        ]
        return "locations", checks, programs

    def state(self, _: Reader) -> _Answer:
        found = _globals.changed(self._globals, self._sources)
        return _DONE if found is None else ("global", *found)

    def files(self, _: Reader) -> _Answer:
        return "files", sorted(self._access.used_publicly), sorted(self._access.used_privately)

    def history(self, _: Reader) -> _Answer:
        translate = self._program.make_entry
        entries = [self._call(translate, each.request, each.reply) for each in self._run.operations]
        if not all(entry is None or isinstance(entry, Entry) for entry in entries):
            raise TypeError("it must return an entry such as history.ok([...]), or None")
        return "history", [Maybe(entry) for entry in entries]

    def event(self, reader: Reader) -> _Answer:
        node = self._provided[reader.integer()]
        self._event_count += 1
        self._function = node.kind.start
        return "result", node.handle(reader.raw())

    def describe(self, reader: Reader) -> _Answer:
        name, body, language = reader.text(), reader.raw(), reader.text()
        for program in self._exercise._declarations.programs:
            for codecs in program.codecs if name in ("", *program.roles) else ():
                for codec in (codecs.request, codecs.reply) if name else (codecs.output,):
                    if (value := _decoded(codec.read, body)) is not None:
                        key = Maybe(str(value.key) if hasattr(value, "key") else None)
                        text = _notation_of(program, language).text(value)
                        return "description", text, key, program.merges_retries
        return _DONE
