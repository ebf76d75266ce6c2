import GradebookDatabase
import Languages
import Settings

/// A newer compiler or interpreter than the grader's, which might build and run a submission that failed.
public struct NewerVersion: Sendable, Equatable {
  /// What suggests the newer version.
  public enum Cause: Sendable, Equatable {
    /// A feature in the code, with its place.
    case code(String)
    /// The student packed it with that version.
    case archive
    /// The settings promise that version.
    case settings
  }

  /// The id of the programming language.
  public let language: String
  /// The version that the submission failed with.
  public let version: LanguageVersion
  /// The version to try.
  public let neededVersion: LanguageVersion
  /// Why that one.
  public let cause: Cause

  /// Nil if nothing suggests that a newer version would help.
  init?(
    _ failure: ToolchainFailure, of submission: Submission, _ records: ClassRecords,
    _ settings: CourseSettings
  ) {
    var suggestions: [(version: LanguageVersion?, cause: Cause)] = [
      (failure.neededVersion.flatMap(LanguageVersion.init(in:)), .code(failure.evidence ?? ""))
    ]
    if failure.didNotStart {
      suggestions += records.sourceVersions[submission.digest, default: []].map {
        (LanguageVersion(in: $0), .archive)
      }
      suggestions.append((settings.graderVersions[failure.language], .settings))
    }
    // A syntax error hides what else the code needs, so the newest suggestion is the one to try.
    guard let version = LanguageVersion(in: failure.version),
      let needed = suggestions.compactMap(\.version).max(), needed > version,
      let newer = suggestions.first(where: { $0.version == needed })
    else { return nil }
    language = failure.language
    self.version = version
    neededVersion = needed
    cause = newer.cause
  }

  /// The name of the programming language.
  public var languageName: String { ProgrammingLanguages.named(language)?.name ?? language }
}
