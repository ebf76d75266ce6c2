/// Rewrites the paths of a week's source files so that they work from the current folder.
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

  /// The text with the week's folder before each path in a source folder.
  package func locating(in text: String) -> String {
    text.replacing(/(^|[\s(])([A-Za-z]+\/)/.anchorsMatchLineEndings()) { match in
      let isSource = sourceFolders.contains { $0 == match.output.2 }
      return "\(match.output.1)\(isSource ? weekFolder : "")\(match.output.2)"
    }
  }
}
