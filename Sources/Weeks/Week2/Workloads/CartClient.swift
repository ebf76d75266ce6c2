import LabKit
import Runner
import Workloads

/// Merges and changes the versions of a cart that a probe holds.
final class CartClient: Workload {
  let trial: Trial
  let checker: CartChecker

  init(_ trial: Trial) {
    self.trial = trial
    checker = CartChecker(trial)
  }

  /// Merges versions, and changes the result.
  func change(_ parents: [Int], add added: [String] = [], remove removed: [String] = []) throws {
    try checker.check(
      ask(parents, add: added, remove: removed), merging: parents, added: added, removed: removed)
  }

  /// Merges the same versions in several ways.
  func requireSame(_ parents: [Int]) throws {
    let first = try ask(parents)
    let other = trial.choices.shuffled(parents + parents.prefix(trial.choices.next(in: 1...parents.count)))
    try checker.requireSame(first, merging: parents, ask(other), merging: other)
    let middle = trial.choices.next(in: 1...parents.count)
    let left = try ask(Array(parents[..<middle]))
    let right = middle < parents.count ? try ask(Array(parents[middle...])) : left
    try checker.requireSame(first, merging: parents, grouped: ask([right.version, left.version]))
  }

  private func ask(_ parents: [Int], add added: [String] = [], remove removed: [String] = []) throws
    -> CartReply
  {
    let request = trial.send(CartRequest.change(parents, add: added, remove: removed), to: 1)
    guard let reply: CartReply = try request.awaitReply(withinMilliseconds: 10),
      let time = request.replyMicroseconds
    else {
      throw NotExercised("the probe did not reply")
    }
    checker.replyMicroseconds = time
    return reply
  }
}
