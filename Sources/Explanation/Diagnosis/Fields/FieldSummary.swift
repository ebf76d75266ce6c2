import LabKit
import TerminalOutput

/// Writes changes compactly, a shared parent once: `locks[a4] {owner: n2 → n3, since: 3 → 4}`.
package enum FieldSummary {
  private static let maxCandidates: Int = 30
  /// A value that must be cut shorter says nothing.
  private static let minValueColumns: Int = 30
  /// The digits of a longer fraction are mostly rounding errors.
  private static let maxDigits: Int = 9

  /// As many changes as fit, preferring the first. With `marksAdditions` false, they read as a state.
  package static func text(
    of changes: [ValueChange], columns: Int, marksAdditions: Bool = true,
    preferring isPreferred: InspectedValue.Preference = { _, _ in false }
  ) -> String {
    var shown: [(change: ValueChange, values: String)] = []
    var text = ""
    for (index, change) in changes.prefix(maxCandidates).enumerated() {
      let limit = columns - (shown.count == changes.count - 1 ? 0 : "; …".count)
      let room = limit - joined(shown + [(change, " ")], marksAdditions: marksAdditions).displayColumns + 1
      var values = values(
        of: change, columns: index == 0 ? room : max(room, minValueColumns), preferring: isPreferred)
      if change.after == nil, values.displayColumns > room { values = "" }
      guard index == 0 || values.displayColumns <= room else { continue }
      shown.append((change, values))
      text = joined(shown, marksAdditions: marksAdditions)
    }
    return shown.count < changes.count ? text + "; …" : text
  }

  /// A changed field of a nested record, with "…" for the path to that record. Nil for any other change.
  package static func textWithoutPath(of change: ValueChange, columns: Int) -> String? {
    let path = change.path
    guard path.keys.count > 1, !path.isElement, change.before != nil, change.after != nil else { return nil }
    let room = columns - abbreviated(path.text).displayColumns - ": ".count
    let values = values(of: change, columns: room) { _, _ in false }
    return "…\(path.text(from: path.keys.count - 1)): \(values)"
  }

  private static func values(
    of change: ValueChange, columns: Int, preferring isPreferred: InspectedValue.Preference
  ) -> String {
    guard !change.path.isSetMember else { return "" }
    let keys = change.path.keys
    guard let after = change.after else {
      return change.before?.text(columns: min(columns, minValueColumns), at: keys, preferring: isPreferred)
        ?? ""
    }
    let room = max(columns / 3, columns - 3 - (after.wholeText(within: columns)?.displayColumns ?? columns))
    let old = change.before.map { $0.text(columns: room, at: keys, preferring: isPreferred) + " → " } ?? ""
    let new = after.text(columns: columns - old.displayColumns, at: keys, preferring: isPreferred)
    // Two collections may look alike once they are cut.
    guard let before = change.before, old == new + " → ", before.children.count != after.children.count else {
      return old + new
    }
    return [before, after].map { "\($0.text)… ×\($0.children.count)\($0.closing)" }.joined(separator: " → ")
  }

  private static func joined(_ shown: [(change: ValueChange, values: String)], marksAdditions: Bool) -> String
  {
    shown.grouped(by: \.change.path.parent).map { siblings in
      let parent = siblings.count > 1 ? siblings[0].change.path.parent : FieldPath()
      let parts = siblings.map { change, values in
        var part =
          abbreviated(change.path.text(from: parent.keys.count)) + (values.isEmpty ? "" : ": " + values)
        if change.after == nil { part = "− " + part }
        if change.before == nil, marksAdditions { part = "+ " + part }
        return part
      }
      return parent.keys.isEmpty
        ? parts.joined(separator: "; ") : "\(abbreviated(parent.text)) {\(parts.joined(separator: ", "))}"
    }.joined(separator: "; ")
  }

  /// The text with only the start of each long fraction. Integers keep their digits.
  package static func abbreviated(_ text: String) -> String {
    guard text.utf8.count > maxDigits else { return text }
    var (result, digits) = ([UInt8](), 0)
    for byte in Array(text.utf8) + [0] {
      let isDigit = (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte)
      if !isDigit, digits > maxDigits {
        let start = result.count - digits
        let isFraction = result[..<start].last == UInt8(ascii: ".")
        if isFraction { result.replaceSubrange(start + 3..<result.count, with: "…".utf8) }
      }
      digits = isDigit ? digits + 1 : 0
      result.append(byte)
    }
    return String(decoding: result.dropLast(), as: UTF8.self)
  }
}
