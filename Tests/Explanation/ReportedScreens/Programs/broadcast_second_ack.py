"""A second acknowledgement raises a KeyError."""

from dataclasses import dataclass

from gossip.contract import Accepted, BroadcastNode, Delivered


@dataclass(frozen=True)
class Rumor:
    value: int


@dataclass(frozen=True)
class Ack:
    value: int


class Broadcaster(BroadcastNode):
    def __init__(self, node_id, members):
        self.peers = [node for node in members if node != node_id]
        self.known = set()
        self.pending = set()

    def start(self, disk, context):
        context.set_timer("retry", 200)

    def learn(self, value, context):
        if value not in self.known:
            self.known.add(value)
            context.output(Delivered(value))
            self.pending |= {(peer, value) for peer in self.peers}

    def handle(self, request, token, context):
        self.learn(request.value, context)
        context.reply(Accepted(), token)

    def receive(self, message, sender, context):
        if isinstance(message, Rumor):
            self.learn(message.value, context)
            context.send(Ack(message.value), sender)
        else:
            self.pending.remove((sender, message.value))

    def timer_fired(self, timer, context):
        for peer, value in sorted(self.pending):
            context.send(Rumor(value), peer)
        context.set_timer("retry", 200)
