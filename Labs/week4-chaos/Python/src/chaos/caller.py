"""Stage 4A: calls services on behalf of clients, with one circuit breaker per service."""

from labkit import Disk, NodeId, Token
from labkit.chaos.breaker import (
    Answered,
    BreakerSettings,
    CallerContext,
    CallerNode,
    CallerReply,
    CallerRequest,
    CallerStatus,
    CallService,
    Failed,
    Refused,
    UseSettings,
)
from labkit.chaos.calls import Answer, CallMessage, Failure, Refusal


class Caller(CallerNode):
    """Fill in the methods that raise `NotImplementedError`. The services are provided nodes."""

    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.settings = BreakerSettings()

    def status(self) -> CallerStatus:
        """Shown in diagrams; never checked."""
        return CallerStatus()

    def start(self, disk: Disk, context: CallerContext) -> None:
        """Called on every start and restart. Breakers are in memory, so nothing is loaded."""

    def handle(self, request: CallerRequest, token: Token, context: CallerContext) -> None:
        """Handles a client's request."""
        match request:
            case UseSettings(settings):
                self.use(settings, token, context)
            case CallService(service, question):
                self.call(service, question, token, context)

    def receive(self, message: CallMessage, sender: NodeId, context: CallerContext) -> None:
        """Handles a service's response."""
        match message:
            case Answer(text, number):
                self.end(number, Answered(text), context)
            case Refusal(number):
                self.end(number, Refused(), context)
            case Failure(number):
                self.end(number, Failed(), context)

    def timer_fired(self, timer: str, context: CallerContext) -> None:
        """Called when a timer fires. Setting a running timer again reschedules it."""
        raise NotImplementedError

    def use(self, settings: BreakerSettings, token: Token, context: CallerContext) -> None:
        """Applies new settings and resets every breaker."""
        raise NotImplementedError

    def call(self, service: NodeId, question: str, token: Token, context: CallerContext) -> None:
        """Calls a service for a client, or rejects the call."""
        raise NotImplementedError

    def end(self, number: int, reply: CallerReply, context: CallerContext) -> None:
        """Ends a call. It may already have ended, because responses can be duplicated or late."""
        raise NotImplementedError
