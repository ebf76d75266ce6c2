import Foundation

/// One mechanical change to a source file (DeMillo, Lipton and Sayward, "Hints on Test Data Selection", 1978).
///
/// Changes are found line by line, without parsing, so some do not compile. Those are discarded later.
package struct Mutation: Sendable, Equatable {
  /// How the code is changed.
  package enum Operator: String, Sendable {
    /// Removes a statement.
    case drop
    /// Negates the condition of an `if` or a `guard`.
    case negate
    /// Shifts a comparison or a sum by one.
    case shift
    /// Swaps two consecutive effects.
    case swap
  }

  /// The file, relative to the solution's folder.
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

  private static let shifts: [(String, String)] = [
    (" < ", " <= "), (" <= ", " < "), (" > ", " >= "), (" >= ", " > "), (" + 1", ""), (" - 1", ""),
  ]

  /// Identifies the change, and stays the same when other lines of the file move.
  package var key: String {
    let file = URL(fileURLWithPath: path).lastPathComponent
    let changed = kind == .shift ? replacement : original
    let line = changed[0].trimmingCharacters(in: .whitespaces) + (occurrence > 1 ? " #\(occurrence)" : "")
    return [file, kind.rawValue, line].joined(separator: "\t")
  }

  /// All changes that can be made to a file's lines.
  package static func all(in lines: [String], path: String) -> [Mutation] {
    var counts: [String: Int] = [:]
    return unnumbered(in: lines, path: path).map { mutation in
      counts[mutation.key, default: 0] += 1
      var numbered = mutation
      numbered.occurrence = counts[mutation.key, default: 1]
      return numbered
    }
  }

  private static func unnumbered(in lines: [String], path: String) -> [Mutation] {
    lines.indices.flatMap { index -> [Mutation] in
      func mutation(_ kind: Operator, count: Int = 1, _ replacement: [String]) -> Mutation {
        Mutation(
          path: path, kind: kind, index: index, original: Array(lines[index..<index + count]),
          replacement: replacement)
      }
      let line = lines[index]
      guard !line.trimmingCharacters(in: .whitespaces).hasPrefix("//") else { return [] }
      var found = shifted(line).map { mutation(.shift, [$0]) }
      if let negated = negated(line) { found.append(mutation(.negate, [negated])) }
      guard isStatement(at: index, of: lines) else { return found }
      found.append(mutation(.drop, []))
      if isStatement(at: index + 1, of: lines), line.contains("context"), lines[index + 1].contains("context")
      {
        found.append(mutation(.swap, count: 2, [lines[index + 1], line]))
      }
      return found
    }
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

  private static func shifted(_ line: String) -> [String] {
    shifts.flatMap { old, new in
      line.ranges(of: old).filter { range in
        let isInsideNumber = new.isEmpty && line[range.upperBound...].prefixMatch(of: /[0-9_.]/) != nil
        return !isInsideNumber
      }.map { line.replacingCharacters(in: $0, with: new) }
    }
  }

  private static func negated(_ line: String) -> String? {
    guard
      let match = line.wholeMatch(of: /(\s*(?:\} else )?if )([^{]+)( \{.*)/)
        ?? line.wholeMatch(of: /(\s*guard )(.+?)( else \{.*)/)
    else { return nil }
    let outsideParentheses = match.2.replacing(/\([^()]*\)/, with: "")
    guard !outsideParentheses.contains(/,|\b(?:let|var|case)\b/) else { return nil }
    return "\(match.1)!(\(match.2))\(match.3)"
  }

  /// Whether a line is a whole statement that declares nothing, and not the only one of its block or case.
  private static func isStatement(at index: Int, of lines: [String]) -> Bool {
    guard index > 0, index + 1 < lines.count, lines[index].hasPrefix("    ") else { return false }
    let (before, line, after) = (
      lines[index - 1].trimmingCharacters(in: .whitespaces),
      lines[index].trimmingCharacters(in: .whitespaces),
      lines[index + 1].trimmingCharacters(in: .whitespaces)
    )
    let isBalanced = line.count { "([{".contains($0) } == line.count { ")]}".contains($0) }
    let isContinued =
      !before.hasPrefix("//") && before.last.map(",([=".contains) ?? false
      || after.prefixMatch(of: /[.?:+&|]|else\b/) != nil
    let isAlone = (before.hasSuffix("{") || before.hasSuffix(" in")) && after.hasPrefix("}")
    let declares =
      line.prefixMatch(
        of: /(?:let|var|case|default|return|static|private|func|init|guard (?:let|var|case))\b/)
      != nil
    return isBalanced && !isContinued && !(isAlone && !line.contains(/context|=/)) && !declares
      && line.first?.isLetter == true && !line.hasSuffix(",") && line.contains(/[(={]/)
  }
}
