"""Issues ids that are unique in the cluster."""

from labkit import Disk, NodeId, Token
from labkit.exercise import ExerciseContext

from newexercise.contract import Issued, NextId, ServerNode


class Server(ServerNode):
    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.index = members.index(node_id)
        self.size = len(members)

    def start(self, disk: Disk, context: ExerciseContext) -> None:
        self.count = disk.get("count", 0)

    def handle(self, request: NextId, token: Token, context: ExerciseContext) -> None:
        self.count += 1
        context.persist("count", self.count)
        context.reply(Issued(self.count * self.size + self.index), token)

    def receive(self, message: object, sender: NodeId, context: ExerciseContext) -> None:
        pass
