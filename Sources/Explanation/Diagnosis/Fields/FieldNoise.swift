import Checkers
import LabKit

/// Recognises counters, clocks, random timeouts and hashes by how they change in a run.
package struct FieldNoise: Sendable {
  private var paths: Set<FieldPath> = []

  private static let minChanges: Int = 4
  private static let minHashDigits: Int = 10

  init(_ events: some Sequence<RunPicture.Event>, subjects: [Subject]) {
    var changes: [FieldPath: (all: Int, noisy: Int)] = [:]
    for event in events where event.kind != .start {
      for change in event.fieldChanges where !change.path.isInCollection {
        // A fraction that a timer advances is a clock.
        if event.kind == .timer, change.values.allSatisfy({ Int($0.text) == nil && Double($0.text) != nil }) {
          changes[change.path, default: (0, 0)].all += 1
          changes[change.path, default: (0, 0)].noisy += 1
        }
        guard let before = change.before.flatMap({ Int($0.text) }),
          let after = change.after.flatMap({ Int($0.text) })
        else { continue }
        // What the status reports belongs to the protocol. A value that was copied from a message does, too.
        let isCopied = event.kind == .receive || event.request?.values.contains(String(after)) == true
        let isNoisy = !event.reports(change) && (!isCopied || after == 0 || after < before)
        if change.path.keys.last?.lowercased().hasSuffix("timeout") == true { paths.insert(change.path) }
        changes[change.path, default: (0, 0)].all += 1
        changes[change.path, default: (0, 0)].noisy += isNoisy ? 1 : 0
      }
    }
    paths.formUnion(changes.filter { $1.all >= Self.minChanges && 5 * $1.noisy >= 2 * $1.all }.keys)
    paths = paths.filter { path in !subjects.contains { $0.isKey(of: path) } }
  }

  /// Whether a change is of such a field.
  package func contains(_ change: ValueChange) -> Bool {
    paths.contains(change.path)
      || change.values.contains {
        $0.shape == .duration || $0.text.utf8.count >= Self.minHashDigits && Int128($0.text) != nil
      }
  }
}

extension RunPicture.Event {
  /// Whether the node's status shows the same change.
  func reports(_ change: ValueChange) -> Bool {
    func matches(_ value: InspectedValue?, _ reported: String) -> Bool {
      value?.shape == .atom && value?.text.lowercased().ranges(ofWord: reported).isEmpty == false
    }
    return !change.path.isInCollection
      && changes.contains { matches(change.before, $0.before) && matches(change.after, $0.after) }
  }
}
