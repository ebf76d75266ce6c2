import Foundation
import GradePolicy
import GradebookDatabase
import Localization
import Settings
import SharedRecords
import TestReports

extension ClassGrades {
  /// The class as one JSON document; `grade-json.md` says what each key means.
  public func json() throws -> ExportedFile {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
    let text = String(decoding: try encoder.encode(ClassDocument(self)), as: UTF8.self)
    return ExportedFile(text: text + "\n", warnings: unknownWarnings())
  }
}

/// The keys of the JSON document.
private struct ClassDocument: Encodable {
  struct Week: Encodable {
    var week: String
    var title: String
    var maxPoints: Int
    var due: String?
    var percentOfTotal: Double?
    var stages: [Stage]
  }

  struct Assignment: Encodable {
    var assignment: String
    var title: String
    var maxPoints: Int
    @Explicit var due: String?
    var percentOfTotal: Double?
    var stages: [String]
  }

  struct Stage: Encodable {
    var id: String
    var maxPoints: Int
    var isBonus: Bool
    var due: String?
  }
  struct Student: Encodable {
    var student: String
    var name: String
    var email: String
    var section: String
    var otherIDs: [GradebookDatabase.Student.IDKind: String]
    var points: Double
    var weeks: [Entry]
    var assignments: [Entry]
  }
  struct Entry: Encodable {
    var week: String?
    var assignment: String?
    var state: String
    @Explicit var points: Double?
    var maxPoints: Int
    @Explicit var digest: String?
    @Explicit var received: String?
    @Explicit var timeSource: String?
    var held: [String]
    var outdated: [String]?
    @Explicit var attempt: String?
    @Explicit var outcome: String?
    var parts: [Part]
    var notes: [String]
  }
  struct Part: Encodable {
    var kind: String
    var words: String
    var points: Double
    @Explicit var maxPoints: Double?
  }

  let schema = 1
  let course: String
  let maxPoints: Int
  let weeks: [Week]
  let assignments: [Assignment]
  let students: [Student]

  init(_ grades: ClassGrades) {
    course = grades.settings.course
    maxPoints = grades.maxPoints
    let schedule = grades.schedule
    let weekItems = grades.total == nil ? grades.columns.filter { $0.kind == .week } : schedule.weeks
    let assignmentItems =
      grades.total == nil ? grades.columns.flatMap(schedule.assignments(in:)) : schedule.assignmentsWithPoints
    weeks = schedule.course.filter { week in weekItems.contains { $0.name == week.week } }.map { week in
      let rules = grades.settings.rules(of: week.week)
      return Week(
        week: week.week, title: week.title.english, maxPoints: week.maxPoints,
        due: rules.due.map(Self.moment),
        percentOfTotal: weekItems.first { $0.name == week.week }.flatMap {
          grades.total?.percentageHundredths(of: $0)
        }.map(Self.points),
        stages: week.stages.filter { grades.settings.lists(stage: $0.id) }.map {
          Stage(
            id: $0.id, maxPoints: rules.worth(of: $0).points, isBonus: rules.worth(of: $0).isBonus,
            due: schedule.due(ofStage: $0.id, in: week.week).map(Self.moment))
        })
    }
    assignments = assignmentItems.map {
      Assignment(
        assignment: $0.name, title: $0.exportTitle, maxPoints: $0.maxPoints,
        due: $0.rules.due.map(Self.moment),
        percentOfTotal: grades.total?.percentageHundredths(of: $0).map(Self.points), stages: $0.stages)
    }
    students = grades.rows.map { row in
      Student(
        student: row.student.id, name: row.student.name, email: row.student.email,
        section: row.student.section,
        otherIDs: row.student.otherIDs, points: Self.points(row.hundredths),
        weeks: weekItems.map { Self.entry(row.grade(in: $0), isWeek: true) },
        assignments: assignmentItems.map { Self.entry(row.grade(in: $0), isWeek: false) })
    }
  }

  private static func entry(_ grade: Grade, isWeek: Bool) -> Entry {
    Entry(
      week: isWeek ? grade.name : nil, assignment: isWeek ? nil : grade.name, state: "\(grade.state)",
      points: grade.hundredths.map(points),
      maxPoints: grade.maxPoints,
      digest: grade.submission?.digest,
      received: grade.submission.map { moment(Date(milliseconds: $0.receivedMilliseconds)) },
      timeSource: grade.submission?.timeSource.rawValue, held: grade.doubts.map(\.rawValue).sorted(),
      outdated: grade.outdated.isEmpty ? nil : Set(grade.outdated.map(\.cause.rawValue)).sorted(),
      attempt: grade.result?.identity, outcome: grade.result?.outcome,
      parts: grade.parts.map {
        Part(
          kind: "\($0.kind)", words: $0.words.english, points: points($0.hundredths),
          maxPoints: $0.maxHundredths.map(points))
      }, notes: grade.notes.map(\.english))
  }

  private static func points(_ hundredths: Int) -> Double { Double(hundredths) / 100 }
  private static func moment(_ date: Date) -> String { date.formatted(.iso8601) }
}
