import GradebookDatabase
import SharedRecords

/// How a class did in each scenario of a week or an assignment: who failed what, and how often.
public struct ScenarioStatistics: Sendable {
  public struct Line: Sendable, Equatable {
    public var stage: String
    public var scenario: String
    public var title: String
    /// Whether its stage is a bonus.
    public var isBonus = false
    public var passed = 0
    /// Students by how the scenario ended for them, for all ends but passed.
    public var others: [String: [String]] = [:]
    public var failed: Int { others.values.reduce(0) { $0 + $1.count } }
  }

  /// In the order of the suite.
  public let lines: [Line]
  /// Students whose submission did not build or gave no scenarios to judge.
  public let unjudged: [String]

  /// - Parameter scores: How the scenarios ended, by the digest of the submission.
  public init(_ grades: ClassGrades, column: Int, scores: [String: [ScenarioRecord]]) {
    var lines: [Line] = []
    var places: [String: Int] = [:]
    var unjudged: [String] = []
    for row in grades.rows {
      let grade = row.cells[column]
      guard grade.state == .graded, grade.submission != nil else { continue }
      let results = grade.scores(among: scores)
      if results.isEmpty { unjudged.append(row.student.id) }
      for result in results {
        let place = places[result.scenario] ?? lines.count
        if place == lines.count {
          let isBonus = grade.stages.contains { $0.id == result.stage && $0.worth.isBonus }
          lines.append(
            Line(stage: result.stage, scenario: result.scenario, title: result.title, isBonus: isBonus))
          places[result.scenario] = place
        }
        if result.outcome == "passed" {
          lines[place].passed += 1
        } else {
          lines[place].others[result.outcome, default: []].append(row.student.id)
        }
      }
    }
    self.lines = lines.sorted { ($0.stage, places[$0.scenario] ?? 0) < ($1.stage, places[$1.scenario] ?? 0) }
    self.unjudged = unjudged
  }
}
