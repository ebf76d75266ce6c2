import CourseFolder
import Curriculum
import Foundation
import GradebookDatabase
import Languages
import Platform
import Runner
import Settings
import SharedRecords

/// What all attempts of one `lab grade` have in common, and are known by.
@dynamicMemberLookup
public struct GradingTerms: Sendable {
  public let suite: Suite
  /// What the seeds are made from.
  public var key: SeedKey
  /// The text of the settings file.
  public var settings: String
  /// The rest. Its members read as the terms' own.
  public var parameters: GradingParameters

  /// The path of the `lab` that grades.
  package var program: String = CurrentProcess.programPath
  /// The stages that run.
  public var stages: [Stage] { suite.stages.filter { parameters.onlyStages?.contains($0.id) ?? true } }

  public init(
    _ suite: Suite, key: SeedKey, seeds: Int, isSandboxed: Bool, settings: String, reason: String,
    rejudging: String? = nil
  ) {
    self.suite = suite
    self.key = key
    self.settings = settings
    parameters = GradingParameters(
      week: suite.week, seeds: seeds, isSandboxed: isSandboxed, reason: reason, rejudging: rejudging)
  }

  /// Creates a worker's terms from the parameters that it was sent.
  public init(
    _ parameters: GradingParameters, course: [Suite], adding scenarios: PrivateScenarios, key: SeedKey,
    settings: String
  ) throws {
    guard let week = course.first(where: { $0.week == parameters.week }) else {
      throw LabError("this lab has no topic \(parameters.week)")
    }
    suite = scenarios.added(to: week)
    self.key = key
    self.settings = settings
    self.parameters = parameters
  }

  /// Reads or changes a parameter.
  public subscript<Value>(dynamicMember member: WritableKeyPath<GradingParameters, Value>) -> Value {
    get { parameters[keyPath: member] }
    set { parameters[keyPath: member] = newValue }
  }

  /// An attempt at a submission with this digest.
  public func attempt(at digest: String) throws -> NewAttempt {
    NewAttempt(
      week: suite.week, digest: digest,
      conditions: GradingConditions(
        seedKey: key.id, seedsPerScenario: self.seeds,
        suiteVersion: try checksVersion().stored
          + (self.searchesAllSeeds ? Self.searchMark : ""),
        isSandboxed: self.isSandboxed, onlyStages: self.onlyStages),
      sandbox: self.isSandboxed
        ? "bubblewrap, with a system call filter"
        : (try? StudentUser.current()).map { "none, as user \($0.name)" } ?? "none",
      labVersion: CourseVersion.lab, labKitVersion: "\(CourseVersion.labKit)",
      stages: stages.map(StageOutline.init),
      settings: settings, reason: self.reason, rejudging: self.rejudging)
  }

  /// What came of some files under these terms. Newer attempts at them may have had other seeds, or belong to a rejudging.
  public func result(at digest: String, in book: Gradebook) throws -> FinishedAttempt? {
    var terms = self
    terms.key = try book.seedKey(week: suite.week, digest: digest)
    return try book.result(like: terms.attempt(at: digest))
  }

  /// Whether some files failed with an older compiler or interpreter than this machine has now.
  public func failedWithOlderTools(_ digest: String, in book: Gradebook) throws -> Bool {
    guard let failure = try result(at: digest, in: book)?.end.toolchainFailure,
      let before = LanguageVersion(in: failure.version),
      let now = try? ProgrammingLanguages.named(failure.language)?.tools().release
    else { return false }
    return now > before
  }

  /// Whether an attempt was made with `searchesAllSeeds`.
  public static func searchedAllSeeds(_ conditions: GradingConditions) -> Bool {
    conditions.suiteVersion.hasSuffix(searchMark)
  }

  /// The version of the checks that run.
  package func checksVersion() throws -> ChecksVersion {
    ChecksVersion(of: stages, in: suite, build: try ChecksVersion.build(ofProgram: program))
  }

  /// The search is part of the suite's version, so that shard results keep their format.
  private static let searchMark = "+search"
}
