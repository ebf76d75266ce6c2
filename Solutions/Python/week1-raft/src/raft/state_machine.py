"""What the key-value service replicates."""

from dataclasses import dataclass, field

from labkit.keyvalue import KeyValueReply, KeyValueRequest, KeyValueStore, Stale


@dataclass(slots=True)
class StateMachine:
    """The store, and each session's last sequence number and reply (thesis, 6.3).

    Sessions never expire here. A long-lived service would expire them through the log.
    """

    store: KeyValueStore = field(default_factory=KeyValueStore)
    sessions: dict[int, tuple[int, KeyValueReply]] = field(default_factory=dict)

    def earlier_reply(self, request: KeyValueRequest) -> KeyValueReply | None:
        """The reply to a duplicate, or None if the request is new."""
        sequence, reply = self.sessions.get(request.session, (0, None))
        if request.sequence > sequence:
            return None
        return reply if request.sequence == sequence else Stale()

    def execute(self, request: KeyValueRequest) -> KeyValueReply:
        """Executes a request once, even if the log has several copies of it."""
        if (reply := self.earlier_reply(request)) is not None:
            return reply
        reply = self.store.apply(request.operation)
        self.sessions[request.session] = (request.sequence, reply)
        return reply
