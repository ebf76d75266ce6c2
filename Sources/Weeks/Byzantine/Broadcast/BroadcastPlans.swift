import LabKit
import Localization
import Runner

private typealias Command = AdversaryRequest<BroadcastValue, BroadcastMessage>

extension BroadcastRules: SafetyMonitor {
  mutating func note(request body: [UInt8], token: Token) throws {
    if case .client(let request) = try Command(wireBytes: body) { requested.append(request) }
  }

  mutating func forgetWitnesses() { delivered.sort { $0.node < $1.node } }
}

extension Exploration {
  private static let liar: NodeID = 4

  /// The plans of stage BB if `isReliable`, and otherwise those of BA.
  static func broadcast(isReliable: Bool) -> Exploration {
    let (first, second) = (BroadcastLie.values[0], BroadcastLie.values[1])
    func plan(_ name: String, _ title: Text, origin: NodeID, lies: Int, telling values: [[String]])
      -> SearchPlan
    {
      let id = BroadcastID(origin: origin, number: 1)
      let commands: [Command] = zip(1..., values).flatMap { node, values in
        values.flatMap {
          [.initial(id, value: $0), .echo(id, value: $0)] + (isReliable ? [.ready(id, value: $0)] : [])
            as [BroadcastMessage]
        }
        .map { .send($0, to: [NodeID(node)]) }
      }
      let requests = zip(3..., commands).map {
        PlannedRequest($1, to: liar.number, operation: $0, bound: .lies)
      }
      let search = SearchPhase(
        [.lies: lies], reaching: "a delivered value",
        where: { (rules: BroadcastRules) in !rules.delivered.isEmpty }, requests: { _ in requests })
      var plan = SearchPlan(name, title, members: 4, search)
      plan.setup = [PlannedRequest(Command.corrupt, to: liar.number, operation: 1)]
      if origin != liar {
        plan.setup.append(
          PlannedRequest(Command.client(BroadcastValue(id, value: first)), to: origin.number, operation: 2))
      }
      return plan
    }
    return Exploration(
      program: isReliable ? "reliable" : "echo",
      plans: [
        plan(
          "forgery", "n1 broadcasts a value, and the faulty n4 supports another", origin: 1, lies: 3,
          telling: [[second], [second], [second]]),
        plan(
          "equivocation", "the faulty n4 broadcasts one value to n1, another to n2, and either to n3",
          origin: liar, lies: 6,
          telling: [[first], [second], [first, second]]),
      ]
    ) { _, _ in BroadcastRules(faulty: [liar]) }
  }
}
