import CourseFolder
import Curriculum
import Decisions
import Foundation
import GradePolicy
import GradebookDatabase
import LabKit
import Languages
import Localization
import Platform
import Runner
import Settings
import SharedRecords
import Submissions
import TerminalOutput

/// A student with the submission that their interview is about.
package struct Candidate {
  let student: Student
  /// The week, in the submission's language.
  let suite: Suite
  private let item: GradeItem
  private let digest: String
  private let stages: [String]
  private let scores: [ScenarioRecord]
  private let secret: Data

  /// Those of a week or an assignment whose code has been graded.
  package static func all(in item: GradeItem, from open: OpenGradebook, only student: String? = nil) throws
    -> [Candidate]
  {
    let (suites, scores) = (try open.suites(of: item), try open.scores(of: item))
    return try open.grades(of: item).rows.filter { student == nil || $0.student.id == student }.compactMap {
      row in
      let grade = row.grade(in: item)
      guard grade.state == .graded else { return nil }
      // Of several submissions that count, the one with the most stages that earned points.
      let groups = Dictionary(grouping: grade.stages.filter { $0.digest != nil }) { $0.digest ?? "" }
      func size(_ stages: [StageGrade]) -> Int { stages.count { $0.hundredths > 0 } }
      guard let (digest, stages) = groups.max(by: { (size($0.value), $0.key) < (size($1.value), $1.key) }),
        let suite = suites.first(where: { $0.stages.contains { $0.id == stages[0].id } }),
        // The first key, because a release renews it.
        let key = try open.gradebook.seedKeys(week: suite.week).first,
        case let paths = try open.gradebook.paths(of: digest), !paths.isEmpty
      else { return nil }
      return Candidate(
        student: row.student, suite: suite.written(like: paths), item: item, digest: digest,
        stages: stages.map(\.id),
        scores: scores[digest] ?? [], secret: key.secret)
    }
  }

  /// Students cannot compute it in advance, and it does not reveal the class's key.
  private var seed: UInt64 {
    stableHash(SHA256.hexadecimal(secret + Data("interview\n\(student.id)\n\(item.name)".utf8)))
  }

  private var heading: String {
    [student.id, student.name, item.label].filter { !$0.isEmpty }.joined(separator: " · ")
  }

  /// Differs with everything that the sheet is made from, apart from `lab` itself.
  func fingerprint(in language: CourseLanguage) -> String {
    let outcomes = scores.map { $0.scenario + $0.outcome }.sorted()
    return SHA256.hexadecimal(
      ([heading, digest, "\(seed)", language.rawValue] + stages + outcomes).joined(separator: "\n").utf8)
  }

  /// Runs the submission to find the questions.
  package func questions(from gradebook: Gradebook) throws -> [Question] {
    try Interviewer(suite, stages: stages, scores: scores, seed: seed).questions(
      about: gradebook.files(of: digest))
  }

  /// Makes the sheet and saves it for `ClassInterviews`. It selects the language for the whole process.
  package func writeSheet(to file: String, in language: CourseLanguage, from gradebook: Gradebook) throws {
    Language.select(language.rawValue)
    Language.select(names: suite.codeNames)
    let sheet = Sheet(try questions(from: gradebook), heading: heading)
    try JSONEncoder().encode(sheet).write(to: URL(fileURLWithPath: file), options: .atomic)
  }
}
