/// Writes fields compactly, each shared part of their paths once: `locks[a4] {owner: n2, since: 3 → 4}`.
package enum FieldSummary {
  private struct Item {
    var steps: ArraySlice<Substring>
    let change: RunPicture.FieldChange
  }

  private static let maxCandidates: Int = 40
  /// Longer numbers are hashes or random identifiers, whose last digits tell them apart.
  private static let maxDigits: Int = 9

  /// As many changes as fit, preferring the first. With `marksAdditions` false, they read as a state.
  package static func text(of changes: [RunPicture.FieldChange], columns: Int, marksAdditions: Bool = true)
    -> String
  {
    var (items, text) = ([Item](), "")
    for change in changes.prefix(maxCandidates) {
      let more = items + [Item(steps: FieldPath(change.path).steps[...], change: change)]
      let longer = abbreviated(parts(of: more, isMarked: !marksAdditions).joined(separator: "; "))
      if items.isEmpty || longer.count <= columns - 3 { (items, text) = (more, longer) }
    }
    return items.count < changes.count ? text + "; …" : text
  }

  /// As many of a node's fields as fit, preferring the first.
  package static func text(of paths: [String], in fields: [String: String], columns: Int) -> String {
    let lines = paths.map { RunPicture.FieldChange(path: $0, after: fields[$0]) }
    return text(of: lines, columns: columns, marksAdditions: false)
  }

  /// The text with only the end of each very long number, and only the start of a long fraction.
  package static func abbreviated(_ text: String) -> String {
    var (result, digits) = ([UInt8](), 0)
    for byte in Array(text.utf8) + [0] {
      let isDigit = (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte)
      if !isDigit, digits > maxDigits {
        let start = result.count - digits
        let isFraction = result[..<start].last == UInt8(ascii: ".")
        result.replaceSubrange(
          isFraction ? start + 3..<result.count : start..<result.count - 4, with: "…".utf8)
      }
      digits = isDigit ? digits + 1 : 0
      result.append(byte)
    }
    return String(decoding: result.dropLast(), as: UTF8.self)
  }

  private static func parts(of items: [Item], isMarked: Bool) -> [String] {
    items.grouped(by: \.steps.first).map { group in
      let isRemoved = group.allSatisfy { $0.change.after == nil }
      let mark = isMarked ? "" : isRemoved ? "− " : group.allSatisfy { $0.change.before == nil } ? "+ " : ""
      var (rest, name) = (group, "")
      while let step = rest[0].steps.first, rest.allSatisfy({ $0.steps.first == step }) {
        name += name.isEmpty ? step.drop { $0 == "." } : step
        for index in rest.indices { rest[index].steps.removeFirst() }
      }
      if rest.allSatisfy(\.steps.isEmpty) {
        let value = rest[rest.count - 1].change.valueText
        // The braces around a set's members are written by the caller.
        if name.hasPrefix("{"), group[0].steps.count == 1 { name = String(name.dropFirst().dropLast()) }
        return mark + name + (value.isEmpty || name.isEmpty ? "" : ": ") + value
      }
      // An optional struct that was set or cleared: one line replaces its fields, or the other way round.
      if !isMarked, mark.isEmpty, let whole = rest.first(where: \.steps.isEmpty)?.change,
        let none = whole.before ?? whole.after, none.plainValue == "none"
      {
        let fields =
          "{" + parts(of: rest.filter { !$0.steps.isEmpty }, isMarked: true).joined(separator: ", ") + "}"
        return name + ": "
          + (whole.before == nil ? [fields, none] : [none, fields]).joined(separator: " → ")
      }
      let inner = parts(of: rest, isMarked: isMarked || !mark.isEmpty)
      return "\(mark)\(name) {\(inner.joined(separator: ", "))}"
    }
  }
}
