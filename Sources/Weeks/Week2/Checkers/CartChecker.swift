import Checkers
import LabKit
import Runner
import Workloads

/// Checks what each version of a cart may and must hold.
final class CartChecker: RunChecker {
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
    /// Additions that were known to the change that removed their item.
    let removed: Set<Addition>

    var words: Text { ancestors.isEmpty ? "the empty cart" : Text(verbatim: StoreWords.cart(items)) }
  }

  let trial: Trial
  private var versions: [Int: Version] = [:]
  private var additions = 0
  /// When the probe last replied.
  var replyMicroseconds: Int = 0
  private var history: CartHistory = CartHistory()

  init(_ trial: Trial) {
    self.trial = trial
    versions[0] = Version(items: [], ancestors: [], additions: [], removed: [])
  }

  /// Versions that a store could hold side by side: none of them came from another.
  func siblings(_ count: Int) -> [Int] {
    let all = versions.keys.sorted()
    let some = Set((0..<count).map { _ in trial.choices.element(of: all) })
    return some.filter { one in !some.contains { versions[$0]?.ancestors.contains(one) ?? false } }.sorted()
  }

  /// Checks and records the version that came of merging some versions and changing the result.
  func check(_ reply: CartReply, merging parents: [Int], added: [String], removed: [String]) throws {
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
      throw violation(
        .cartKeepsAddedItems,
        """
        Merging \(merged) gave \(shown(items)), which lacks \"\(addition.item)\". That item must \
        stay, because no remove had seen its addition in version \(addition.version).
        """, item: addition.item, addedIn: addition.version)
    }
    for item in added where !items.contains(item) && !removed.contains(item) {
      throw violation(
        .cartKeepsAddedItems,
        "Adding \"\(item)\" to \(merged) gave \(shown(items)), which lacks that item.", item: item)
    }
    for item in removed where items.contains(item) {
      throw violation(
        .cartRemovesItems,
        "Removing \"\(item)\" from \(merged) gave \(shown(items)), which still contains that item.",
        item: item)
    }
    for item in items.sorted()
    where !added.contains(item) && !known.contains(where: { $0.items.contains(item) }) {
      throw violation(
        .cartMergeAddsNothing,
        "Merging \(merged) gave \(shown(items)), but none of the merged versions contains \"\(item)\".",
        item: item)
    }
    var additions = all
    for item in added where !removed.contains(item) {
      additions.insert(addition(of: item, in: reply.version))
    }
    versions[reply.version] = Version(
      items: items, ancestors: ancestors, additions: additions,
      removed: gone.union(all.filter { removed.contains($0.item) }))
  }

  /// The same versions must give the same cart in another order, and with repetitions.
  func requireSame(_ first: CartReply, merging parents: [Int], _ second: CartReply, merging other: [Int])
    throws
  {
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
  }

  /// They must also give the same cart if they are merged in two groups first.
  func requireSame(_ first: CartReply, merging parents: [Int], grouped third: CartReply) throws {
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

  private func shown(_ items: Set<String>) -> String { StoreWords.cart(items) }

  /// Two merges of the same versions have different results.
  private func mismatch(_ first: CartReply, _ second: CartReply, merging parents: [Int], _ seen: Text)
    -> Violation
  {
    let violation = violation(.cartMergeLaws, seen, at: [1], witnesses: [latestReply])
    guard let item = Set(first.items).symmetricDifference(second.items).min() else { return violation }
    return history.explaining(violation, item: item, upTo: parents)
  }

  private var latestReply: Violation.Witness { .event(node: NodeID(1), microseconds: replyMicroseconds) }

  /// A violation in the latest change.
  private func violation(_ requirement: Requirement, _ seen: Text, item: String, addedIn version: Int? = nil)
    -> Violation
  {
    history.explaining(
      violation(requirement, seen, at: [1], witnesses: [latestReply]), item: item, upTo: history.latest,
      including: version)
  }
}
