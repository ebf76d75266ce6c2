import Checkers
import LabKit
import Runner

extension StoreDescriptions {
  func hasStepRules(for program: String) -> Bool { program == "store" }

  func brokenSteps(in run: RunSteps) -> [BrokenStep] {
    hasStepRules(for: run.program) ? Self.stepRules.flatMap { $0.brokenSteps(in: run) } : []
  }

  private static let stepRules: [StepRule<RunSteps>] = [
    StepRule("A request succeeds only after R or W different nodes have taken part.", concerns: .safety) {
      run in
      run.exchanges(StoreRequest.self, StoreReply.self).compactMap { exchange in
        guard let (key, quorum) = exchange.request.keyAndQuorum, exchange.reply != .failed,
          exchange.reply != .unknown,
          case .reply(let number, _) = exchange.step.effects[exchange.effect],
          let asked = run.all[...exchange.step.index].last(where: { $0.input == .request(number) }),
          // A repeated write may be answered from what the first one has achieved.
          exchange.reply != .stored || asked.index == exchange.firstAsked.index
        else { return nil }
        let nodes = run.nodesHeard(from: asked, until: exchange.step)
        guard nodes.count < quorum.count else { return nil }
        return BrokenStep(
          exchange.step, effect: exchange.effect,
          "The quorum is \(quorum.count), but this reply can rest only on \(names(nodes.sorted().map { NodeID($0) })).",
          witness: asked, subjects: [Subject(.key, key)])
      }
    },
    StepRule(
      "A coordinator that waits for replicas needs a timer, because they may never answer.",
      concerns: .only([.requestAnswered])
    ) {
      $0.requestsWithoutTimer { (request: StoreRequest) in
        request.keyAndQuorum.map { [Subject(.key, $0.key)] }
      }
    },
  ]
}

extension StoreRequest {
  var keyAndQuorum: (key: String, quorum: Quorum)? {
    switch self {
    case .get(let key, let quorum), .put(let key, _, _, let quorum): (key, quorum)
    case .locate, .view: nil
    }
  }
}

extension RunSteps {
  /// The nodes from which a chain of messages, all received since one step, leads to a later step. Its own node is one.
  fileprivate func nodesHeard(from first: HandlerStep, until last: HandlerStep) -> Set<Int> {
    var latestSteps = [last.node: last.index]
    for step in all[first.index...last.index].reversed() where step.index <= latestSteps[step.node] ?? -1 {
      guard let sender = step.sender else { continue }
      latestSteps[all[sender].node] = max(sender, latestSteps[all[sender].node] ?? 0)
    }
    return Set(latestSteps.keys)
  }
}
