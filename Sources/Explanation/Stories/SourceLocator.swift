import Foundation
import TerminalOutput

/// Rewrites the paths of a week's source files so that they work from the current folder, and quotes their lines.
public struct SourceLocator: Sendable {
  private let weekFolder: String
  private let sourceFolders: [String]

  /// - Parameters:
  ///   - weekFolder: The week's folder as seen from the current one, with a final slash; empty inside it.
  ///   - sourceFolders: How the paths begin: "Sources/".
  public init(weekFolder: String = "", sourceFolders: [String] = []) {
    self.weekFolder = weekFolder
    self.sourceFolders = sourceFolders
  }

  /// The code at a place such as "Sources/Raft/Raft.swift:57", and its indentation; nil if it cannot be read.
  private func code(at path: Substring, line: Substring) -> (text: String, indentation: Int)? {
    guard sourceFolders.contains(where: path.hasPrefix), !path.contains(".."), let number = Int(line),
      number > 0,
      let file = try? String(contentsOfFile: weekFolder + path, encoding: .utf8),
      let code = file.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline).dropFirst(
        number - 1
      ).first
    else { return nil }
    let text = code.drop(while: \.isWhitespace)
    return text.isEmpty ? nil : (Screen.harmless(String(text)), code.utf8.count - text.utf8.count)
  }

  /// A row with the file's name, the number and the code of a place such as "Raft/Raft.swift:57".
  func row(at place: String, columns: Int) -> StoryLine? {
    let parts = place.split(separator: ":")
    guard parts.count == 2,
      let code = sourceFolders.lazy.compactMap({ self.code(at: $0 + parts[0], line: parts[1]) }).first
    else { return nil }
    return .verbatim("  \(place.split(separator: "/").last ?? "")  \(code.text)", columns: columns, .grey)
  }

  /// The text with the code below each line that names a place in the sources, and a caret below a column.
  package func quoting(in text: String, columns: Int) -> String {
    let indent = "    "
    let lines = text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
    return zip(lines, lines.dropFirst() + [""]).flatMap { line, next -> [String] in
      guard !next.hasPrefix(indent), !line.hasPrefix(indent),
        let place = line.firstMatch(of: /(?:^|[\s(])([A-Za-z]+\/[^\s:]+):(\d+)(?::(\d+))?/),
        let code = code(at: place.1, line: place.2)
      else { return [line] }
      let quoted = (indent + code.text).cut(toColumns: columns)
      guard let column = place.3.flatMap({ Int($0) }), column > code.indentation else {
        return [line, quoted]
      }
      let before =
        indent + String(decoding: code.text.utf8.prefix(column - 1 - code.indentation), as: UTF8.self)
      guard before.displayColumns < quoted.displayColumns else { return [line, quoted] }
      return [line, quoted, String(repeating: " ", count: before.displayColumns) + "^"]
    }.joined(separator: "\n")
  }

  /// The text with the week's folder before each path in a source folder.
  package func locating(in text: String) -> String {
    text.replacing(/(^|[\s(])([A-Za-z]+\/)/.anchorsMatchLineEndings()) { match in
      let isSource = sourceFolders.contains { $0 == match.output.2 }
      return "\(match.output.1)\(isSource ? weekFolder : "")\(match.output.2)"
    }
  }
}
