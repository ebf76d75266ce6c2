import Localization
import SharedRecords

/// What a grade depends on beside the submission: equal files under equal conditions get equal points.
public struct GradingConditions: Sendable, Hashable, Codable {
  /// The identity of the key that the seeds were made from.
  public var seedKey: String
  public var seedsPerScenario: Int
  /// Changes whenever a scenario does.
  public var suiteVersion: String
  public var isSandboxed: Bool
  /// The ids of the stages that run; nil for the whole week.
  public var onlyStages: [String]?

  public init(
    seedKey: String, seedsPerScenario: Int, suiteVersion: String, isSandboxed: Bool,
    onlyStages: [String]? = nil
  ) {
    self.onlyStages = onlyStages
    self.seedKey = seedKey
    self.seedsPerScenario = seedsPerScenario
    self.suiteVersion = suiteVersion
    self.isSandboxed = isSandboxed
  }
}

/// An attempt at grading that is about to begin.
public struct NewAttempt: Sendable, Equatable, Codable {
  public var week: String
  /// The digest of the submission; whoever handed in the same files gets the same points.
  public var digest: String
  public var conditions: GradingConditions
  /// What nodes ran in, in words: "bubblewrap 0.8.0 with system-call filter".
  public var sandbox: String
  public var labVersion: String
  public var labKitVersion: String
  public var stages: [StageOutline]
  /// The text of the settings file.
  public var settings: String
  /// Why this is graded: "lab grade submissions", or what the instructor gave as the reason for a regrade.
  public var reason: String
  /// The rejudging that the attempt belongs to; it counts once that is applied.
  public var rejudging: String?

  public init(
    week: String, digest: String, conditions: GradingConditions, sandbox: String, labVersion: String,
    labKitVersion: String, stages: [StageOutline], settings: String = "", reason: String,
    rejudging: String? = nil
  ) {
    self.week = week
    self.digest = digest
    self.conditions = conditions
    self.sandbox = sandbox
    self.labVersion = labVersion
    self.labKitVersion = labKitVersion
    self.stages = stages
    self.settings = settings
    self.reason = reason
    self.rejudging = rejudging
  }
}

/// What came of asking to begin an attempt.
public enum AttemptStart: Sendable {
  /// The attempt has begun.
  case begun(OpenAttempt)
  /// The same files were graded under the same conditions before: those points hold.
  case finishedBefore(FinishedAttempt)
  /// Another process is at the same files under the same conditions now.
  case running(processID: Int)
}

/// An attempt that is going on.
public struct OpenAttempt: Sendable, Equatable {
  public var id: Int64
  public var identity: String
  /// What an attempt that was interrupted had finished. It is part of this one already.
  public var takenOver: [ScenarioRecord]
}

/// How an attempt ended.
public struct AttemptEnd: Sendable, Equatable, Codable {
  /// The outcome where what was handed in could not be taken in: there is nothing that could be graded.
  public static let refused = "refused"
  /// The outcome of code that does not build.
  public static let didNotBuild: String = "didNotBuild"

  /// As in `lab test`: "passed", "failed", "didNotBuild", "labError", …; or `refused`.
  public var outcome: String
  /// What a person should read first: the compiler's message, the property that broke.
  public var message: Text? { englishMessage.map { Text(stored: $0, template: messageTemplate) } }
  var englishMessage: String?
  var messageTemplate: String?
  /// What was noticed and costs no points, for the instructor: traces that parted, what the source may not use.
  public var remarks: [String]
  public var buildMilliseconds: Int
  public var wallMilliseconds: Int
  /// Set if the outcome may depend on the version of the compiler or interpreter.
  public var toolchainFailure: ToolchainFailure?
  /// Set if the code was written for another contract than the course's.
  public var contractMismatch: ContractMismatch?

  private enum CodingKeys: String, CodingKey {
    case englishMessage = "message"
    case outcome, messageTemplate, remarks, buildMilliseconds, wallMilliseconds, toolchainFailure,
      contractMismatch
  }

  public init(
    outcome: String, message: Text? = nil, remarks: [String] = [], buildMilliseconds: Int = 0,
    wallMilliseconds: Int = 0
  ) {
    self.outcome = outcome
    englishMessage = message?.english
    messageTemplate = message?.storedTemplate
    self.remarks = remarks
    self.buildMilliseconds = buildMilliseconds
    self.wallMilliseconds = wallMilliseconds
  }
}

/// An attempt that came to its end, in full.
public struct FinishedAttempt: Sendable, Equatable, Codable {
  /// The same in every gradebook that knows the attempt.
  public var identity: String
  public var attempt: NewAttempt
  public var who: String
  public var startedMilliseconds: Int
  public var finishedMilliseconds: Int
  public var end: AttemptEnd
  public var scores: [ScenarioRecord]

  /// Creates the record of an attempt that was made outside a gradebook.
  public init(
    identity: String, attempt: NewAttempt, who: String, startedMilliseconds: Int, finishedMilliseconds: Int,
    end: AttemptEnd, scores: [ScenarioRecord]
  ) {
    self.identity = identity
    self.attempt = attempt
    self.who = who
    self.startedMilliseconds = startedMilliseconds
    self.finishedMilliseconds = finishedMilliseconds
    self.end = end
    self.scores = scores
  }

  /// The points of the stages that are no bonus, and of those that are.
  public var points: Int { sum(isBonus: false) }
  public var bonusPoints: Int { sum(isBonus: true) }

  private func sum(isBonus: Bool) -> Int {
    let stages = Set(attempt.stages.filter { $0.isBonus == isBonus }.map(\.id))
    return scores.reduce(0) { $0 + (stages.contains($1.stage) ? $1.points : 0) }
  }
}
