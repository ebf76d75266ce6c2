"""A replicated counter. n1 is the primary, and keeps sending its total to the backups."""

from dataclasses import dataclass

from labkit import Disk, NodeId, Token
from labkit.project import ProjectContext, ProjectNode


@dataclass(frozen=True)
class Add:
    amount: int


@dataclass(frozen=True)
class Read:
    pass


@dataclass(frozen=True)
class Total:
    value: int


class Server(ProjectNode):
    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.id = node_id
        self.primary, *self.backups = members
        self.total = 0

    def start(self, disk: Disk, context: ProjectContext) -> None:
        self.total = disk.get("total", 0)
        if self.id == self.primary:
            context.set_timer("update", 50)

    def handle(self, request: Add | Read, token: Token, context: ProjectContext) -> None:
        if isinstance(request, Add):
            if self.id != self.primary:
                context.reply("not the primary", token)
                return
            self.total += request.amount
            # Delete the next line and run `lab test` to see a failure.
            context.persist("total", self.total)
        context.reply(Total(self.total), token)

    def timer_fired(self, timer: str, context: ProjectContext) -> None:
        context.send(Total(self.total), self.backups)
        context.set_timer("update", 50)

    def receive(self, message: Total, sender: NodeId, context: ProjectContext) -> None:
        # An old update may arrive after a newer one.
        self.total = max(self.total, message.value)
