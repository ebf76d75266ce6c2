import LabKit

/// A replicated counter. n1 is the primary, and keeps sending its total to the backups.
struct Server: ProjectNode {
  enum Request: ProjectValue {
    case add(amount: Int)
    case read
  }

  enum Reply: ProjectValue {
    case total(value: Int)
    case notPrimary
  }

  enum Message: ProjectValue {
    case update(total: Int)
  }

  let id: NodeID
  let members: [NodeID]
  var total: Int = 0

  var isPrimary: Bool { id == members[0] }

  init(id: NodeID, members: [NodeID]) {
    self.id = id
    self.members = members
  }

  mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    total = disk.value(under: "total") ?? 0
    if isPrimary { context.setTimer("update", after: .milliseconds(50)) }
  }

  mutating func handle(_ request: Request, replyTo token: Token, _ context: inout Context<Self>) {
    if case .add(let amount) = request {
      guard isPrimary else { return context.reply(.notPrimary, to: token) }
      total += amount
      // Delete the next line and run `lab test` to see a failure.
      context.persist(total, under: "total")
    }
    context.reply(.total(value: total), to: token)
  }

  mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    context.send(.update(total: total), to: members.dropFirst())
    context.setTimer("update", after: .milliseconds(50))
  }

  mutating func receive(_ message: Message, from sender: NodeID, _ context: inout Context<Self>) {
    switch message {
    // An old update may arrive after a newer one.
    case .update(let received): total = max(total, received)
    }
  }
}
