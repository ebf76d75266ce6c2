import Localization

/// The student's code did not compile.
public struct BuildFailure: Error, Sendable, TextConvertible {
  /// The compiler's errors, with paths as the student knows them.
  public let errors: [Text]
  /// What the compiler printed; nil if there was nothing to compile.
  package let logFile: String?
  /// The newer features that the code is known to use; nil if the failure cannot depend on the language's version.
  public internal(set) var versionNeeds: [VersionNeed]?

  /// Creates a failure. Without a log, no compiler reported it.
  public init(errors: [Text], logFile: String? = nil) {
    self.errors = errors
    self.logFile = logFile
  }

  /// Where there is more to read.
  public var whereToLook: Text? { logFile.map { "The whole log is in \($0)" } }

  public var text: Text {
    let lines: [Text] =
      errors.isEmpty ? ["the build failed without an error message from the compiler"] : errors
    return (lines + [whereToLook].compactMap(\.self)).joined(by: "\n")
  }
}
