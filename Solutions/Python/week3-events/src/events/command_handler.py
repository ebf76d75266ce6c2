"""The command side of the account service."""

from dataclasses import dataclass

from labkit import Disk, Token
from labkit.events.accounts import (
    PAGE_SIZE,
    AccountContext,
    AccountReply,
    AppendEvent,
    Done,
    EventAppended,
    EventRecord,
    Events,
    Execute,
    ReadAccount,
    StoredEvent,
    StoreReply,
    StoreRequest,
    VersionConflict,
)
from labkit.events.messages import EVENT_STORE, AskStore

from events.account import Account

EVENTS_PER_SNAPSHOT = 40
SNAPSHOT_PREFIX = "account "


def ask_store(request: StoreRequest, context: AccountContext) -> int:
    """Sends a request to the event store, and returns its call id."""
    call = context.randint(1, 2**60)
    context.send(AskStore(request, call), to=EVENT_STORE)
    return call


@dataclass(frozen=True, slots=True)
class WaitingCommand:
    request: Execute
    token: Token


class CommandHandler:
    """Reads an account's new events, decides, and appends with the version that it read.

    It works on one command per account at a time. Each `tick` drops the open calls and reads
    again, which recovers from lost messages.
    """

    def __init__(self) -> None:
        self.accounts: dict[str, Account] = {}
        self.snapshot_versions: dict[str, int] = {}
        self.queues: dict[str, list[WaitingCommand]] = {}
        # The account of each open call.
        self.calls: dict[int, str] = {}

    @property
    def count(self) -> int:
        return sum(map(len, self.queues.values()))

    def start(self, disk: Disk) -> None:
        for key in disk:
            if key.startswith(SNAPSHOT_PREFIX):
                name = key.removeprefix(SNAPSHOT_PREFIX)
                self.accounts[name] = disk[key]
                self.snapshot_versions[name] = self.accounts[name].version

    def submit(self, request: Execute, token: Token, context: AccountContext) -> None:
        self.accounts.setdefault(request.account, Account())
        queue = self.queues.setdefault(request.account, [])
        queue.append(WaitingCommand(request, token))
        if len(queue) == 1:
            self.read(request.account, context)

    def tick(self, context: AccountContext) -> None:
        self.calls.clear()
        for name in self.queues:
            self.read(name, context)

    def receive(self, reply: StoreReply, call: int, context: AccountContext) -> None:
        name = self.calls.pop(call, None)
        if name is None:
            return
        match reply:
            case Events(events):
                self.apply(name, events, context)
                if len(events) < PAGE_SIZE:
                    self.decide(name, context)
                else:
                    self.read(name, context)
            case EventAppended(event):
                self.apply(name, [event], context)
                self.finish(name, Done(event.version), context)
            case VersionConflict():
                self.read(name, context)

    def read(self, name: str, context: AccountContext) -> None:
        self.calls[ask_store(ReadAccount(name, self.accounts[name].version), context)] = name

    def apply(self, name: str, events: list[StoredEvent], context: AccountContext) -> None:
        account = self.accounts[name]
        for event in events:
            account.apply(event)
        if account.version >= self.snapshot_versions.get(name, 0) + EVENTS_PER_SNAPSHOT:
            context.persist(SNAPSHOT_PREFIX + name, account)
            self.snapshot_versions[name] = account.version

    def decide(self, name: str, context: AccountContext) -> None:
        account = self.accounts[name]
        decision = account.decide(self.queues[name][0].request)
        if isinstance(decision, EventRecord):
            self.calls[ask_store(AppendEvent(name, account.version, decision), context)] = name
        else:
            self.finish(name, decision, context)

    def finish(self, name: str, reply: AccountReply, context: AccountContext) -> None:
        """Replies to an account's first command, and starts the next one."""
        queue = self.queues[name]
        context.reply(reply, to=queue.pop(0).token)
        if queue:
            self.read(name, context)
        else:
            del self.queues[name]
