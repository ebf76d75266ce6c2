"""Issues ids that are unique in the cluster."""

from labkit import Disk, NodeId, Token
from labkit.exercise import ExerciseContext

from newexercise.contract import NextId, ServerNode


class Server(ServerNode):
    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.index = members.index(node_id)
        self.size = len(members)

    def start(self, disk: Disk, context: ExerciseContext) -> None:
        pass

    def handle(self, request: NextId, token: Token, context: ExerciseContext) -> None:
        raise NotImplementedError

    def receive(self, message: object, sender: NodeId, context: ExerciseContext) -> None:
        pass
