import Checkers
import Curriculum
import GradePolicy
import GradebookDatabase
import Runner
import Settings
import SharedRecords

/// A requirement that students broke in an assignment.
struct BrokenRequirement {
  /// One scenario in which a student broke it.
  struct Failure {
    let student: Student
    let week: String
    let score: ScenarioRecord
    /// The identity of the attempt, under which its failing runs are released.
    let attempt: String?
  }

  /// One, except for old records, which name only a title that several requirements may share.
  let requirements: [Requirement]
  private(set) var failures: [Failure] = []

  var title: Text { requirements[0].title }
  var sentence: Text { requirements.map(\.sentence).joined(by: " ") }
  /// A student counts once, however many scenarios showed the mistake.
  var studentCount: Int { Set(failures.map(\.student.id)).count }

  /// What the submissions that count for an assignment broke, with the most students first.
  static func all(in item: GradeItem, of grades: ClassGrades, scores: [String: [ScenarioRecord]])
    -> [BrokenRequirement]
  {
    var found: [[String]: BrokenRequirement] = [:]
    for row in grades.rows {
      for piece in row.pieces(of: item) {
        let week = piece.part.week
        let known = grades.schedule.course.first { $0.week == week }?.requirements ?? []
        for score in piece.grade.scores(among: scores) where score.outcome != Outcome.passed.rawValue {
          let violated = known.cited(by: score.requirementID)
          guard !violated.isEmpty else { continue }
          let attempt = piece.grade.stages.first { $0.id == score.stage }?.attempt
          found[[week] + violated.map(\.id), default: BrokenRequirement(requirements: violated)].failures
            .append(Failure(student: row.student, week: week, score: score, attempt: attempt))
        }
      }
    }
    return found.sorted { $0.key.lexicographicallyPrecedes($1.key) }.map(\.value)
      .sorted { ($0.studentCount, $0.failures.count) > ($1.studentCount, $1.failures.count) }
  }
}
