"""The base class of a project's nodes."""

from typing import Any, NoReturn, TypeAlias

from labkit import _errors
from labkit._codec import decode, encode
from labkit._context import Context
from labkit._contract import Contract, no_claims
from labkit._node import Node
from labkit._values import Token

ProjectContext: TypeAlias = Context[Any, NoReturn]
"""The context of a project's handlers."""


def _write_reply(reply: object) -> bytes:
    if reply is None:
        raise _errors.reply_is_none()
    return encode(reply)


def _write_output(_: object) -> NoReturn:
    raise _errors.output_in_project()


class ProjectNode(Node[Any, Any, Any, NoReturn]):
    """A node of your own system. Requests and replies can be anything that you can send."""

    _contract = Contract(decode, encode, _write_reply, _write_output, no_claims, has_status=False)

    def timer_fired(self, timer: Any, context: ProjectContext) -> None:
        """Handles a timer. A node that sets none can leave it out."""
        raise _errors.MissingHandlerError("timer_fired", type(self))

    def handle(self, request: Any, token: Token, context: ProjectContext) -> None:
        """Handles a client's request. A node that gets none can leave it out."""
        raise _errors.MissingHandlerError("handle", type(self))
