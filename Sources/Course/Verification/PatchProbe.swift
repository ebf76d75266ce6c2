import Builds
import Foundation
import Languages
import Localization
import ReferenceSolutions

/// Builds a mutant with a `print` before the code that its patch changed, so that a replay shows in which events that code ran.
///
/// A probe goes on the same line as the statement that it precedes, so line numbers stay. Finding that statement relies on
/// the solutions' formatting. If the compiler rejects a probe, the next candidate further out is tried.
struct PatchProbe {
  /// The line that a probe prints.
  static let marker: String = "<patched>"

  private static let statement: String = "Swift.print(\"\(marker)\"); "
  private static let maxAttempts: Int = 5

  /// One way to insert a probe: the line that replaces another.
  private struct Insertion: Hashable {
    let line: Int
    let text: String
  }

  private let folder: URL
  private var files: [String: [String]] = [:]
  /// For each change, its file and the insertions to try, the closest first.
  private var sites: [(path: String, candidates: [Insertion])] = []

  init(_ patch: UnifiedPatch, in folder: URL) throws {
    self.folder = folder
    for path in patch.paths {
      let lines = try String(contentsOf: folder.appendingPathComponent(path), encoding: .utf8).components(
        separatedBy: "\n")
      files[path] = lines
      for line in patch.changedLines(of: path, patched: lines) where lines.indices.contains(line) {
        let candidates = Self.candidates(at: line, in: lines)
        if !candidates.isEmpty { sites.append((path, candidates)) }
      }
    }
  }

  /// The program with its probes; nil if the patch changes no statement, such as one that changes a constant.
  func build(with build: WeekBuild) throws -> String? {
    var sites = sites
    for _ in 0..<Self.maxAttempts where !sites.isEmpty {
      for (path, original) in files {
        var lines = original
        for site in sites where site.path == path { lines[site.candidates[0].line] = site.candidates[0].text }
        try lines.joined(separator: "\n").write(
          to: folder.appendingPathComponent(path), atomically: true, encoding: .utf8)
      }
      do { return try build.build() } catch let failure as BuildFailure {
        let blamed = Self.sites(among: sites, blamedBy: failure)
        for index in blamed { sites[index].candidates.removeFirst() }
        sites.removeAll(where: \.candidates.isEmpty)
      }
    }
    return nil
  }

  /// The site nearest to each error, or all if the errors name none of their files.
  private static func sites(
    among sites: [(path: String, candidates: [Insertion])], blamedBy failure: BuildFailure
  ) -> Set<Int> {
    let nearest = failure.errors.compactMap { error -> Int? in
      let parts = error.english.split(separator: ":")
      guard parts.count > 2, let line = Int(parts[1]) else { return nil }
      return sites.indices.filter { sites[$0].path == parts[0] }
        .min { abs(sites[$0].candidates[0].line - line) < abs(sites[$1].candidates[0].line - line) }
    }
    return Set(nearest.isEmpty ? Array(sites.indices) : nearest)
  }

  /// The changed line, then the starts of the statements around it, up to its declaration.
  private static func candidates(at changed: Int, in lines: [String]) -> [Insertion] {
    var insertions: [Insertion] = []
    var maxIndent = Int.max
    let first =
      lines[changed...].firstIndex { !$0.drop { $0 == " " }.hasPrefix("//") && !$0.isEmpty } ?? changed
    for index in (0...first).reversed() {
      let (indent, code) = (lines[index].prefix { $0 == " " }, lines[index].drop { $0 == " " })
      guard !code.isEmpty, !code.hasPrefix("//"), indent.count <= maxIndent else { continue }
      // Members of a type are indented by two spaces, and their bodies by more.
      guard indent.count > 2 || code == "}" && index == first && indent.count == 2 else {
        return insertions + (index == first ? oneLineBody(of: lines[index], at: index) : [])
      }
      maxIndent = indent.count + (code.hasPrefix("}") || code.hasPrefix(")") ? 0 : isLabel(code) ? 0 : -1)
      if isLabel(code) {
        guard index == first, let colon = code.firstRange(of: /:(?![^(]*\))( |$)/) else { continue }
        let start = indent + code[..<colon.upperBound] + " " + statement
        insertions += probes(start[...], code[colon.upperBound...], at: index)
      } else if startsStatement(code, after: index > 0 ? lines[index - 1] : "", isChanged: index == first) {
        insertions += probes(indent + statement, code, at: index)
      }
    }
    return insertions
  }

  /// A body that is one expression needs `return` once a statement precedes it.
  private static func probes(_ start: Substring, _ code: Substring, at line: Int) -> [Insertion] {
    let isStatement =
      code.isEmpty || code.prefixMatch(of: /(let|var|guard|for|while|return|break|continue)\b|\}/) != nil
    return ([start + code] + (isStatement ? [] : [start + "return " + code])).map {
      Insertion(line: line, text: String($0))
    }
  }

  private static func oneLineBody(of line: String, at index: Int) -> [Insertion] {
    guard line.contains(/func |var [^=]*\{/), line.hasSuffix("}"), let brace = line.firstIndex(of: "{") else {
      return []
    }
    return probes(
      line[...brace] + " " + statement, line[line.index(after: brace)...].drop { $0 == " " }, at: index
    ).reversed()
  }

  private static func isLabel(_ code: Substring) -> Bool {
    code.hasPrefix("case ") || code.hasPrefix("default:")
  }

  private static func startsStatement(_ code: Substring, after previous: String, isChanged: Bool) -> Bool {
    if code.hasPrefix("}") { return isChanged && code == "}" }
    let continuesLine = previous.last.map { "(,=[".contains($0) } == true && !previous.contains("//")
    return !continuesLine && code.prefixMatch(of: /[.&|+?:)\]{]|else\b|where\b/) == nil
  }
}
