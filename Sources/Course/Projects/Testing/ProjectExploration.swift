import Checkers
@_spi(Checker) import LabKit
import Localization
@_spi(Checker) import Runner

/// Keeps track of a project's requests in a search. The invariants themselves run in the program.
private struct RequestMonitor: SafetyMonitor {
  /// How often a workload that returns nothing is asked, per request.
  private static let turnsPerRequest: Int = 20

  private let definition: ProjectDefinition
  private let nodes: ClosedRange<Int>
  private(set) var unsent: [PlannedRequest] = []
  private(set) var hasReply: Bool = false
  private var waitingClients: Set<Int> = []

  /// The next request of each client that is not waiting for a reply.
  var sendable: [PlannedRequest] {
    var busy = waitingClients
    return unsent.filter { busy.insert($0.token.client).inserted }
  }

  /// Asks the workload for all requests at once; the clients take turns.
  init(_ trial: Trial, requests: Int, of definition: ProjectDefinition) throws {
    self.definition = definition
    nodes = trial.nodes
    guard definition.checks.contains(where: { $0.kind == .safety }) else {
      throw NotExercised("The project has no invariant. lab explore checks neither goals nor the history.")
    }
    // Requests come with their descriptions only while sources are recorded.
    trial.command(.noteSources(true))
    try trial.pass(milliseconds: 0)
    guard let scenario = definition.scenarios.first(where: { $0.clients > 0 }) else { return }
    for number in stride(from: 1, through: requests * Self.turnsPerRequest, by: 1)
    where unsent.count < requests {
      let client = unsent.count % scenario.clients + 1
      guard
        let call = try trial.nextRequest(
          trial.turn(
            number, in: scenario.name, from: client, to: unsent.count % nodes.count + 1, isFinal: false))
      else { continue }
      unsent.append(PlannedRequest(call.body, to: call.node, client: client, operation: unsent.count + 1))
    }
  }

  static func == (first: Self, second: Self) -> Bool {
    (first.unsent, first.waitingClients) == (second.unsent, second.waitingClients)
  }

  func hash(into hasher: inout Hasher) { hasher.combine(unsent) }

  mutating func note(request body: [UInt8], token: Token) {
    unsent.removeAll { $0.token == token }
    waitingClients.insert(token.client)
  }

  mutating func observe(_ event: TraceEvent) throws {
    if case .replied(_, let client, _, true, _) = event.record {
      waitingClients.remove(client)
      hasReply = true
    }
    try definition.checkInvariants(event, among: nodes)
  }
}

extension ProjectDefinition {
  /// Plans with the smallest cluster of any scenario and the faults that some scenario has.
  var exploration: Exploration {
    func scenarios(with fault: AnyProject.Fault) -> [ProjectManifest.Scenario] {
      self.scenarios.filter { $0.faults.contains(fault.rawValue) }
    }
    let size = self.scenarios.flatMap(\.nodes).min() ?? 1
    let crashing = scenarios(with: .crash).filter { $0.victims?.min() ?? 1 <= size }
    let hasClients = self.scenarios.contains { $0.clients > 0 }
    let faults: [SearchBound: Int] = [
      .crashes: min(1, crashing.count), .duplicates: min(1, scenarios(with: .duplication).count),
    ]
    func plan(_ name: String, _ title: Text, _ bounds: [SearchBound: Int]) -> SearchPlan {
      // A design may need a timer to reply, so only a plan with timeouts requires that.
      let needsReply = hasClients && bounds[.timeouts] != nil
      var search = SearchPhase(
        bounds.merging([.requests: hasClients ? 2 : 0]) { $1 },
        reaching: needsReply ? "a reply" : "a request",
        where: { (monitor: RequestMonitor) in
          needsReply ? monitor.hasReply : !monitor.unsent.isEmpty || !hasClients
        }, requests: \.sendable)
      if !crashing.isEmpty, crashing.allSatisfy({ $0.victims != nil }) {
        search.crashableNodes = crashing.flatMap { $0.victims ?? [] }
      }
      return SearchPlan(name, title, members: size, search)
    }
    // A bug with one cause is deep in the last plan, and within reach in a smaller one.
    let small = [
      plan("requests", "requests alone", [:]), plan("crash", "requests and a crash", [.crashes: 1]),
      plan("duplicate", "requests and a duplicate", [.duplicates: 1]),
    ].filter { hasClients && $0.search.bounds.keys.allSatisfy { faults[$0] != 0 } }
    let plans =
      small + [
        plan(
          "all", "timeouts and all faults together", faults.merging([.timeouts: hasClients ? 1 : 3]) { $1 })
      ]
    var exploration = Exploration(program: ProjectManifest.program, plans: plans) {
      try RequestMonitor($0, requests: $1, of: self)
    }
    exploration.isSelfChecked = true
    return exploration
  }
}
