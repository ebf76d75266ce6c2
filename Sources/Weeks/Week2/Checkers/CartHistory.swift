import Checkers
import LabKit

/// The adds, removes and merges that made each version of a cart, to explain what became of an item.
package struct CartHistory {
  /// A merge of versions, followed by adds and removes.
  package struct Change {
    let version: Int
    let ancestors: Set<Int>
    /// The items of each merged version.
    let inputs: [Set<String>]
    let added: [String]
    let removed: [String]
    let microseconds: Int

    package init(
      version: Int, ancestors: Set<Int>, inputs: [Set<String>], added: [String], removed: [String],
      microseconds: Int
    ) {
      self.version = version
      self.ancestors = ancestors
      self.inputs = inputs
      self.added = added
      self.removed = removed
      self.microseconds = microseconds
    }
  }

  private static let maxListed: Int = 6
  private var changes: [Change] = []

  package init() {}

  /// The version that the last change made, if there is one.
  var latest: [Int] { changes.suffix(1).map(\.version) }

  package mutating func append(_ change: Change) { changes.append(change) }

  /// Adds to a violation the last adds and removes of an item that led to `versions`, and always the one in `required`.
  package func explaining(
    _ violation: Violation, item: String, upTo versions: [Int], including required: Int? = nil
  ) -> Violation {
    let past = Set(versions + changes.filter { versions.contains($0.version) }.flatMap(\.ancestors))
    let relevant = changes.filter { past.contains($0.version) && ($0.added + $0.removed).contains(item) }
    let listed =
      relevant.dropLast(Self.maxListed).filter { $0.version == required } + relevant.suffix(Self.maxListed)
    var steps = listed.map { describe($0, of: item, among: relevant) }
    let merged = newest(of: relevant)
    if merged.count > 1 { steps.append("the merge combines versions \(list(merged))") }
    var violation = violation
    violation.subjects = [Subject(.value, item)]
    if !steps.isEmpty { violation.seen += " History of \"\(item)\": \(steps.joined(by: "; "))." }
    let witnesses = listed.map { Violation.Witness.event(node: NodeID(1), microseconds: $0.microseconds) }
    violation.witnesses = witnesses.filter { !violation.witnesses.contains($0) } + violation.witnesses
    return violation
  }

  private func describe(_ change: Change, of item: String, among relevant: [Change]) -> Text {
    let action: Text =
      if change.removed.contains(item) {
        "version \(change.version) removes it"
      } else if change.inputs.allSatisfy({ $0.contains(item) }) {
        "version \(change.version) adds it to a cart that already has it"
      } else {
        "version \(change.version) adds it"
      }
    let seen = newest(of: relevant.filter { change.ancestors.contains($0.version) })
    return seen.isEmpty ? action : "\(action) (derived from \(list(seen)))"
  }

  /// The numbers of the versions from which none of the others is derived.
  private func newest(of changes: [Change]) -> [Text] {
    let ancestors = Set(changes.flatMap(\.ancestors))
    return changes.map(\.version).filter { !ancestors.contains($0) }.map { Text(describing: $0) }
  }
}
