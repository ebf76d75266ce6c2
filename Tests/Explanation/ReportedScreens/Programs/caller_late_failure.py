"""A late failure restarts the open period. It covers only 4A.trip."""

from dataclasses import dataclass

from labkit.chaos import breaker, calls


@dataclass
class Switch:
    state: str = "closed"
    failures: int = 0
    opened_ms: float = 0


class Caller(breaker.CallerNode):
    def __init__(self, node_id, members):
        self.switches = {}
        self.calls = {}

    def status(self):
        return breaker.CallerStatus()

    def start(self, disk, context):
        pass

    def handle(self, request, token, context):
        if isinstance(request, breaker.UseSettings):
            context.reply(breaker.SettingsApplied(), token)
            return
        switch = self.switches.setdefault(request.service, Switch())
        if switch.state == "open" and context.uptime_ms >= switch.opened_ms + 60000:
            switch.state = "half-open"
        elif switch.state != "closed":
            context.reply(breaker.Rejected(), token)
            return
        number = context.randint(1, 2**60)
        self.calls[number] = (request.service, token)
        context.send(calls.Ask(request.question, number), request.service)
        context.set_timer(str(number), 1000)

    def receive(self, message, sender, context):
        match message:
            case calls.Answer(text, number):
                self.end(number, breaker.Answered(text), False, context)
            case calls.Refusal(number):
                self.end(number, breaker.Refused(), False, context)
            case calls.Failure(number):
                self.end(number, breaker.Failed(), True, context)

    def timer_fired(self, timer, context):
        self.end(int(timer), breaker.TimedOut(), True, context)

    def end(self, number, reply, failed, context):
        if number not in self.calls:
            return
        service, token = self.calls.pop(number)
        context.cancel_timer(str(number))
        context.reply(reply, token)
        switch = self.switches[service]
        if failed:
            switch.failures += 1
            if switch.failures >= 5:
                switch.state, switch.opened_ms = "open", context.uptime_ms
        elif switch.state != "open":
            switch.state, switch.failures = "closed", 0
