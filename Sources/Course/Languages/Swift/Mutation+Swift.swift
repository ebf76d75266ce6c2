import Foundation

/// Changes to Swift code are found line by line, without parsing, so some do not compile. Those are discarded later.
extension Mutation {
  /// Keeps the regular expressions quick on any input.
  private static let maxLineBytes: Int = 300

  private static let shifts: [(String, String)] = [
    (" < ", " <= "), (" <= ", " < "), (" > ", " >= "), (" >= ", " > "), (" + 1", ""), (" - 1", ""),
  ]

  /// All changes that can be made to a Swift file's lines.
  package static func all(in lines: [String], path: String) -> [Mutation] {
    numbered(unnumbered(in: lines, path: path))
  }

  private static func unnumbered(in lines: [String], path: String) -> [Mutation] {
    lines.indices.flatMap { index -> [Mutation] in
      func mutation(_ kind: Operator, count: Int = 1, _ replacement: [String]) -> Mutation {
        Mutation(
          path: path, kind: kind, index: index, original: Array(lines[index..<index + count]),
          replacement: replacement)
      }
      let line = lines[index]
      guard line.utf8.count <= maxLineBytes, !line.trimmingCharacters(in: .whitespaces).hasPrefix("//") else {
        return []
      }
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

extension SwiftLanguage {
  func mutations(_ job: BuildJob) throws -> [Mutation] {
    try job.studentSources(in: layout).flatMap { path in
      let file = try Data(contentsOf: job.course.folder(of: job.suite).appendingPathComponent(path))
      return Mutation.all(in: SourceText.lines(of: file) ?? [], path: path)
    }
  }
}
