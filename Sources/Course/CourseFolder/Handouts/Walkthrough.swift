import Foundation
import Platform

/// The edits that lead from an introduction's starter to its solution, as its handout shows them.
///
/// Each is a fenced `diff` block. Its first line is a comment with the file's path; the others are kept, removed or added lines.
public struct Walkthrough: Sendable {
  /// One change to one file.
  public struct Edit: Sendable {
    /// The file, in the week's folder.
    public let path: String
    /// The block's lines, each with its mark.
    public let lines: [String]

    /// Creates an edit from marked lines.
    public init(path: String, lines: [String]) {
      self.path = path
      self.lines = lines
    }

    /// Changes the file. Throws unless the lines to keep and to remove are in it exactly once.
    public func apply(in week: URL) throws {
      func text(without mark: Character) -> String {
        lines.filter { $0.first != mark }.map { $0.dropFirst() + "\n" }.joined()
      }
      let file = week.appendingPathComponent(path)
      let pieces = try String(contentsOf: file, encoding: .utf8).components(separatedBy: text(without: "+"))
      guard pieces.count == 2 else { throw LabError(translatable: "the handout's edit does not fit \(path)") }
      try Data(pieces.joined(separator: text(without: "-")).utf8).write(to: file)
    }
  }

  /// In the order of the handout.
  public let edits: [Edit]

  /// Finds the edits in Markdown.
  public init(_ markdown: String) {
    edits = markdown.components(separatedBy: "```diff\n# ").dropFirst().map { piece in
      let lines = piece.components(separatedBy: "\n").prefix { $0 != "```" }
      return Edit(path: lines.first ?? "", lines: Array(lines.dropFirst()))
    }
  }
}
