import LabKit

/// Monitors the instances, appoints the primary and runs upgrades. Stage 4F.
public struct Supervisor: SupervisorNode {
  struct Appointment: Hashable, Codable {
    var epoch: Int = 0
    var node: NodeID?
    var isRetiring: Bool = false
  }

  private var detectors: [NodeID: FailureDetector] = [:]
  private var states: [NodeID: InstanceState] = [:]
  private var suspects: Set<NodeID> = []
  private var appointment: Appointment = Appointment()
  /// When the primary was appointed, or last reported its epoch.
  private var confirmedAt: Duration = .zero
  private var targetVersion: Int?
  private var operators: [Token] = []
  private var upgrading: NodeID?

  /// Creates a supervisor that has heard from no instance.
  public init(id: NodeID, members: [NodeID]) {
    for node in HealingBounds.instances { detectors[node] = FailureDetector() }
  }

  /// What diagrams show.
  public var status: SupervisorStatus {
    SupervisorStatus(
      epoch: appointment.epoch, primary: appointment.node?.number ?? 0, suspected: suspects.count)
  }

  /// Restores the latest appointment.
  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    appointment = disk.value(under: "appointment") ?? Appointment()
    context.setTimer("tick", after: .milliseconds(250))
  }

  /// Records a heartbeat, and replaces a primary that has retired.
  public mutating func receive(_ message: HealingMessage, from sender: NodeID, _ context: inout Context<Self>)
  {
    guard case .beat(let state) = message, state.life >= states[sender]?.life ?? 0 else { return }
    states[sender] = state
    detectors[sender]?.hear(incarnation: state.life, at: context.uptime)
    if suspects.remove(sender) != nil { context.output(.trusted(sender)) }
    if sender == appointment.node, state.epoch == appointment.epoch { confirmedAt = context.uptime }
    if sender == appointment.node, appointment.isRetiring, state.epoch == nil, state.open == 0 {
      appoint(&context)
    }
  }

  /// Checks for timeouts, and sends the next command.
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    context.setTimer("tick", after: .milliseconds(250))
    for node in HealingBounds.instances where detector(of: node).isSuspicious(at: context.uptime) {
      if suspects.insert(node).inserted { context.output(.suspected(node)) }
    }
    guard let primary = appointment.node, !suspects.contains(primary),
      context.uptime - confirmedAt <= detector(of: primary).timeout
    else { return appoint(&context) }
    if appointment.isRetiring {
      context.send(.retire(epoch: appointment.epoch), to: primary)
    } else if states[primary]?.epoch != appointment.epoch {
      context.send(.lead(epoch: appointment.epoch), to: primary)
    } else {
      continueUpgrade(primary, &context)
    }
  }

  private func detector(of node: NodeID) -> FailureDetector { detectors[node] ?? FailureDetector() }

  private mutating func appoint(_ context: inout Context<Self>) {
    func rank(_ node: NodeID) -> Int {
      // The most important criterion comes first.
      let criteria: [Bool] = [
        !detector(of: node).isSlow, context.uptime - detector(of: node).heardAt < .milliseconds(300),
        node != appointment.node, states[node]?.version == targetVersion,
      ]
      return criteria.reduce(0) { 2 * $0 + ($1 ? 1 : 0) }
    }
    let alive = HealingBounds.instances.filter {
      states[$0] != nil && !suspects.contains($0) && $0 != upgrading
    }
    guard let node = alive.max(by: { rank($0) < rank($1) }) else { return }
    appointment = Appointment(epoch: appointment.epoch + 1, node: node)
    confirmedAt = context.uptime
    context.persist(appointment, under: "appointment")
    context.send(.lead(epoch: appointment.epoch), to: node)
  }

  private mutating func continueUpgrade(_ primary: NodeID, _ context: inout Context<Self>) {
    guard let targetVersion else { return }
    if let node = upgrading, states[node]?.version == targetVersion { upgrading = nil }
    let old = HealingBounds.instances.filter { states[$0]?.version != targetVersion }
    if old.isEmpty {
      for token in operators { context.reply(Upgraded(), to: token) }
      (operators, self.targetVersion) = ([], nil)
    } else if let node = upgrading ?? old.first(where: { $0 != primary }) {
      guard states[node]?.open == 0 else { return }
      upgrading = node
      context.send(.upgrade(to: targetVersion), to: node)
    } else {
      appointment.isRetiring = true
      context.persist(appointment, under: "appointment")
      context.send(.retire(epoch: appointment.epoch), to: primary)
    }
  }

  /// Records an upgrade, which the following ticks carry out.
  public mutating func handle(_ request: UpgradeRequest, replyTo token: Token, _ context: inout Context<Self>)
  {
    targetVersion = request.version
    operators.append(token)
  }
}
