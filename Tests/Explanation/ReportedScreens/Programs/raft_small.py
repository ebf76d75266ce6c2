"""This Raft covers stages 1A and 1B.

"fixed retry": a candidate starts its next election after a constant time.
"resigns": a leader checks its quorum, but counts only successful replies.
"adds": a leader adds the number of acknowledged entries to its next index.
"""

from dataclasses import dataclass

from labkit import EntryMark
from labkit.raft import Accepted, Applied, NotLeader, RaftNode, RaftStatus, Role

BUG = "fixed retry"


@dataclass(frozen=True)
class RequestVote:
    term: int
    last: tuple


@dataclass(frozen=True)
class Vote:
    term: int
    granted: bool


@dataclass(frozen=True)
class Append:
    term: int
    previous: int
    previous_term: int
    entries: list
    commit: int


@dataclass(frozen=True)
class Appended:
    term: int
    success: bool
    previous: int
    count: int


class Raft(RaftNode):
    def __init__(self, node_id, members):
        self.id = node_id
        self.peers = [node for node in members if node != node_id]
        self.quorum = len(members) // 2 + 1
        self.term, self.vote, self.log = 0, None, []
        self.role, self.commit = Role.FOLLOWER, 0
        self.votes, self.heard, self.next, self.match = set(), set(), {}, {}

    @classmethod
    def elastic(cls, node_id, members):
        return cls(node_id, members)

    def status(self):
        return RaftStatus(self.role, self.term, self.vote, None, self.commit, len(self.log))

    def entry(self, index):
        if 1 <= index <= len(self.log):
            return EntryMark(self.log[index - 1][0], self.log[index - 1][1].id)

    def term_at(self, index):
        return self.log[index - 1][0] if index else 0

    def last(self):
        return self.term_at(len(self.log)), len(self.log)

    def save(self, context):
        context.persist("state", (self.term, self.vote, self.log))

    def wait(self, context):
        context.set_timer("election", context.randint(200, 400))

    def start(self, disk, context):
        self.term, self.vote, self.log = disk.get("state", (0, None, []))
        self.wait(context)

    def follow(self, context):
        if self.role != Role.FOLLOWER:
            self.role = Role.FOLLOWER
            context.cancel_timer("retry")
            context.cancel_timer("heartbeat")
            self.wait(context)

    def timer_fired(self, timer, context):
        if timer == "heartbeat":
            if BUG == "resigns" and len(self.heard) + 1 < self.quorum:
                self.follow(context)
            else:
                self.beat(context)
        elif self.role != Role.LEADER:
            self.role, self.term, self.vote = Role.CANDIDATE, self.term + 1, self.id
            self.votes = {self.id}
            self.save(context)
            context.send(RequestVote(self.term, self.last()), self.peers)
            context.set_timer("retry", 300 if BUG == "fixed retry" else context.randint(200, 400))

    def beat(self, context):
        self.heard = set()
        for peer in self.peers:
            self.replicate(peer, context)
        context.set_timer("heartbeat", 80)

    def replicate(self, peer, context):
        at = self.next[peer] - 1
        context.send(Append(self.term, at, self.term_at(at), self.log[at:], self.commit), peer)

    def propose(self, command, token, context):
        if self.role != Role.LEADER:
            context.reply(NotLeader(None), token)
            return
        self.log.append((self.term, command))
        self.save(context)
        context.reply(Accepted(len(self.log), self.term), token)

    def apply(self, index, context):
        while self.commit < index:
            self.commit += 1
            context.output(Applied(self.commit, *self.log[self.commit - 1]))

    def receive(self, message, sender, context):
        if message.term > self.term:
            self.term, self.vote = message.term, None
            self.save(context)
            self.follow(context)
        current = message.term == self.term
        match message:
            case RequestVote(_, last):
                granted = current and self.vote in (None, sender) and last >= self.last()
                if granted:
                    self.vote = sender
                    self.save(context)
                    self.wait(context)
                context.send(Vote(self.term, granted), sender)
            case Vote(_, True) if current and self.role == Role.CANDIDATE:
                self.votes.add(sender)
                if len(self.votes) >= self.quorum:
                    self.role = Role.LEADER
                    self.next = dict.fromkeys(self.peers, len(self.log) + 1)
                    self.match = dict.fromkeys(self.peers, 0)
                    context.cancel_timer("retry")
                    self.beat(context)
            case Append(_, at, term, entries, commit):
                if current:
                    self.follow(context)
                    self.wait(context)
                success = current and at <= len(self.log) and self.term_at(at) == term
                if success:
                    if self.log[at : at + len(entries)] != entries:
                        self.log[at:] = entries
                        self.save(context)
                    self.apply(min(commit, at + len(entries)), context)
                context.send(Appended(self.term, success, at, len(entries)), sender)
            case Appended(_, True, at, count) if current and self.role == Role.LEADER:
                self.heard.add(sender)
                self.match[sender] = max(self.match[sender], at + count)
                if BUG == "adds":
                    self.next[sender] += count
                else:
                    self.next[sender] = self.match[sender] + 1
                index = sorted([len(self.log), *self.match.values()])[-self.quorum]
                if self.term_at(index) == self.term:
                    self.apply(index, context)
            case Appended(_, False, at) if current and self.role == Role.LEADER:
                if 0 < at == self.next[sender] - 1:
                    self.next[sender] = at
                    self.replicate(sender, context)
