"""The account aggregate (Vernon, "Implementing Domain-Driven Design", 2013, appendix A)."""

from dataclasses import dataclass, field

from labkit.events.accounts import Deposit, Done, EventRecord, Execute, Insufficient, StoredEvent


def change_in_cents(record: EventRecord) -> int:
    """A record's signed effect on the balance. Only this function reads amounts, in any schema."""
    if record.schema == 1:
        return record.amount * 100
    return record.amount if record.kind == "deposited" else -record.amount


@dataclass
class Account:
    """The state that an account's first `version` events produce."""

    version: int = 0
    cents: int = 0
    commands: dict[str, int] = field(default_factory=dict)
    """The version that each command id produced."""

    def apply(self, event: StoredEvent) -> None:
        """Ignores every event but the next one."""
        if event.version != self.version + 1:
            return
        self.version += 1
        self.cents += change_in_cents(event.record)
        # Schema 1 has no command ids.
        if event.record.schema > 1:
            self.commands[event.record.command] = self.version

    def decide(self, request: Execute) -> Done | Insufficient | EventRecord:
        """Returns the reply to a command, or the event that must be written first."""
        if request.id in self.commands:
            return Done(self.commands[request.id])
        if isinstance(request.command, Deposit):
            return EventRecord("deposited", request.command.cents, request.id)
        if request.command.cents > self.cents:
            return Insufficient()
        return EventRecord("withdrawn", request.command.cents, request.id)
