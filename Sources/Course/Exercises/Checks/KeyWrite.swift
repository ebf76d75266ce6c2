import Diagnosis
import LabKit

/// What one handler did to the values that a node stores under a key.
struct KeyWrite {
  let event: Int
  /// Whether a value is gone afterwards, and is not part of a longer one either.
  let discardsValue: Bool
  /// Whether a value came as part of a larger one, such as a snapshot.
  let movesValue: Bool

  init(of key: String, in event: Int, changes: [ValueChange]) {
    let before = changes.flatMap { Self.values(of: key, in: $0.before, at: $0.path.keys) }
    let after = changes.flatMap { Self.values(of: key, in: $0.after, at: $0.path.keys) }
    self.event = event
    discardsValue = before.contains { old in !old.isEmpty && !after.contains { $0.contains(old) } }
    movesValue = changes.contains { !Self.values(of: key, in: $0.after, at: []).isEmpty }
  }

  static func unquoted(_ text: String) -> String { text.filter { $0 != "'" && $0 != "\"" } }

  /// The innermost texts below the key, without their quotes.
  static func values(of key: String, in value: InspectedValue?, at path: [String]) -> [String] {
    guard let value else { return [] }
    guard value.children.isEmpty else {
      return value.children.flatMap { values(of: key, in: $0.value, at: path + [$0.key]) }
    }
    return path.contains { unquoted($0) == key } ? [unquoted(value.text)] : []
  }
}
