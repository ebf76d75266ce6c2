import Foundation
import Languages

/// A program's functions and which of them mention which, found from indentation and names alone.
struct CodeMap {
  /// A function, or the rest of a file if it has no name.
  struct Function: Hashable {
    let path: String
    let name: String?
  }

  /// A line that asked for an effect in a run.
  struct Site: Hashable {
    /// The file's name, without its folder.
    let file: String
    let line: Int
  }

  private static let maxCalls: Int = 2

  /// By file, the name of the function that each line belongs to.
  private var owners: [String: [String?]] = [:]
  private var words: [Function: Set<String>] = [:]

  init(_ sources: [String: Data], layout: SourceLayout) {
    for (path, content) in sources {
      var current: (name: String, indent: Int)?
      for line in SourceText.lines(of: content) ?? [] {
        let code = line.drop(while: \.isWhitespace)
        let isCode = !code.isEmpty && !code.hasPrefix(layout.lineComment)
        let own = isCode ? code.split { !$0.isLetter && !$0.isNumber && $0 != "_" }.map(String.init) : []
        let indent = line.count - code.count
        // A long signature goes on at its own indentation.
        if isCode, indent <= current?.indent ?? -1, code.first.map("){-".contains) != true { current = nil }
        if current == nil, isCode, let name = Self.name(declaredIn: code, layout) {
          current = (name, indent)
        } else {
          words[Function(path: path, name: current?.name), default: []].formUnion(own)
        }
        owners[path, default: []].append(current?.name)
      }
    }
  }

  private static func name(declaredIn code: Substring, _ layout: SourceLayout) -> String? {
    let words = code.split(whereSeparator: \.isWhitespace).map(String.init)
    guard let word = words.drop(while: { !layout.functionKeywords.contains($0) }).dropFirst().first else {
      return nil
    }
    let name = word.prefix { $0.isLetter || $0.isNumber || $0 == "_" }
    // An operator's name has no letters.
    return String(name.isEmpty ? word.prefix { $0 != "(" } : name)
  }

  /// The function of a line, which is counted from 0.
  func function(at index: Int, of path: String) -> Function {
    let names = owners[path] ?? []
    return Function(path: path, name: names.indices.contains(index) ? names[index] : nil)
  }

  /// The functions that have one of the sites, and those that they mention, with the number of calls in between.
  func distances(from sites: Set<Site>) -> [Function: Int] {
    var level = Set(
      sites.flatMap { site in
        owners.keys.filter { $0.hasSuffix("/" + site.file) }.map { function(at: site.line &- 1, of: $0) }
      })
    let all = Set(owners.flatMap { path, names in names.map { Function(path: path, name: $0) } })
    var distances: [Function: Int] = [:]
    for distance in 0...Self.maxCalls {
      for function in level { distances[function] = distance }
      let mentioned = level.reduce(into: Set<String>()) { $0.formUnion(words[$1] ?? []) }
      let called = all.filter { distances[$0] == nil && $0.name.map(mentioned.contains) == true }
      // A name that several files declare is taken for the caller's own.
      let (paths, counts) = (Set(distances.keys.map(\.path)), Dictionary(grouping: all, by: \.name))
      level = called.filter { paths.contains($0.path) || counts[$0.name]?.count == 1 }
    }
    return distances
  }
}
