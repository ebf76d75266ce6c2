import LabKit
import TerminalOutput

extension InspectedValue {
  /// Whether a part, given with the keys that lead to it, is shown before the others.
  package typealias Preference = (_ keys: [String], _ value: InspectedValue) -> Bool

  private static let minUsefulColumns: Int = 28
  private static let maxFocusedColumns: Int = 64
  /// The room for ", …".
  private static let gapColumns: Int = 3

  /// The value in about so many columns. "…" stands wherever something is left out.
  package func text(
    columns: Int, at keys: [String] = [], preferring isPreferred: Preference = { _, _ in false }
  ) -> String {
    if let whole = wholeText(within: columns) { return whole }
    guard !children.isEmpty else { return (abbreviatedText + closing).cut(toColumns: max(4, columns)) }
    let count = shape == .record || children.count < 4 ? "" : " ×\(children.count &+ omittedCount)"
    var room = columns - (text + closing + count).displayColumns - Self.gapColumns
    var shown: [Int: String] = [:]
    func show(_ index: Int, columns: Int) {
      let child = children[index]
      let label = label(of: child)
      let text =
        label
        + child.value.text(
          columns: columns - label.displayColumns, at: keys + [child.key], preferring: isPreferred)
      let opensGap = shape == .list && index > 0 && shown[index - 1] == nil
      let cost = text.displayColumns - (shown[index]?.displayColumns ?? (opensGap ? -5 : -2))
      guard cost <= room + 2 else { return }
      shown[index] = text
      room -= cost
    }
    func width(_ index: Int) -> Int {
      label(of: children[index]).displayColumns
        + (children[index].value.wholeText(within: columns)?.displayColumns ?? columns)
    }
    let preferred = children.indices.filter {
      room > 0 && isPreferred(keys + [children[$0].key], children[$0].value)
    }
    // Rather than spend the room on the way to what matters, skip that way.
    if !preferred.isEmpty, !text.isEmpty, columns < Self.maxFocusedColumns,
      preferred.allSatisfy({ width($0) > room }),
      let focus = focus(within: room - 1, at: keys, preferring: isPreferred)
    {
      return "\(text)… \(focus) …\(closing)"
    }
    for group in [preferred, children.indices.filter { !preferred.contains($0) }] where room > 0 {
      // Short fields come first, and leave the rest of their share to the long ones.
      let ordered = shape == .record ? group.sorted { width($0) < width($1) } : group
      for (position, index) in ordered.enumerated()
      where width(index) <= room || room >= Self.minUsefulColumns / 2 {
        let share = shape == .record ? max(Self.minUsefulColumns, room / (ordered.count - position)) : room
        if width(index) <= room || shape == .record || shown.isEmpty
          || shape == .dictionary && room > Self.minUsefulColumns
        {
          show(index, columns: min(room, share))
        }
      }
    }
    return text + joined(shown) + (shown.count < children.count ? count : "") + closing
  }

  /// The outermost preferred part that fits.
  private func focus(within columns: Int, at keys: [String], preferring isPreferred: Preference) -> String? {
    for child in children where isPreferred(keys + [child.key], child.value) {
      let label = label(of: child)
      if let whole = child.value.wholeText(within: columns - label.displayColumns) { return label + whole }
      if let inner = child.value.focus(within: columns, at: keys + [child.key], preferring: isPreferred) {
        return inner
      }
    }
    return nil
  }

  /// Only in a list does it matter where the gaps are.
  private func joined(_ shown: [Int: String]) -> String {
    var parts = omittedCount > 0 ? ["…"] : []
    for index in children.indices {
      if let text = shown[index] {
        parts.append(text)
      } else if shape == .list, parts.last != "…" {
        parts.append("…")
      }
    }
    let hasGap = shape != .list && shown.count < children.count
    return (parts + (hasGap ? ["…"] : [])).joined(separator: ", ")
  }

  /// Nil if it takes more columns.
  package func wholeText(within columns: Int) -> String? {
    var result = abbreviatedText + (omittedCount > 0 ? "…, " : "")
    var room = columns - (result + closing).displayColumns
    for (index, child) in children.enumerated() {
      let start = (index > 0 ? ", " : "") + label(of: child)
      guard room > 0, let value = child.value.wholeText(within: room - start.displayColumns) else {
        return nil
      }
      result += start + value
      room -= (start + value).displayColumns
    }
    return room >= 0 ? result + closing : nil
  }

  private var abbreviatedText: String { FieldSummary.abbreviated(text) }

  private func label(of child: Child) -> String {
    let isPositional = separator.isEmpty || shape == .record && Int(child.key) != nil
    return isPositional ? "" : FieldSummary.abbreviated(child.key) + separator
  }

  /// What a message carries besides its kind.
  package var payload: InspectedValue {
    var payload = self
    if let kind = children.firstIndex(where: {
      ["kind", "type", "'kind'", "'type'"].contains($0.key) && $0.value.shape == .atom
    }) {
      payload.children.remove(at: kind)
    }
    guard shape == .record else { return payload }
    payload.text = "("
    return payload
  }
}
