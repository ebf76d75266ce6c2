import Checkers
import LabKit
import Runner

/// Versions of a cart under test, held by a probe, and what each of them may and must hold.
final class CartRun {
  /// An item that was added, once.
  private struct Addition: Hashable {
    let item: String
    let number: Int
    /// The version that added it.
    let version: Int
  }

  private struct Version {
    let items: Set<String>
    /// The versions that it came from, and those they came from.
    let ancestors: Set<Int>
    let additions: Set<Addition>
    /// Additions that were known to whoever removed their item.
    let removed: Set<Addition>

    var words: Text { ancestors.isEmpty ? "the empty cart" : Text(verbatim: StoreWords.cart(items)) }
  }

  private let trial: Trial
  private var versions: [Int: Version] = [:]
  private var additions = 0
  /// When the probe last replied.
  private var replyMicroseconds: Int = 0
  private var history: CartHistory = CartHistory()

  init(_ trial: Trial) throws {
    self.trial = trial
    try trial.always {
      trial.boot(trial.nodes)
      try trial.advance(milliseconds: 1)
    }
    versions[0] = Version(items: [], ancestors: [], additions: [], removed: [])
  }

  /// Versions that a store could hold side by side: none of them came from another.
  func siblings(_ count: Int) -> [Int] {
    let all = versions.keys.sorted()
    let some = Set((0..<count).map { _ in trial.choices.element(of: all) })
    return some.filter { one in !some.contains { versions[$0]?.ancestors.contains(one) ?? false } }.sorted()
  }

  /// Merges versions, changes what comes of it, and judges it.
  func change(_ parents: [Int], add added: [String] = [], remove removed: [String] = []) throws {
    let reply = try ask(parents, add: added, remove: removed)
    let known = parents.compactMap { versions[$0] }
    let all = known.reduce(into: Set<Addition>()) { $0.formUnion($1.additions) }
    let gone = known.reduce(into: Set<Addition>()) { $0.formUnion($1.removed) }
    let items = Set(reply.items)
    let ancestors = known.reduce(into: Set(parents)) { $0.formUnion($1.ancestors) }
    history.append(
      CartHistory.Change(
        version: reply.version, ancestors: ancestors, inputs: known.map(\.items), added: added,
        removed: removed,
        microseconds: replyMicroseconds))
    var merged: Text { list(known.map(\.words)) }
    for addition in all.subtracting(gone).sorted(by: { $0.number < $1.number })
    where !items.contains(addition.item) && !removed.contains(addition.item) {
      throw broken(
        .cartKeepsAddedItems, about: addition.item, addedIn: addition.version,
        """
        Merging \(merged) gave \(shown(items)), which lacks \"\(addition.item)\". That item must \
        stay, because no remove had seen its addition in version \(addition.version).
        """)
    }
    for item in added where !items.contains(item) && !removed.contains(item) {
      throw broken(
        .cartKeepsAddedItems, about: item,
        "Adding \"\(item)\" to \(merged) gave \(shown(items)), which lacks that item.")
    }
    for item in removed where items.contains(item) {
      throw broken(
        .cartRemovesItems, about: item,
        "Removing \"\(item)\" from \(merged) gave \(shown(items)), which still contains that item.")
    }
    for item in items.sorted()
    where !added.contains(item) && !known.contains(where: { $0.items.contains(item) }) {
      throw broken(
        .cartMergeAddsNothing, about: item,
        "Merging \(merged) gave \(shown(items)), but none of the merged versions contains \"\(item)\".")
    }
    var additions = all
    for item in added where !removed.contains(item) {
      additions.insert(addition(of: item, in: reply.version))
    }
    versions[reply.version] = Version(
      items: items, ancestors: ancestors, additions: additions,
      removed: gone.union(all.filter { removed.contains($0.item) }))
  }

  /// Merges the same versions in another order, some of them twice: it must come to the same.
  func requireSame(_ parents: [Int]) throws {
    let first = try ask(parents)
    let other = trial.choices.shuffled(parents + parents.prefix(trial.choices.next(in: 1...parents.count)))
    let second = try ask(other)
    guard first.items == second.items else {
      let words = list(other.compactMap { versions[$0]?.words })
      throw mismatch(
        first, second, merging: parents,
        """
        Merging \(list(parents.compactMap { versions[$0]?.words })) gave \(shown(Set(first.items))), but \
        merging \(words) gave \(shown(Set(second.items))). Order and repetition must not change the \
        result.
        """
      )
    }
    // Parts first, and then the whole.
    let middle = trial.choices.next(in: 1...parents.count)
    let left = try ask(Array(parents[..<middle]))
    let right = middle < parents.count ? try ask(Array(parents[middle...])) : left
    let third = try ask([right.version, left.version])
    guard first.items == third.items else {
      throw mismatch(
        first, third, merging: parents,
        """
        Merging \(list(parents.compactMap { versions[$0]?.words })) one by one gave \
        \(shown(Set(first.items))), but merging them in two groups gave \(shown(Set(third.items))). \
        Grouping must not change the result.
        """
      )
    }
  }

  private func addition(of item: String, in version: Int) -> Addition {
    additions += 1
    return Addition(item: item, number: additions, version: version)
  }

  private func ask(_ parents: [Int], add added: [String] = [], remove removed: [String] = []) throws
    -> CartReply
  {
    let number = trial.request(
      CartRequest.change(parents, add: added, remove: removed), to: 1, isStep: false)
    guard try trial.advance(until: { trial.replies[number] != nil }, withinMilliseconds: 10),
      let reply = trial.replies[number]
    else { throw NotExercised("the probe did not reply") }
    replyMicroseconds = reply.timeMicroseconds
    return try CartReply(wireBytes: reply.body)
  }

  private func shown(_ items: Set<String>) -> String { StoreWords.cart(items) }

  /// A violation in the latest change.
  private func broken(
    _ requirement: Requirement, about item: String, addedIn version: Int? = nil, _ seen: Text
  ) -> Violation {
    history.explaining(violation(requirement, seen), item: item, upTo: history.latest, including: version)
  }

  /// Two merges of the same versions have different results.
  private func mismatch(_ first: CartReply, _ second: CartReply, merging parents: [Int], _ seen: Text)
    -> Violation
  {
    let violation = violation(.cartMergeLaws, seen)
    guard let item = Set(first.items).symmetricDifference(second.items).min() else { return violation }
    return history.explaining(violation, item: item, upTo: parents)
  }

  private func violation(_ requirement: Requirement, _ seen: Text) -> Violation {
    Violation(
      requirement, seen: seen, nodes: [NodeID(1)],
      witnesses: [.event(node: NodeID(1), microseconds: replyMicroseconds)])
  }
}
