import LabKit
import Runner
import Workloads

/// A Raft cluster, and the proposals that scripts make to it.
final class RaftCluster: Workload, RaftStatuses {
  private static let progressMilliseconds: Int = RaftBounds.progressSeconds * 1_000

  let trial: Trial
  let stage: RaftStage
  let checker: RaftChecker
  let extraChecks: Set<ExtraCheck>
  /// Whether a membership change or a leadership transfer was requested.
  var isAdministered: Bool = false
  /// Whether a follower lacks so many entries that the handout sets no time for catching up.
  var hasLongBacklog: Bool = false
  private let startsNodes: Bool
  private var nextCommand: UInt64 = 1

  /// Creates a cluster. Without `startsNodes`, the script boots the nodes itself.
  init(
    _ trial: Trial, in stage: RaftStage, checking extraChecks: Set<ExtraCheck> = [],
    replicatesLedger: Bool = false, startsNodes: Bool = true
  ) {
    self.extraChecks = extraChecks
    self.trial = trial
    self.stage = stage
    self.startsNodes = startsNodes
    checker = RaftChecker(
      trial, isDurable: stage.isDurable, replicatesLedger: replicatesLedger || stage == .logCompaction,
      extraChecks: extraChecks)
  }

  var invariants: [Invariant] { [Invariant(.outcomes, checker.check)] }

  /// Shrinking may remove a boot, because a failure often needs only some of the nodes.
  func start() { if startsNodes { trial.boot(trial.nodes) } }

  /// By how much the time between random faults is stretched, so that a design with long timeouts gets elections too.
  var slowness: Int { min(4, max(1, (checker.firstElectionMilliseconds ?? trial.nowMilliseconds) / 300)) }

  func hasApplied(_ node: Int, _ command: UInt64) -> Bool { checker.hasApplied(node, command) }

  // MARK: Proposals

  /// Proposes one command to a node and returns its id.
  @discardableResult
  func propose(to node: Int, payload: [UInt8] = [], afterMilliseconds delay: Int = 0) -> UInt64 {
    let command = newCommand(payload: payload)
    trial.note(operation: "propose")
    _ = send(command, to: node, afterMilliseconds: delay, isStep: true)
    return command.id
  }

  /// Proposes a command with an id that the script has drawn.
  func propose(id: UInt64, to node: Int) {
    _ = send(Command(id: id), to: node, afterMilliseconds: 0, isStep: true)
  }

  /// Proposes a command that shrinking keeps, because a check needs its reply.
  func proposeForReply(to node: Int) -> SentRequest {
    send(newCommand(), to: node, afterMilliseconds: 0, isStep: false)
  }

  /// Proposes commands to every node that considers itself leader.
  func proposeToLeaders(_ count: Int) {
    for node in trial.nodes where isLeader(node) {
      for _ in 0..<count { propose(to: node) }
    }
  }

  private func newCommand(payload: [UInt8] = []) -> Command {
    defer { nextCommand += 1 }
    return Command(id: nextCommand, payload: payload)
  }

  private func send(_ command: Command, to node: Int, afterMilliseconds delay: Int, isStep: Bool)
    -> SentRequest
  {
    let request = trial.send(
      RaftRequest.propose(command), to: node, afterMicroseconds: delay * 1_000, isStep: isStep)
    checker.proposals.add(command, to: node, request: request.number)
    return request
  }

  /// Requires every node to answer a proposal, if only with `.notLeader`.
  func requireAnswers() throws {
    try trial.always {
      for node in trial.survivors { try checker.requireReply(toProposal: proposeForReply(to: node)) }
    }
  }

  // MARK: Progress

  /// Waits for a leader that `nodes` all follow. By default these are all nodes that can run.
  @discardableResult
  func awaitLeader(among nodes: [Int]? = nil, withinMilliseconds limit: Int = progressMilliseconds) throws
    -> Int
  {
    let nodes = nodes ?? trial.survivors
    return try awaitingProgress(of: nodes, withinMilliseconds: limit) {
      try checker.requireLeader(followedBy: nodes, withinMilliseconds: limit)
    }
  }

  /// Proposes until a command is applied by all of `nodes`, as a client that retries would.
  func agree(
    on count: Int = 1, among nodes: [Int]? = nil, withinMilliseconds limit: Int = progressMilliseconds
  ) throws {
    let nodes = nodes ?? trial.survivors
    try trial.offerHandOver()
    try awaitingProgress(of: nodes, withinMilliseconds: limit) {
      let end = trial.nowMilliseconds + trial.timeLimit(limit)
      for _ in 0..<count {
        var commands: [UInt64] = []
        repeat {
          guard trial.nowMilliseconds < end else {
            throw checker.notApplied(commands, by: nodes, withinMilliseconds: limit)
          }
          if let leader = leader(among: nodes) { commands.append(propose(to: leader)) }
        } while try !awaitApplied(oneOf: commands, by: nodes)
      }
    }
  }

  /// Proposes commands to the leader at one time, and waits until all of `nodes` have applied them.
  func burst(_ count: Int, among nodes: [Int]? = nil) throws {
    let nodes = nodes ?? Array(trial.nodes)
    let leader = try awaitLeader(among: nodes)
    for _ in 1..<max(2, count) { propose(to: leader) }
    try agree(among: nodes)
  }

  private func awaitApplied(oneOf commands: [UInt64], by nodes: [Int]) throws -> Bool {
    try trial.advance(
      until: {
        try trial.handOverIfSituationIsReached()
        return commands.contains { command in nodes.allSatisfy { hasApplied($0, command) } }
      }, withinMilliseconds: commands.isEmpty ? 50 : 2_000)
  }

  /// Runs `body`, which waits for what `nodes` must achieve within the contract's time. If these are all nodes and the
  /// members never change, they must achieve it whatever faults came before.
  private func awaitingProgress<Result>(
    of nodes: [Int], withinMilliseconds limit: Int, _ body: () throws -> Result
  ) throws -> Result {
    guard nodes.count == trial.nodeCount, !isAdministered, limit >= Self.progressMilliseconds else {
      return try body()
    }
    return try trial.awaitingProgress(body)
  }
}
