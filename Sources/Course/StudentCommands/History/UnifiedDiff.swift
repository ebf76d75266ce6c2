import Foundation
import TerminalOutput

/// Formats the standard library's difference of two files.
package enum UnifiedDiff {
  /// A line of the output.
  package typealias Line = (text: String, colour: Screen.Colour?)

  private enum Change: String {
    case kept = " "
    case removed = "-"
    case added = "+"
  }

  private static let contextLines: Int = 3
  /// The search needs quadratic time and memory, so a longer changed part counts as replaced.
  private static let maxComparedLines: Int = 4_000

  /// The diff of one file, which is nil where it does not exist.
  package static func lines(of path: String, from old: Data?, to new: Data?) -> [Line] {
    let rows = changes(from: split(old), to: split(new))
    var lines: [Line] = [
      ("--- " + (old == nil ? "/dev/null" : path), .bold),
      ("+++ " + (new == nil ? "/dev/null" : path), .bold),
    ]
    for hunk in hunks(in: rows.map(\.change)) {
      func range(without other: Change) -> String {
        let before = rows[..<hunk.lowerBound].count { $0.change != other }
        let count = rows[hunk].count { $0.change != other }
        return "\(count == 0 ? before : before + 1),\(count)"
      }
      lines.append(("@@ -\(range(without: .added)) +\(range(without: .removed)) @@", .grey))
      lines += rows[hunk].flatMap(self.lines)
    }
    return lines
  }

  private static func lines(of row: (change: Change, bytes: [UInt8])) -> [Line] {
    let colours: [Change: Screen.Colour] = [.removed: .red, .added: .green]
    var text = String(decoding: row.bytes, as: UTF8.self)
    let hasLineEnd = text.last?.isNewline == true
    if hasLineEnd { text.removeLast() }
    let line: Line = (row.change.rawValue + text, colours[row.change])
    return hasLineEnd ? [line] : [line, ("\\ No newline at end of file", nil)]
  }

  /// Each line keeps its end, so that a change of that is a difference too.
  private static func split(_ file: Data?) -> [[UInt8]] {
    let newline = UInt8(ascii: "\n")
    let pieces = [UInt8](file ?? Data()).split(separator: newline, omittingEmptySubsequences: false)
    return pieces.dropLast().map { $0 + [newline] } + pieces.suffix(1).filter { !$0.isEmpty }.map(Array.init)
  }

  private static func changes(from old: [[UInt8]], to new: [[UInt8]]) -> [(change: Change, bytes: [UInt8])] {
    let start = zip(old, new).prefix { $0 == $1 }.count { _ in true }
    let end = zip(old[start...].reversed(), new[start...].reversed()).prefix { $0 == $1 }.count { _ in true }
    let oldPart = old[start..<old.count - end]
    let newPart = new[start..<new.count - end]
    var removed = Set(oldPart.indices)
    var added = Set(newPart.indices)
    if oldPart.count + newPart.count <= maxComparedLines {
      removed = []
      added = []
      for change in newPart.difference(from: oldPart) {
        switch change {
        case .remove(let offset, _, _): removed.insert(start + offset)
        case .insert(let offset, _, _): added.insert(start + offset)
        }
      }
    }
    var rows: [(change: Change, bytes: [UInt8])] = []
    var oldIndex = 0
    var newIndex = 0
    while oldIndex < old.count || newIndex < new.count {
      if removed.contains(oldIndex) {
        rows.append((.removed, old[oldIndex]))
        oldIndex += 1
        continue
      }
      let isAdded = added.contains(newIndex)
      rows.append((isAdded ? .added : .kept, new[newIndex]))
      newIndex += 1
      if !isAdded { oldIndex += 1 }
    }
    return rows
  }

  private static func hunks(in changes: [Change]) -> [Range<Int>] {
    changes.indices.filter { changes[$0] != .kept }.reduce(into: []) { hunks, index in
      var hunk = (index - contextLines..<index + contextLines + 1).clamped(to: changes.indices)
      if let last = hunks.last, last.upperBound >= hunk.lowerBound {
        hunk = hunks.removeLast().lowerBound..<hunk.upperBound
      }
      hunks.append(hunk)
    }
  }
}
