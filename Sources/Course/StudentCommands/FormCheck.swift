import CourseFolder
import Curriculum
import Foundation
import Languages
import Platform
import ProgressDatabase
import Submissions
import TestReports

/// Makes sure that a week's `SUBMISSION.md` is filled in before it is packed.
package struct FormCheck {
  private let course: Course
  /// What follows `lab submit`: the week or assignment that is packed, and `--send` if it was given.
  private let work: String
  private let asksForTeam: Bool

  package init(course: Course, work: String, asksForTeam: Bool) {
    self.course = course
    self.work = work
    self.asksForTeam = asksForTeam
  }

  /// Throws unless the form is filled in; writes an empty one where there is none.
  package func require(in submitted: SubmittedFiles, of suite: Suite) throws {
    let file = course.folder(of: suite).appendingPathComponent(SubmissionForm.fileName)
    let name = "\(suite.week)/\(SubmissionForm.fileName)"
    guard let written = submitted.files[SubmissionForm.fileName] else {
      let spent = try StatusReport(ProgressStore(file: course.database), suites: [suite]).weeks[0].stages
        .reduce(0) { $0 + $1.spentMilliseconds }
      let form = SubmissionForm.empty(
        suite, course.language, hours: spent == 0 ? nil : Double(spent) / 3_600_000,
        asksForTeam: asksForTeam)
      do { try form.write(to: file, atomically: true, encoding: .utf8) } catch {
        throw NotWritable(path: file.path, reason: Text(verbatim: error.localizedDescription))
      }
      throw UsageError(
        """
        nothing was packed yet: say first with whom and with what you worked.
        Fill in \(name), which has just been written for you, then type again: lab submit \(work)
        """)
    }
    let open = SubmissionForm(written).open
    guard open.isEmpty else {
      let titles = open.map { "\"\($0.title(course.language))\"" }.joined(separator: ", ")
      throw UsageError(
        """
        nothing was packed: \(name) has no answer below \(titles).
        Fill it in, then type again: lab submit \(work)
        """)
    }
  }
}
