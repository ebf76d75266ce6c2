import Localization

/// How one scenario ended in a run.
public struct ScenarioRecord: Sendable, Equatable, Codable {
  public var stage: String
  public var scenario: String
  public var title: String
  public var outcome: String
  public var points: Int
  public var maxPoints: Int
  public var seedsRun: Int
  public var seedsFailed: Int
  public var failingSeed: UInt64?
  /// What went wrong. It is decoded on demand, because most readers of a class's scores need only the points.
  public var message: Text? { englishMessage.map { Text(stored: $0, template: messageTemplate) } }
  package var englishMessage: String?
  package var messageTemplate: String?
  /// The id of the requirement that was violated; nil for other outcomes. An `OldFailure` may have several.
  public var requirementID: String?
  public var virtualMilliseconds: Int
  public var wallMilliseconds: Int

  private enum CodingKeys: String, CodingKey {
    case stage, scenario, title, outcome, points, maxPoints, seedsRun, seedsFailed, failingSeed
    case englishMessage = "message"
    case messageTemplate, requirementID, virtualMilliseconds, wallMilliseconds
  }

  public init(
    stage: String, scenario: String, title: String, outcome: String, points: Int, maxPoints: Int,
    seedsRun: Int,
    seedsFailed: Int, failingSeed: UInt64?, message: Text?, requirementID: String? = nil,
    virtualMilliseconds: Int, wallMilliseconds: Int
  ) {
    self.stage = stage
    self.scenario = scenario
    self.title = title
    self.outcome = outcome
    self.points = points
    self.maxPoints = maxPoints
    self.seedsRun = seedsRun
    self.seedsFailed = seedsFailed
    self.failingSeed = failingSeed
    englishMessage = message?.english
    messageTemplate = message?.storedTemplate
    self.requirementID = requirementID
    self.virtualMilliseconds = virtualMilliseconds
    self.wallMilliseconds = wallMilliseconds
  }
}
