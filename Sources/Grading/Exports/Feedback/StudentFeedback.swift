import Curriculum
import Diagnosis
import Foundation
import GradePolicy
import GradebookDatabase
import Intake
import Platform
import Runner
import Settings
import SharedRecords

/// What a student may know of the grade in a week or an assignment, whatever it is shown in.
public struct StudentFeedback: Sendable, Equatable {
  public struct Scenario: Sendable, Equatable {
    public var id: String
    public var title: Text
    public var isPassed: Bool
    /// Whether the code that it tests is not written yet.
    public var isNotImplemented: Bool
    /// Its part of the stage's points in this course.
    public var hundredths: Int
    public var maxHundredths: Int
    /// What went wrong, as far as the settings tell it.
    public var words: Text?
    /// A run in which it goes wrong, once those have been released.
    public var run: FailingRun?
  }

  /// A run that the student may see.
  public struct FailingRun: Sendable, Equatable {
    public var words: Text
    /// What the student types to see it happen; none where only the grader can bring it back.
    public var command: String?
    /// The name of the page that draws it, beside this one.
    public var page: String?

    /// The page as a link has it.
    var pageAddress: String? {
      page.flatMap { $0.addingPercentEncoding(withAllowedCharacters: .alphanumerics.union(["-", ".", "_"])) }
    }

    public init(words: Text, command: String?, page: String?) {
      self.words = words
      self.command = command
      self.page = page
    }

    /// - Parameter isRepeatable: Whether the student's own `lab test` brings it back.
    public init(_ trace: FailureTrace, isRepeatable: Bool, page: String?) {
      self.init(
        words: trace.message,
        command: isRepeatable ? "lab test \(trace.scenario) --seed \(trace.seed) --seeds 1" : nil, page: page)
    }
  }

  /// A submission that could not be read or built.
  public struct Problem: Sendable, Equatable {
    /// What went wrong, and for which stages if others have another submission.
    public var title: Text
    /// The reader's or the compiler's message.
    public var message: Text
  }

  public var course: String
  public var student: Student
  public var item: GradeItem
  public var grade: Grade
  /// Which submission counts for which stages, and why the others do not.
  public var explanations: [Text]
  /// Why a submission as a whole came to nothing. It is about the student's own files.
  public var problems: [Problem]
  public var timeZone: TimeZone
  /// Whether the student handed in something after the hard stop.
  private let hasExcludedWork: Bool
  /// By stage; none where the settings keep the scenarios of hidden runs to themselves.
  public var scenarios: [String: [Scenario]] = [:]

  /// - Parameters:
  ///   - scores: How the scenarios ended for the submission that counts.
  ///   - runs: Failing runs that the student may see, by scenario.
  ///   - shown: The parts of the item that the student may see; by default, all.
  public init(
    _ grades: ClassGrades, row: ClassGrades.Row, item: GradeItem, scores: [ScenarioRecord],
    runs: [String: FailingRun] = [:], shown: [PartGrade]? = nil
  ) {
    course = grades.settings.course
    timeZone = grades.settings.timeZone
    student = row.student
    self.item = item
    let all = row.pieces(of: item)
    let pieces = shown ?? all
    grade = Grade(name: item.name, combining: pieces)
    hasExcludedWork = pieces.contains { !$0.excluded.isEmpty }
    let explanation = GradeExplanation(pieces, timeZone: timeZone)
    (explanations, problems) = (explanation.lines, explanation.problems)
    if !grade.outdated.isEmpty, !grade.awaitsRegrade {
      explanations.append("outdated: an earlier version of the checks gave this result")
    }
    let later = all.filter { !pieces.contains($0) }.map(\.stageNames)
    if !later.isEmpty {
      explanations.append("not due yet, and not on this page: \(later.joined(separator: ", "))")
    }
    for score in scores {
      let name = pieces.first { $0.grade.stages.contains { $0.id == score.stage } }?.part.week
      guard let week = grades.schedule.course.first(where: { $0.week == name }) else { continue }
      let feedback = grades.settings.rules(of: week.week).feedback
      guard feedback != .nothing || runs[score.scenario] != nil else { continue }
      let isPassed = score.outcome == "passed"
      guard let stage = grade.stages.first(where: { $0.id == score.stage }) else { continue }
      scenarios[score.stage, default: []].append(
        Scenario(
          id: score.scenario, title: week.title(of: score.scenario, recorded: score.title),
          isPassed: isPassed,
          isNotImplemented: score.outcome == Outcome.notImplemented.rawValue,
          hundredths: stage.hundredths(for: score.points),
          maxHundredths: stage.hundredths(for: score.maxPoints),
          words: isPassed ? nil : Self.words(of: score, feedback, week: week),
          run: isPassed ? nil : runs[score.scenario]))
    }
  }

