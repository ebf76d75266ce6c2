import Foundation
import Grades
import LabKit
import Platform
import Records
import Runner

/// What all attempts of one `lab grade` have in common, and are known by.
public struct GradingTerms: Sendable {
  public let suite: Suite
  /// What the seeds are made from.
  public var key: SeedKey
  /// How many seeds an ordinary scenario runs.
  public var seeds: Int
  /// Whether as many seeds as `lab test` runs are searched in addition.
  public var searchesAllSeeds = false
  public var isSandboxed: Bool
  /// The text of the settings file.
  public var settings: String
  public var reason: String
  public var rejudging: String?
  /// The ids of the stages that run; nil for all.
  public var onlyStages: [String]?

  /// The stages that run.
  public var stages: [Stage] { suite.stages.filter { onlyStages?.contains($0.id) ?? true } }

  public init(
    _ suite: Suite, key: SeedKey, seeds: Int, isSandboxed: Bool, settings: String, reason: String,
    rejudging: String? = nil
  ) {
    self.suite = suite
    self.key = key
    self.seeds = seeds
    self.isSandboxed = isSandboxed
    self.settings = settings
    self.reason = reason
    self.rejudging = rejudging
  }

  /// An attempt at a submission with this digest.
  public func attempt(at digest: String) throws -> NewAttempt {
    NewAttempt(
      week: suite.week, digest: digest,
      conditions: GradingConditions(
        seedKey: key.id, seedsPerScenario: seeds,
        suiteVersion: try Self.suiteVersion.get() + privateMark + (searchesAllSeeds ? Self.searchMark : ""),
        isSandboxed: isSandboxed, onlyStages: onlyStages),
      sandbox: isSandboxed
        ? "bubblewrap, with a system call filter"
        : (try? StudentUser.current()).map { "none, as user \($0.name)" } ?? "none",
      labVersion: CourseVersion.lab, labKitVersion: "\(CourseVersion.labKit)",
      stages: stages.map(StageOutline.init),
      settings: settings, reason: reason, rejudging: rejudging)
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

  /// Changes whenever a private scenario does.
  private var privateMark: String {
    let scenarios = stages.flatMap(\.scenarios).compactMap { scenario in
      scenario.variation.map { "\(scenario.id) \(scenario.points) \($0.fingerprint)" }
    }
    return scenarios.isEmpty
      ? "" : "+private-" + String(stableHash(scenarios.joined(separator: "\n")), radix: 16)
  }

  /// The search is part of the suite's version, so that shard results keep their format.
  private static let searchMark = "+search"

  /// Two programs that are the same judge in the same way.
  package static let suiteVersion = Result { () throws -> String in
    let program = try Data(
      contentsOf: URL(fileURLWithPath: CurrentProcess.programPath), options: .alwaysMapped)
    // Data's iterator is much slower than the buffer's.
    return "\(CourseVersion.lab)-\(String(program.withUnsafeBytes { stableHash($0) }, radix: 16))"
  }
}
