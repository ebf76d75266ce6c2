"""It sends each value once, and gives up after a timeout."""

from dataclasses import dataclass

from gossip.contract import Accepted, BroadcastNode, Delivered


@dataclass(frozen=True)
class Rumor:
    value: int


class Broadcaster(BroadcastNode):
    def __init__(self, node_id, members):
        self.peers = [node for node in members if node != node_id]
        self.known = set()
        self.waiting = set()

    def start(self, disk, context):
        pass

    def learn(self, value, context):
        if value not in self.known:
            self.known.add(value)
            context.output(Delivered(value))

    def handle(self, request, token, context):
        self.learn(request.value, context)
        context.send(Rumor(request.value), self.peers)
        self.waiting.add(request.value)
        context.set_timer(str(request.value), 20000)
        context.reply(Accepted(), token)

    def receive(self, message, sender, context):
        self.learn(message.value, context)

    def timer_fired(self, timer, context):
        self.waiting.remove(int(timer))
