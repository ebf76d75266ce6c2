"""Answers the engine's requests by calling the nodes."""

import os
from abc import ABC, abstractmethod
from contextlib import suppress
from typing import Any

from labkit import _errors, _wire
from labkit._buffers import pack_mark
from labkit._codec import decode
from labkit._context import TIMER_MEMBERS, Context
from labkit._contract import FIELD_ERRORS, Contract, check_entry
from labkit._host import failure
from labkit._host.description import describe, describe_node
from labkit._host.shared_state import SharedState
from labkit._native import write_result
from labkit._node import Node, read_disk
from labkit._values import NODE_NAMES, NodeId, Token

__tracebackhide__ = True

_START, _MESSAGE, _TIMER, _REQUEST, _ENTRY, _DESCRIBE_NODE, _DESCRIBE_VALUE = range(1, 8)
_FINGERPRINT, _REPLY = 17, 18
_LAST_STARTED = -1
_LOOKUPS = b"\x25"


class Host(ABC):
    """The nodes of one world."""

    def __init__(self) -> None:
        self.nodes: dict[int, tuple[Any, Context[Any, Any], Contract]] = {}
        self.shared = SharedState([])
        self._last_started = 0

    @abstractmethod
    def make_node(self, program: str, node_id: NodeId, members: list[NodeId]) -> object:
        """Creates a node that is about to start."""

    @abstractmethod
    def fail(self, error: BaseException) -> None:
        """Handles an exception, which cannot pass through the engine."""

    def ask_project(
        self, operation: int, number: int, first: int, second: int, body: bytes
    ) -> bytes:
        """Answers a question that the engine asks only about a project."""
        raise NotImplementedError

    def observe(self, number: int, token: Token | None, body: bytes) -> None:
        """In a test's world: takes a provided node's reply, or its output if there is no token."""
        raise NotImplementedError

    def make_context(self, node_id: NodeId, contract: Contract) -> Context[Any, Any]:
        return Context(node_id, contract)

    def answer(self, operation: int, number: int, first: int, second: int, body: bytes) -> bool:
        """Writes the result of a request, and returns whether that has succeeded."""
        try:
            if operation > _REQUEST:
                write_result(self._answer_question(operation, number, first, second, body))
                return True
            if operation == _START:
                self._start(number, body)
            node, context, contract = self.nodes[number]
            # CPython calls a local variable faster than a function in an attribute.
            read_message, claims = contract.read_message, contract.claims
            if operation == _MESSAGE:
                node.receive(read_message(body), NODE_NAMES[first], context)
            elif operation == _TIMER:
                node.timer_fired(
                    TIMER_MEMBERS[body] if body in TIMER_MEMBERS else body.decode(), context
                )
            elif operation == _REQUEST:
                node.handle(contract.read_request(body), Token(first, second), context)
            claims(node)
            if self.shared.needs_check:
                self.shared.check_objects()
            return True
        except BaseException as error:
            self.fail(error)
            return False

    def _answer_question(
        self, operation: int, number: int, first: int, second: int, body: bytes
    ) -> bytes:
        if operation > _FINGERPRINT:
            self.observe(number, Token(first, second) if operation == _REPLY else None, body)
            return b""
        if _DESCRIBE_VALUE < operation < _FINGERPRINT:
            return self.ask_project(operation, number, first, second, body)
        return self._read(operation, number, first, body)

    def _start(self, number: int, body: bytes) -> None:
        reader = _wire.Reader(body)
        program, members = reader.text(), [NODE_NAMES[member] for member in reader.raw()]
        node = self.make_node(program, NODE_NAMES[number], members)
        if not isinstance(node, Node):
            raise _errors.wrong_result(program, "labkit.Node", node)
        contract = type(node)._contract
        is_method = callable(getattr(type(node), "status", None)) and "status" not in vars(node)
        if contract.has_status and not is_method:
            raise _errors.not_a_method("status")
        context = self.make_context(NODE_NAMES[number], contract)
        self.nodes[number] = (node, context, contract)
        self._last_started = number
        disk = read_disk(reader)
        node.start(disk, context)
        if disk._lookups and "LAB_INSPECT" in os.environ:
            failure.send(_LOOKUPS + b"".join(map(_wire.text, sorted(disk._lookups))))
        self.shared.check_names()

    def _read_any_message(self, body: bytes) -> object:
        """The roles of an exercise may declare different messages."""
        for number in [self._last_started, *self.nodes]:
            with suppress(ValueError):
                return self.nodes[number][2].read_message(body)
        raise ValueError(body)

    def _read(self, operation: int, number: int, index: int, body: bytes) -> bytes:
        if number == _LAST_STARTED and operation == _DESCRIBE_VALUE:
            return describe(self._read_any_message(body))
        if number == _LAST_STARTED:
            number = self._last_started
        if operation == _DESCRIBE_VALUE:
            return describe(self.nodes[number][2].read_message(body) if number else decode(body))
        node = self.nodes[number][0]
        if operation == _DESCRIBE_NODE:
            return describe_node(node)
        if operation == _FINGERPRINT:
            # Its imports would delay every test run.
            from labkit._fingerprint import fingerprint

            return fingerprint(node)
        mark = node.entry(index)
        try:
            return pack_mark(1, mark.term, mark.digest & _wire.MASK)
        except FIELD_ERRORS:
            check_entry(index, mark)
            raise


def is_event(operation: int) -> bool:
    """Whether it runs a handler, and is not a question about a node."""
    return operation <= _REQUEST
