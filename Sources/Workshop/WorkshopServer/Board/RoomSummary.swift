import Curriculum
import Localization

/// The room's progress, for the projector. It has only counts and the course's own words.
package struct RoomSummary: Encodable, Sendable {
  /// How many participants have done a stage, and how many work on it.
  package struct StageCount: Encodable, Sendable {
    /// The stage's id.
    package let id: String
    let title: Text
    /// How many have done it.
    package let done: Int
    /// How many have not, and work on it.
    package let working: Int
  }

  /// A problem, and how many participants have it now.
  package struct CommonProblem: Encodable, Sendable {
    /// The problem.
    package let problem: BoardRow.Problem
    let stages: [String]
    /// How many have it.
    package let count: Int
  }

  let course: String
  let joined: Int
  let raisedHands: Int
  let handedIn: Int
  /// The stages that anyone has reached, and those that are due with them.
  package let stages: [StageCount]
  /// The most common first; at most three.
  package let commonProblems: [CommonProblem]

  /// Sums up the board.
  ///
  /// - Parameter assignments: The ids of each assignment's stages, in the order of the due dates.
  package init(course: String, rows: [BoardRow], assignments: [[String]], catalog: StageCatalog) {
    self.course = course
    joined = rows.count { $0.state != .notJoined }
    raisedHands = rows.count { $0.state == .asking }
    handedIn = rows.count { $0.submissions > 0 }

    let reached = Set(rows.compactMap(\.stage) + rows.flatMap(\.doneStages))
    let assigned = assignments.filter { $0.contains(where: reached.contains) }.flatMap { $0 }
    let others = catalog.order.filter { reached.contains($0) && !assigned.contains($0) }
    let before = others.prefix { other in catalog.order.prefix { !assigned.contains($0) }.contains(other) }
    stages = (before + assigned + others.dropFirst(before.count)).compactMap { catalog.stages[$0] }.map {
      stage in
      StageCount(
        id: stage.id, title: stage.title, done: rows.count { $0.doneStages.contains(stage.id) },
        working: rows.count { $0.stage == stage.id && !$0.doneStages.contains(stage.id) })
    }

    let failing = rows.filter { $0.state != .away && $0.problem?.isUnwritten == false }
    let problems = Dictionary(grouping: failing, by: \.problem).compactMap { problem, rows in
      problem.map {
        CommonProblem(problem: $0, stages: Set(rows.compactMap(\.stage)).sorted(), count: rows.count)
      }
    }
    func key(_ common: CommonProblem) -> (Int, String) {
      (-common.count, (common.problem.rule ?? common.problem.title).english)
    }
    commonProblems = Array(problems.sorted { key($0) < key($1) }.prefix(3))
  }
}
