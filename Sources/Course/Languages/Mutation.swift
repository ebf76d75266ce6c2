import Foundation

/// One mechanical change to a source file (DeMillo, Lipton and Sayward, "Hints on Test Data Selection", 1978).
public struct Mutation: Sendable, Equatable, Codable {
  /// How the code is changed.
  package enum Operator: String, Sendable, Codable {
    /// Removes a statement.
    case drop
    /// Negates the condition of an `if` or a `guard`.
    case negate
    /// Shifts a comparison or a sum by one.
    case shift
    /// Swaps two consecutive effects.
    case swap
  }

  /// The file, relative to the week's folder.
  package let path: String
  /// How the code is changed.
  package let kind: Operator
  /// The first line that changes, counted from 0.
  package let index: Int
  /// The lines that are replaced.
  package let original: [String]
  /// The lines that replace them.
  package let replacement: [String]
  /// Counts the changes in the file that read the same, from 1.
  var occurrence: Int = 1

  /// Identifies the change, and stays the same when other lines of the file move.
  package var key: String {
    let file = URL(fileURLWithPath: path).lastPathComponent
    let changed = kind == .shift ? replacement : original
    let line = changed[0].trimmingCharacters(in: .whitespaces) + (occurrence > 1 ? " #\(occurrence)" : "")
    return [file, kind.rawValue, line].joined(separator: "\t")
  }

  /// The same change with empty lines in place of removed ones.
  package var keepingLineNumbers: Mutation {
    let padding = [String](repeating: "", count: max(0, original.count - replacement.count))
    return Mutation(
      path: path, kind: kind, index: index, original: original, replacement: replacement + padding,
      occurrence: occurrence)
  }

  /// Whether both change a common line.
  package func overlaps(_ other: Mutation) -> Bool {
    path == other.path && index < other.index + other.original.count && other.index < index + original.count
  }

  /// A file with the change, in UTF-8; nil if it does not have the original lines at their place.
  package func applied(to file: Data) -> Data? {
    guard var lines = SourceText.lines(of: file), index >= 0, lines.dropFirst(index).starts(with: original)
    else { return nil }
    lines.replaceSubrange(index..<index + original.count, with: replacement)
    return Data(lines.joined(separator: "\n").utf8)
  }

  /// The change as a patch of the file that has these lines.
  package func patch(of lines: [String]) -> String {
    // The whole file is the context, so that the hunk fits exactly one place.
    let hunk =
      lines[..<index].map { " " + $0 } + original.map { "-" + $0 } + replacement.map { "+" + $0 }
      + lines[(index + original.count)...].map { " " + $0 }
    let newCount = lines.count - original.count + replacement.count
    return (["--- a/\(path)", "+++ b/\(path)", "@@ -1,\(lines.count) +1,\(newCount) @@"] + hunk + [""])
      .joined(separator: "\n")
  }

  /// Gives changes that read the same their `occurrence`.
  static func numbered(_ mutations: [Mutation]) -> [Mutation] {
    var counts: [String: Int] = [:]
    return mutations.map { mutation in
      counts[mutation.key, default: 0] += 1
      var numbered = mutation
      numbered.occurrence = counts[mutation.key, default: 1]
      return numbered
    }
  }
}
