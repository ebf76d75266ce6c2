"""Stage 4F: detects crashes, appoints a primary, and performs rolling upgrades.

A suspected primary may still be running, so each appointment has a new epoch, with which the store
fences earlier primaries. Only the epoch is persisted. Every other step follows from the latest
heartbeats, so it continues after a crash and resends lost messages.
"""

from dataclasses import dataclass, field

from labkit import Disk, NodeId, Token
from labkit.chaos.supervisor import (
    INSTANCES,
    HealingMessage,
    Heartbeat,
    InstanceState,
    Lead,
    Retire,
    SupervisorContext,
    SupervisorNode,
    SupervisorStatus,
    Suspected,
    Trusted,
    Upgrade,
    Upgraded,
    UpgradeRequest,
)

from chaos.failure_detector import FailureDetector

CHECK_TIMER = "check"
CHECK_INTERVAL_MS = 50
# An appointed instance that has not taken over after this time is replaced.
APPOINTMENT_TIMEOUT_MS = 500


@dataclass(slots=True)
class Instance:
    state: InstanceState = InstanceState()
    detector: FailureDetector = field(default_factory=FailureDetector)
    is_trusted: bool = False


@dataclass(frozen=True, slots=True)
class PendingUpgrade:
    version: int
    token: Token


class Supervisor(SupervisorNode):
    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.instances = {node: Instance() for node in INSTANCES}
        # The latest appointment.
        self.epoch = 0
        self.appointee: NodeId | None = None
        self.appointed_at_ms = 0.0
        self.upgrade: PendingUpgrade | None = None

    def trusted(self) -> list[NodeId]:
        return [node for node, instance in self.instances.items() if instance.is_trusted]

    def primary(self) -> NodeId | None:
        """The trusted instance whose heartbeats report the latest epoch."""
        for node, instance in self.instances.items():
            if instance.is_trusted and instance.state.epoch == self.epoch:
                return node
        return None

    def status(self) -> SupervisorStatus:
        return SupervisorStatus(self.epoch, self.primary(), len(INSTANCES) - len(self.trusted()))

    # Events

    def start(self, disk: Disk, context: SupervisorContext) -> None:
        self.epoch = disk.get("epoch", 0)
        context.set_timer(CHECK_TIMER, CHECK_INTERVAL_MS)

    def handle(self, request: UpgradeRequest, token: Token, context: SupervisorContext) -> None:
        self.upgrade = PendingUpgrade(request.version, token)

    def receive(self, message: HealingMessage, sender: NodeId, context: SupervisorContext) -> None:
        if not isinstance(message, Heartbeat):
            return
        instance, state = self.instances[sender], message.state
        # A late heartbeat from an earlier incarnation says nothing about the current one.
        if state.incarnation < instance.state.incarnation:
            return
        has_restarted = state.incarnation != instance.state.incarnation
        instance.detector.hear(context.uptime_ms, has_restarted)
        instance.state = state
        if not instance.is_trusted:
            instance.is_trusted = True
            context.output(Trusted(sender))

    def timer_fired(self, timer: str, context: SupervisorContext) -> None:
        now_ms = context.uptime_ms
        for node, instance in self.instances.items():
            if instance.is_trusted and instance.detector.is_suspicious(now_ms):
                instance.is_trusted = False
                context.output(Suspected(node))
        primary = self.primary()
        if primary is None:
            self.appoint(context)
        elif self.upgrade is not None:
            self.continue_upgrade(self.upgrade, primary, context)
        context.set_timer(CHECK_TIMER, CHECK_INTERVAL_MS)

    # Failover

    def appoint(self, context: SupervisorContext) -> None:
        """Resends the appointment until it times out, and then makes one in a new epoch."""
        if context.uptime_ms - self.appointed_at_ms > APPOINTMENT_TIMEOUT_MS:
            trusted = self.trusted()
            if not trusted:
                return
            self.epoch += 1
            context.persist("epoch", self.epoch)
            self.appointee = next((node for node in trusted if node != self.appointee), trusted[0])
            self.appointed_at_ms = context.uptime_ms
        if self.appointee is not None:
            context.send(Lead(self.epoch), to=self.appointee)

    # Rolling upgrade

    def continue_upgrade(
        self, upgrade: PendingUpgrade, primary: NodeId, context: SupervisorContext
    ) -> None:
        """Upgrades one idle instance at a time, and the primary last."""
        if len(self.trusted()) < len(INSTANCES):
            return
        old = [node for node in INSTANCES if self.instances[node].state.version < upgrade.version]
        standbys = [node for node in old if node != primary]
        if standbys:
            if self.instances[standbys[0]].state.in_flight == 0:
                context.send(Upgrade(upgrade.version), to=standbys[0])
        elif old:
            # Once the primary has retired, `appoint` replaces it, and it becomes a standby.
            context.send(Retire(self.epoch), to=primary)
        else:
            context.reply(Upgraded(), to=upgrade.token)
            self.upgrade = None
