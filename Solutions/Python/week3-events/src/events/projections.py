"""The two consumers of the stream of all events. Each ignores every event but its next one."""

from dataclasses import dataclass, field

from labkit.events.accounts import MIN_LETTER_CENTS, Balance, Letter, StoredEvent

from events.account import change_in_cents


@dataclass
class Balances:
    """The read model for queries, together with its checkpoint."""

    position: int = 0
    total: int = 0
    accounts: dict[str, Balance] = field(default_factory=dict)

    def of(self, account: str) -> Balance:
        return self.accounts.get(account) or Balance(cents=0, version=0)

    def apply(self, event: StoredEvent) -> None:
        if event.position != self.position + 1:
            return
        change = change_in_cents(event.record)
        self.position += 1
        self.total += change
        self.accounts[event.account] = Balance(self.of(event.account).cents + change, event.version)


@dataclass
class Letters:
    """The unacknowledged letters by id. With their own position, a rebuild does not repeat them."""

    position: int = 0
    unsent: dict[str, Letter] = field(default_factory=dict)

    def apply(self, event: StoredEvent) -> Letter | None:
        """Returns the event's letter, if it needs one."""
        if event.position != self.position + 1:
            return None
        self.position += 1
        if event.record.schema == 1 or change_in_cents(event.record) > -MIN_LETTER_CENTS:
            return None
        # Both nodes derive the same id, so the post office mails the letter once.
        letter = Letter(str(event.position), event.account, event.version)
        self.unsent[letter.id] = letter
        return letter
