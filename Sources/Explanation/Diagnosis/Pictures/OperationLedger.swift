import Checkers
import Runner

/// Keeps book of what clients asked for. Requests of one operation, which its client repeats, come together.
struct OperationLedger {
  private(set) var operations: [RunPicture.ClientOperation] = []
  /// Where the operation of a request stands.
  private var places: [Int: Int] = [:]
  /// Where an operation stands that may be asked for again.
  private var named: [[UInt64]: Int] = [:]

  /// The operations that the evidence speaks of and that were asked for.
  private var found: Set<Violation.Witness> = []

  /// A node was asked. Returns the question in words.
  mutating func ask(
    _ facts: RunFacts, _ client: Int, _ operation: Int, event: Int?, at time: Int
  ) -> Text {
    let (words, request) = Self.question(facts, operation)
    // Another client's equal request is not a retry.
    let name = request.map { $0 + [UInt64(truncatingIfNeeded: client)] }
    guard let event else { return words }
    if let name, let place = named[name] {
      operations[place].requests.append(event)
      places[operation] = place
      return words
    }
    places[operation] = operations.count
    if let name { named[name] = operations.count }
    operations.append(
      RunPicture.ClientOperation(
        client: client, words: words, requests: [event],
        isConcerned: isConcerned(by: facts.witnesses, client, at: time)))
    return words
  }

  /// Whether what a client asks for now is one of the operations that the evidence speaks of.
  private mutating func isConcerned(by witnesses: [Violation.Witness], _ client: Int, at time: Int) -> Bool {
    let isMet = { (witness: Violation.Witness) in
      guard case .operation(client, let call, let end) = witness else { return false }
      return time >= call && time <= end ?? .max
    }
    guard let witness = witnesses.first(where: { isMet($0) && !found.contains($0) }) else { return false }
    found.insert(witness)
    return true
  }

  mutating func cite(_ operation: Int) {
    if let place = places[operation] { operations[place].isConcerned = true }
  }

  /// A node answered. Returns the answer in words.
  mutating func answer(
    _ facts: RunFacts, _ operation: Int, _ body: [UInt8], isAccepted: Bool, event: Int?
  ) -> Text {
    let words = facts.descriptions.reply(body, in: facts.program) ?? "a reply"
    if isAccepted, let event, let place = places[operation] {
      operations[place].replies.append(event)
      operations[place].result = words
    }
    return words
  }

  private static func question(_ facts: RunFacts, _ operation: Int) -> (words: Text, name: [UInt64]?) {
    let request = facts.request(operation)
    return (request?.words ?? "request \(operation)", request?.operation)
  }
}
