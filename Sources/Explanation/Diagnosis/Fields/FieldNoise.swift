import Checkers

/// Recognises counters, clocks, random timeouts and hashes by how they change in a run.
package struct FieldNoise: Sendable {
  private var paths: Set<String> = []

  private static let minChanges: Int = 4
  private static let minHashDigits: Int = 10

  init(_ events: some Sequence<RunPicture.Event>, subjects: [Subject]) {
    var changes: [String: (all: Int, noisy: Int)] = [:]
    for event in events where event.kind != .start {
      for change in event.fieldChanges where !change.path.utf8.contains(UInt8(ascii: "[")) {
        guard let before = change.before.flatMap({ Int($0) }), let after = change.after.flatMap({ Int($0) })
        else { continue }
        // What the status reports belongs to the protocol. A value that was copied from a message does, too.
        let isReported = event.changes.contains { $0.before == change.before && $0.after == change.after }
        let isCopied = event.kind == .receive || event.request?.values.contains(String(after)) == true
        let isNoisy = !isReported && (!isCopied || after == 0 || after < before)
        if change.path.lowercased().hasSuffix("timeout") { paths.insert(change.path) }
        changes[change.path, default: (0, 0)].all += 1
        changes[change.path, default: (0, 0)].noisy += isNoisy ? 1 : 0
      }
    }
    paths.formUnion(changes.filter { $1.all >= Self.minChanges && 5 * $1.noisy >= 2 * $1.all }.keys)
    paths = paths.filter { path in !subjects.contains { $0.isKey(of: path) } }
  }

  package func contains(_ change: RunPicture.FieldChange) -> Bool {
    contains(change.path, value: change.after ?? "") || Self.isTimeOrHash(change.before ?? "")
  }

  package func contains(_ path: String, value: String) -> Bool {
    paths.contains(path) || Self.isTimeOrHash(value)
  }

  static func isTimeOrHash(_ value: String) -> Bool {
    value.hasSuffix(" ms") && Int(value.dropLast(3)) != nil
      || value.utf8.count >= minHashDigits && Int128(value) != nil
  }
}
