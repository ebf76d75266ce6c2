import Foundation
import GRDB

/// A failure to build or run that may depend on the version of the grader's compiler or interpreter.
public struct ToolchainFailure: Sendable, Equatable, Codable {
  /// The id of the programming language.
  public var language: String
  /// The grader's version, such as "3.11".
  public var version: String
  /// Whether the code did not build, or crashed in every scenario.
  public var didNotStart: Bool
  /// A newer version that the code is known to need.
  public var neededVersion: String?
  /// Where the code needs it, and for what.
  public var evidence: String?

  /// Creates a failure without evidence in the code.
  public init(language: String, version: String, didNotStart: Bool) {
    self.language = language
    self.version = version
    self.didNotStart = didNotStart
  }
}

extension Row {
  var toolchainFailure: ToolchainFailure? {
    (self["toolchainFailure"] as String?).flatMap {
      try? JSONDecoder().decode(ToolchainFailure.self, from: Data($0.utf8))
    }
  }
}
