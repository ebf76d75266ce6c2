import LabKit

/// A replica of PBFT that is driven by ticks.
public struct PBFTReplica: PBFTNode {
  static let tickMilliseconds: Int = 20
  static let firstTimeoutTicks: Int = 20

  let group: Membership
  var view: Int = 0
  var isChangingView: Bool = false
  /// The last sequence number that was executed.
  var executed: Int = 0
  var total: Int = 0
  var executedTimestamps: [NodeID: Int] = [:]

  /// The requests that wait to be executed, oldest first.
  var queue: [Signed<PBFT.Request>] = []
  /// As the primary: the requests that have a sequence number in this view.
  var proposed: Set<PBFT.Digest> = []
  var nextSequence: Int = 1
  var log: MessageLog = MessageLog()
  /// Pre-prepares of views that have not started here.
  var backlog: [PBFT.PrePrepare] = []
  var certificates: [Int: PBFT.Certificate] = [:]
  var committed: [Int: PBFT.PrePrepare] = [:]
  /// Each replica's view change with the highest view.
  var viewChanges: [NodeID: Signed<PBFT.ViewChange>] = [:]

  var elapsedTicks: Int = 0
  var timeoutTicks: Int = Self.firstTimeoutTicks
  var isTicking: Bool = false

  /// Creates a replica. `members` lists the replicas in order, and includes `id`.
  public init(id: NodeID, members: [NodeID]) { group = Membership(id: id, members: members) }

  /// Shown in diagrams.
  public var status: PBFTStatus { PBFTStatus(view: view, executed: executed, total: total) }

  var isPrimary: Bool { group.primary(of: view) == group.id }

  /// Whether ticks count towards the timeout.
  private var hasDeadline: Bool {
    guard isChangingView else { return !queue.isEmpty }
    return viewChanges.values.filter { $0.content.view >= view }.count >= group.strongQuorum
  }

  /// Users ask clients, never replicas.
  public mutating func handle(_ request: PBFTNumber, replyTo token: Token, _ context: inout Context<Self>) {}

  /// Handles a message from another node or from this one.
  public mutating func receive(_ message: PBFTMessage, from sender: NodeID, _ context: inout Context<Self>) {
    switch message {
    case .request(let request): enqueue(request)
    case .prePrepare(let proposal): accept(proposal, &context)
    case .prepare(let vote): record(prepare: vote, &context)
    case .commit(let assignment): record(commit: assignment, from: sender, &context)
    case .viewChange(let change): record(change, &context)
    case .newView(let announcement): enter(announcement, from: sender, &context)
    case .reply: break
    }
    scheduleTick(&context)
  }

  /// Checks the deadline and, as the primary, proposes the queued requests.
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    isTicking = false
    if hasDeadline { elapsedTicks += 1 }
    if elapsedTicks >= timeoutTicks { leave(for: view + 1, &context) }
    if isPrimary, !isChangingView { proposeQueue(&context) }
    scheduleTick(&context)
  }

  mutating func broadcast(_ message: PBFTMessage, _ context: inout Context<Self>) {
    context.send(message, to: group.peers)
    receive(message, from: group.id, &context)
  }

  private mutating func scheduleTick(_ context: inout Context<Self>) {
    guard !isTicking, hasDeadline else { return }
    isTicking = true
    context.setTimer("tick", after: .milliseconds(Self.tickMilliseconds))
  }
}
