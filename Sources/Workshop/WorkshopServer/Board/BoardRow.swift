import Checkers
import Curriculum
import Foundation
import Languages
import Localization
import Runner
import WorkshopAPI

/// One participant's line on the board.
package struct BoardRow: Encodable, Sendable {
  /// How a participant is doing. The board lists the cases in this order.
  package enum State: String, Encodable, Sendable, CaseIterable {
    case asking, stuck, working, away, done, notJoined
  }

  /// What went wrong, in the course's own words. Nothing in it is text that a participant sent.
  package struct Problem: Encodable, Sendable, Hashable {
    /// The requirement's name, or else the outcome.
    package let title: Text
    /// What the requirement says.
    let rule: Text?
    let isUnwritten: Bool
  }

  /// A participant who has had the same problem for this long is stuck.
  package static let stuckSeconds: Int = 600

  /// The student's id.
  package let id: String
  let name: String
  /// How they are doing.
  package private(set) var state: State = .notJoined
  /// The id of the stage that they work on.
  package private(set) var stage: String?
  private(set) var stageTitle: Text?
  /// The step of that stage that they are on, if they use `lab next`.
  package private(set) var step: Int?
  private(set) var stepCount: Int?
  private(set) var doneStages: Set<String> = []
  /// What went wrong in their latest run.
  package private(set) var problem: Problem?
  private(set) var scenario: String?
  /// For how long they have had that problem, or have not run any test.
  package private(set) var problemSeconds: Int?
  private(set) var problemRuns: Int?
  private(set) var idleSeconds: Int?
  private(set) var question: String?
  private(set) var waitingSeconds: Int?
  private(set) var assistant: String?
  private(set) var isAnswered: Bool = false
  private(set) var sharedMilliseconds: Int?
  private(set) var hints: Int = 0
  private(set) var submissions: Int = 0
  private(set) var programmingLanguage: String?

  /// Creates a student's row. Without activity, they have not joined.
  package init(id: String, name: String, activity: Activity?, catalog: StageCatalog, now: Date) {
    self.id = id
    self.name = name
    guard let activity else { return }
    func seconds(since time: Date) -> Int { max(0, Int(now.timeIntervalSince(time))) }
    submissions = activity.submissions
    assistant = activity.assistant
    isAnswered = activity.isAnswered
    sharedMilliseconds = activity.sharedMilliseconds
    if let (report, time) = activity.report {
      read(report, age: seconds(since: time), catalog)
    }
    (question, waitingSeconds) = (activity.hand?.question, activity.hand.map { seconds(since: $0.time) })
    let sinceJoining = seconds(since: activity.joined)
    if idleSeconds == nil, sinceJoining < ProgressReport.breakSeconds { problemSeconds = sinceJoining }
    let isFinished = stage == nil && problem == nil && !doneStages.isEmpty
    // A stage's first version takes a long time to write, so unwritten code does not count as stuck.
    let isStuck = problemSeconds ?? 0 >= Self.stuckSeconds && problem?.isUnwritten != true
    let isAway = min(idleSeconds ?? .max, sinceJoining) >= ProgressReport.breakSeconds
    state = activity.hand != nil ? .asking : isFinished ? .done : isAway ? .away : isStuck ? .stuck : .working
  }

  /// Adds what the grader has found, which holds whatever folder the participant last reported from.
  ///
  /// - Parameters:
  ///   - full: The stages in which their graded work has full points.
  ///   - assigned: The stages that the course requires.
  package mutating func addGrades(full: Set<String>, assigned: Set<String>) {
    guard state != .notJoined, !full.isEmpty else { return }
    let isFinished = !assigned.isEmpty && assigned.isSubset(of: full)
    let isOnOtherStage = problem != nil && stage.map(full.contains) == false
    let hasNoRuns = idleSeconds == nil
    guard (isFinished && !isOnOtherStage) || hasNoRuns else { return }
    doneStages.formUnion(full)
    stage = nil
    stageTitle = nil
    step = nil
    stepCount = nil
    problem = nil
    scenario = nil
    problemSeconds = nil
    problemRuns = nil
    if state == .stuck { state = .working }
    if isFinished, state != .asking { state = .done }
  }

  /// A participant can send any report, so ids are looked up and numbers are bounded.
  private mutating func read(_ report: ProgressReport, age: Int, _ catalog: StageCatalog) {
    func bounded(_ number: Int) -> Int { min(max(0, number), 99_999_999) }
    if let known = report.stage.flatMap({ catalog.stages[$0] }) {
      (stage, stageTitle) = (known.id, known.title)
      if let number = report.step, let count = report.stepCount.map(bounded), number > 0, number <= count {
        step = number
        stepCount = count
      }
    }
    doneStages = Set(report.doneStages.filter { catalog.stages[$0] != nil })
    hints = bounded(report.hints)
    programmingLanguage = report.programmingLanguage.flatMap(ProgrammingLanguages.named)?.name
    idleSeconds = report.idleSeconds.map { bounded($0) + age }
    guard let reported = report.problem, let outcome = Outcome(rawValue: reported.outcome), let idleSeconds
    else {
      return
    }
    let requirement = reported.requirement.flatMap { catalog.requirement($0, inStage: stage) }
    problem = Problem(
      title: requirement?.title ?? outcome.words, rule: requirement?.sentence,
      isUnwritten: outcome == .notImplemented)
    scenario = reported.scenario.flatMap { catalog.scenarios.contains($0) ? $0 : nil }
    problemRuns = bounded(reported.runs)
    problemSeconds = bounded(reported.seconds) + (idleSeconds < ProgressReport.breakSeconds ? idleSeconds : 0)
  }

  /// Rows in the order in which the instructor should visit them: by state, taken questions after the others, and then the longest wait first.
  package static func byUrgency(_ rows: [BoardRow]) -> [BoardRow] {
    func key(_ row: BoardRow) -> (Int, Int, Int, String, String) {
      let wait =
        [.asking, .stuck, .working].contains(row.state) ? row.waitingSeconds ?? row.problemSeconds : nil
      return (
        State.allCases.firstIndex(of: row.state) ?? 0, row.assistant == nil ? 0 : 1, -(wait ?? 0), row.name,
        row.id
      )
    }
    let keys = rows.map(key)
    return rows.indices.sorted { keys[$0] < keys[$1] }.map { rows[$0] }
  }
}
