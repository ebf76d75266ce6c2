"""Event-sourced accounts with CQRS (stage 3E; Young, "CQRS Documents", 2010)."""

from dataclasses import dataclass

from labkit import Disk, NodeId, Token
from labkit.events.accounts import (
    AccountContext,
    AccountNode,
    AccountRequest,
    AccountStatus,
    Events,
    Execute,
    GetBalance,
    GetTotal,
    ReadAll,
    Rebuild,
    Rebuilding,
    StoredEvent,
    Total,
)
from labkit.events.messages import POST_OFFICE, Post, Posted, ServiceMessage, StoreAnswer

from events.command_handler import CommandHandler, ask_store
from events.projections import Balances, Letters

TICK_TIMER = "tick"
# Longer than a round trip to the store, because each tick drops the open calls.
TICK_MS = 50


@dataclass(frozen=True, slots=True)
class WaitingQuery:
    """A query for a version that the projection has not reached."""

    request: GetBalance
    token: Token


class AccountService(AccountNode):
    """Decides commands from an account's events, and answers queries from a projection.

    Any number of nodes can serve the same accounts, because the event store orders their writes.
    """

    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.commands = CommandHandler()
        self.balances = Balances()
        self.letters = Letters()
        # During a rebuild: the projection that replaces `balances` once it has caught up.
        self.rebuilt: Balances | None = None
        self.queries: list[WaitingQuery] = []
        self.stream_call: int | None = None

    def status(self) -> AccountStatus:
        return AccountStatus(self.balances.position, self.commands.count, len(self.letters.unsent))

    # Events

    def start(self, disk: Disk, context: AccountContext) -> None:
        self.commands.start(disk)
        self.balances = disk.get("balances", self.balances)
        self.letters = disk.get("letters", self.letters)
        self.timer_fired(TICK_TIMER, context)

    def timer_fired(self, timer: str, context: AccountContext) -> None:
        self.commands.tick(context)
        self.read_stream(context)
        for letter in self.letters.unsent.values():
            context.send(Post(letter), to=POST_OFFICE)
        context.set_timer(TICK_TIMER, TICK_MS)

    def receive(self, message: ServiceMessage, sender: NodeId, context: AccountContext) -> None:
        match message:
            case StoreAnswer(reply=Events() as page) if message.call == self.stream_call:
                self.stream_call = None
                if page.events:
                    self.project(page.events, context)
            case StoreAnswer():
                self.commands.receive(message.reply, message.call, context)
            case Posted(letter_id) if letter_id in self.letters.unsent:
                del self.letters.unsent[letter_id]
                context.persist("letters", self.letters)

    def handle(self, request: AccountRequest, token: Token, context: AccountContext) -> None:
        match request:
            case Execute():
                self.commands.submit(request, token, context)
            case GetBalance():
                self.queries.append(WaitingQuery(request, token))
                self.answer_queries(context)
                if self.queries:
                    self.read_stream(context)
            case GetTotal():
                context.reply(Total(self.balances.total, self.balances.position), to=token)
            case Rebuild():
                self.rebuilt = Balances()
                context.reply(Rebuilding(), to=token)
                self.read_stream(context)

    # The stream of all events

    def read_stream(self, context: AccountContext) -> None:
        """Reads after the position that is furthest behind."""
        position = min(self.letters.position, (self.rebuilt or self.balances).position)
        self.stream_call = ask_store(ReadAll(position), context)

    def project(self, events: list[StoredEvent], context: AccountContext) -> None:
        self.update_balances(events, context)
        self.update_letters(events, context)
        self.answer_queries(context)
        self.read_stream(context)

    def update_balances(self, events: list[StoredEvent], context: AccountContext) -> None:
        position = self.balances.position
        for event in events:
            self.balances.apply(event)
            if self.rebuilt:
                self.rebuilt.apply(event)
        if self.rebuilt and self.rebuilt.position >= self.balances.position:
            self.balances, self.rebuilt = self.rebuilt, None
        if self.balances.position != position:
            context.persist("balances", self.balances)

    def update_letters(self, events: list[StoredEvent], context: AccountContext) -> None:
        position = self.letters.position
        new_letters = [letter for event in events if (letter := self.letters.apply(event))]
        if self.letters.position != position:
            context.persist("letters", self.letters)
        for letter in new_letters:
            context.send(Post(letter), to=POST_OFFICE)

    def answer_queries(self, context: AccountContext) -> None:
        waiting = []
        for query in self.queries:
            balance = self.balances.of(query.request.account)
            if balance.version >= query.request.min_version:
                context.reply(balance, to=query.token)
            else:
                waiting.append(query)
        self.queries = waiting