  /// A property by its name and its rule, which the handout has; never the evidence, unless everything may be told.
  private static func words(
    of score: ScenarioRecord, _ feedback: Feedback, week: CourseWeek
  ) -> Text {
    let outcome = Outcome(rawValue: score.outcome)?.words ?? Text(verbatim: score.outcome)
    guard let message = score.message, !message.isEmpty else {
      return outcome
    }
    // A limit's message says nothing about the hidden runs.
    if feedback == .full || [Outcome.incomplete, .skipped].map(\.rawValue).contains(score.outcome) {
      return message
    }
    guard score.outcome == "failed" else { return outcome }
    let violated = week.requirements.cited(by: score.requirementID)
    guard let title = violated.first?.title else { return outcome }
    return "\(title): \(violated.map(\.sentence).joined(by: " "))"
  }

  /// Leaves only what the code earned, which is the same for a whole team.
  package mutating func removePersonalParts() {
    grade.parts.removeAll { $0.kind != .stage && $0.kind != .bonus }
    (grade.notes, grade.dueDate) = ([], nil)
    explanations = ["these are the team's points for its code, before each member's lateness and adjustments"]
  }

  /// The week or assignment, as the page's title has it.
  var title: Text { item.title.isEmpty ? Text(verbatim: item.name) : "\(item.name) \(item.title)" }

  /// The grade's notes and the explanations.
  package var remarks: [Text] { grade.notes + explanations }

  /// "Ana Lee (s1)", or the identifier alone.
  var studentWords: String { student.name.isEmpty ? student.id : "\(student.name) (\(student.id))" }

  /// "85 of 100 points", or why there are none yet.
  public var summary: Text {
    switch grade.state {
    case .graded where grade.maxPoints == 1: "\(Decimals.text(hundredths: grade.hundredths ?? 0)) of 1 point"
    case .graded: "\(Decimals.text(hundredths: grade.hundredths ?? 0)) of \(grade.maxPoints) points"
    case .waiting where grade.awaitsRegrade: "outdated: the checks have changed, so it must be graded again"
    case .waiting: "handed in, to be graded"
    case .held: "not final: your instructor is checking the submission"
    case .excused: "excused from this work"
    case .labError: "an error in the grader, not in your code: it will be graded again"
    case .notSubmitted where hasExcludedWork:
      "handed in after the hard stop, \(Decimals.text(hundredths: grade.hundredths ?? 0)) points"
    case .notSubmitted:
      grade.hundredths.map { "nothing handed in, \(Decimals.text(hundredths: $0)) points" }
        ?? "nothing handed in yet"
    }
  }

  /// A stage's heading on the pages.
  static func heading(of stage: StageGrade) -> Text {
    "\(stage.id) \(stage.title)" + (stage.worth.isBonus ? " (bonus stage)" : "")
  }

  /// The headings of the table of points.
  static let partHeadings: [Text] = ["points", "of", "for"]

  /// What a part of the points is for.
  package static func label(of part: Grade.Part) -> Text {
    part.words + (part.kind == .bonus ? " (bonus stage)" : "")
  }

  /// When the submission came; nil if only an upper bound is known, such as the time of a download.
  public var received: Text? {
    grade.submission.map(ReceivedTime.init(of:)).flatMap { $0.isExact ? $0.text(in: timeZone) : nil }
  }
}

extension [StudentFeedback.Scenario] {
  /// Their points and their maximum: "2.5/4".
  var score: String {
    Decimals.text(hundredths: reduce(0) { $0 + $1.hundredths }) + "/"
      + Decimals.text(hundredths: reduce(0) { $0 + $1.maxHundredths })
  }
}
