"""Stage 4B: forwards calls, and keeps one service's failure from affecting the others."""

from labkit import Disk, NodeId, Token
from labkit.chaos.calls import CallMessage
from labkit.chaos.proxy import ProxyContext, ProxyNode, ProxyRequest, ProxyStatus


class Proxy(ProxyNode):
    """The services are provided nodes. A call can pass through several of your proxies."""

    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        """Create the proxy's attributes here."""

    def status(self) -> ProxyStatus:
        """Shown in diagrams; never checked."""
        return ProxyStatus()

    def start(self, disk: Disk, context: ProxyContext) -> None:
        """Called when the process starts. All state is in memory, so there is nothing to load."""

    def handle(self, request: ProxyRequest, token: Token, context: ProxyContext) -> None:
        """Handles a client's request."""
        raise NotImplementedError

    def receive(self, message: CallMessage, sender: NodeId, context: ProxyContext) -> None:
        """Handles a call from another proxy, or a response to one of this proxy's attempts."""
        raise NotImplementedError

    def timer_fired(self, timer: str, context: ProxyContext) -> None:
        """Called when a timer fires. Setting a running timer again reschedules it."""
        raise NotImplementedError
