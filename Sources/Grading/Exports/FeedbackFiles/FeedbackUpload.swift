import Archives
import Foundation
import GradePolicy
import GradebookDatabase
import Intake
import Platform
import Rosters
import Settings
import Submissions

/// The zip for a platform's bulk feedback upload. The platform finds each file's student by the numbers in its name.
package struct FeedbackUpload {
  /// Where the zip is uploaded.
  package enum Platform: String, CaseIterable {
    case canvas, moodle

    var instruction: String {
      switch self {
      case .canvas: "On the assignment's page in Canvas, choose: Re-Upload Submissions."
      case .moodle:
        "Among the assignment's grading actions in Moodle, choose: Upload multiple feedback files in a zip."
      }
    }
  }

  /// Marks a zip as one that a newer one may replace.
  private static let comment: String = "feedback from lab gradebook"

  let pages: FeedbackPages
  /// The files that were submitted for the item, the oldest first.
  let files: [SubmittedFile]
  private var zip: ZipWriter = ZipWriter()
  /// How many students have a page in it.
  var count: Int = 0
  private(set) var warnings: [String] = []
  /// The team members whose own page the platform cannot deliver to them alone.
  var undelivered: [ClassGrades.Row] = []

  init(_ pages: FeedbackPages, from gradebook: Gradebook) throws {
    self.pages = pages
    files = try pages.item.weeks.flatMap { try gradebook.submittedFiles(week: $0) }.filter {
      pages.item.overlaps($0.scope)
    }
  }

  var archive: Data { zip.finished(comment: Self.comment) }

  /// Recognizes such a zip by its comment.
  static let kind: OutputKind = .content { $0.suffix(comment.utf8.count).elementsEqual(comment.utf8) }

  // MARK: Moodle

  /// Moodle splits a name at underscores into a name, the participant number, a plugin's type and name, and the file's name
  /// (`mod/assign/feedback/file/importziplib.php`).
  mutating func addForMoodle(worksheet: MoodleWorksheet?) throws {
    let students = pages.grades.rows.map(\.student)
    let participants = worksheet?.participants(among: students) ?? participantsInFileNames(of: students)
    var missing: [String] = []
    for row in pages.grades.rows {
      guard let page = try pages.page(for: row, named: "run") else { continue }
      guard let participant = participants[row.student.id] else {
        missing.append(row.student.id)
        continue
      }
      let name = row.student.id.filter { $0.isLetter || $0.isNumber }
      for (file, content) in try contents(of: page) {
        try add("\(name)_\(participant)_assignsubmission_file_\(file)", content)
      }
      count += 1
    }
    let remedy =
      worksheet == nil
      ? "Add the assignment's grading worksheet with --worksheet FILE" : "They have no row in the worksheet"
    leaveOut(missing, because: "their participant number in this assignment is not known. \(remedy)")
  }

  /// A participant number belongs to one assignment, so the roster's may be another student's. A group's folder has the group's id.
  private func participantsInFileNames(of students: [Student]) -> [String: String] {
    let directory = StudentDirectory(students)
    var participants: [String: String] = [:]
    for file in files where file.students.count == 1 {
      let name = Self.name(of: file)
      guard case .moodle(let owner, let participant, _) = name.platform else { continue }
      let id = file.students[0]
      if id == name.studentID || directory.students(named: owner).contains(where: { $0.id == id }) {
        participants[id] = participant
      }
    }
    return participants
  }

  // MARK: Both platforms

  static func name(of file: SubmittedFile) -> SubmissionName {
    SubmissionName(String(file.source.prefix { $0 != "/" }), labels: [])
  }

  func contents(of page: FeedbackPages.Page) throws -> [(String, Data)] {
    [("feedback.html", Data(try page.feedback.page().utf8))]
      + page.diagrams.sorted { $0.key < $1.key }.map { ($0, $1) }
  }

  mutating func add(_ name: String, _ content: Data) throws {
    do { try zip.add(name, content) } catch {
      throw UsageError(
        "the zip would have more than 65,535 files or 2 GB. Turn the diagrams off in \(SettingsFile.name): `pictures: no`"
      )
    }
  }

  mutating func leaveOut(_ students: [String], because reason: String) {
    if !students.isEmpty { warnings.append("Left out: \(students.abbreviated(to: 20)), because \(reason).") }
  }
}
