import Platform

/// What is wrong with a settings file, and where.
public struct SettingsError: Error, Sendable, Equatable, CustomStringConvertible {
  public let file: String
  /// Counted from 1.
  public let line: Int?
  public let words: String

  package init(file: String, line: Int?, words: String) {
    self.file = file
    self.line = line
    self.words = words
  }

  public var description: String { "\(file)\(line.map { ":\($0)" } ?? ""): \(words)" }
}

extension FileText {
  /// The text of a file of settings.
  package static func ofSettings(at path: String) throws(SettingsError) -> String {
    do { return try decode(InputData.contents(ofFile: path)) } catch {
      throw SettingsError(file: path, line: error.line, words: error.reason)
    }
  }
}
