import Foundation

/// A source file of the project, without its comments.
struct SourceFile {
  static let repository = URL(fileURLWithPath: #filePath)
    .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()

  /// The path in the repository.
  let path: String
  let lines: [Substring]

  var imports: [Substring] {
    lines.filter { $0.hasPrefix("import ") || $0.hasPrefix("@") }.compactMap {
      $0.prefixMatch(of: /(?:@\S+ )*import (?:[a-z]+ )?(\w+)/)?.1
    }
  }

  /// Every identifier, and every word of a string.
  var words: Set<Substring> { Set(lines.flatMap { $0.split { !$0.isLetter && !$0.isNumber && $0 != "_" } }) }

  /// The words without those that only name a member, as `Fault` does in `AnyProject.Fault`.
  var unqualifiedWords: Set<Substring> {
    let words = lines.flatMap { $0.split { !$0.isLetter && !$0.isNumber && $0 != "_" && $0 != "." } }
    return Set(words.flatMap { $0.split(separator: ".").prefix($0.hasPrefix("LabKit.") ? 2 : 1) })
  }

  /// The types that it declares at the top level and that other files can use.
  var types: [Substring] {
    lines.filter { $0.first?.isWhitespace == false && !$0.contains("private ") }.compactMap {
      $0.firstMatch(of: /^(?:@?\w+ )*(?:struct|class|enum|actor|protocol|typealias) (\w+)/)?.1
    }
  }

  static func text(of path: String) throws -> String {
    try String(contentsOf: repository.appendingPathComponent(path), encoding: .utf8)
  }

  /// The files of one kind below a folder of the repository, or the path itself if it is such a file.
  static func paths(in path: String, endingWith suffix: String) throws -> [String] {
    if path.hasSuffix(suffix) { return [path] }
    return try FileManager.default.subpathsOfDirectory(atPath: repository.appendingPathComponent(path).path)
      .filter { $0.hasSuffix(suffix) && !$0.contains(".build") }.sorted().map { path + "/" + $0 }
  }

  /// The Swift and JavaScript files below a folder of the repository.
  static func all(in folder: String) throws -> [SourceFile] {
    let root = repository.appendingPathComponent(folder)
    return try FileManager.default.subpathsOfDirectory(atPath: root.path)
      .filter { $0.hasSuffix(".swift") || $0.hasSuffix(".js") }.sorted().map { name in
        let text = try String(contentsOf: root.appendingPathComponent(name), encoding: .utf8)
        let lines = text.split(separator: "\n").filter { !$0.drop(while: \.isWhitespace).hasPrefix("//") }
        return SourceFile(path: folder + "/" + name, lines: lines)
      }
  }
}
