"""A linearizable key-value service on top of your Raft (stage 1E)."""

from labkit import Disk, EntryMark, NodeId, PartResult, Token
from labkit.keyvalue import KeyValueContext, KeyValueNode, KeyValueRequest, KeyValueStore
from labkit.raft import (
    Accepted,
    Applied,
    NotLeader,
    RaftOutput,
    RaftReply,
    RaftStatus,
    Refused,
    Restored,
)

from raft.messages import Message
from raft.node import Raft


class KeyValueServer(KeyValueNode[Message]):
    """A node that contains your Raft node.

    `context.run` passes an event to Raft, and `process` handles Raft's replies and outputs.
    """

    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.raft = Raft(node_id, members)
        self.store = KeyValueStore()

    def status(self) -> RaftStatus:
        return self.raft.status()

    def entry(self, index: int) -> EntryMark | None:
        return self.raft.entry(index)

    # Events

    def start(self, disk: Disk, context: KeyValueContext) -> None:
        self.process(context.run(self.raft.start, disk), context)

    def receive(self, message: Message, sender: NodeId, context: KeyValueContext) -> None:
        self.process(context.run(self.raft.receive, message, sender), context)

    def timer_fired(self, timer: str, context: KeyValueContext) -> None:
        self.process(context.run(self.raft.timer_fired, timer), context)

    def handle(self, request: KeyValueRequest, token: Token, context: KeyValueContext) -> None:
        """Handles a client request. `request.to_command()` converts it to a command for the log."""
        raise NotImplementedError

    def process(self, result: PartResult[RaftReply, RaftOutput], context: KeyValueContext) -> None:
        """Handles the replies and outputs of one of Raft's handlers.

        Its messages, disk writes and timers are passed on automatically. Pass each output on with
        `context.output`: the checkers read them.
        """
        for reply, token in result.replies:
            match reply:
                case Accepted():
                    raise NotImplementedError("keeping the token until the entry is applied")
                case NotLeader():
                    context.reply(reply, to=token)
                case Refused():
                    context.reply(NotLeader(), to=token)
        for output in result.outputs:
            match output:
                case Applied():
                    raise NotImplementedError(
                        "applying a command to the store, and answering its client"
                    )
                case Restored():
                    raise NotImplementedError("restoring a snapshot")
