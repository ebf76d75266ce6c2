import CourseFolder
import Curriculum
import Foundation
import Languages
import Platform
import ProgressDatabase
import Submissions
import TerminalOutput
import TestReports

/// Makes sure that a week's `SUBMISSION.md` is filled in before it is packed.
package struct FormCheck {
  private let course: Course
  /// What follows `lab submit`: the week or assignment that is packed, and `--send` if it was given.
  private let work: String
  private let asksForTeam: Bool
  /// The id under which the course folder has joined a workshop.
  private let student: String?

  package init(course: Course, work: String, asksForTeam: Bool, student: String?) {
    self.course = course
    self.work = work
    self.asksForTeam = asksForTeam
    self.student = student
  }

  /// On a terminal, asks for the answers that an incomplete form lacks. Each is saved at once.
  package func askForMissingAnswers(of suite: Suite) throws {
    guard Prompt.isAvailable else { return }
    let exists = FileManager.default.fileExists(atPath: file(of: suite).path)
    let saved = exists ? try FileText.withUnixLineEnds(of: file(of: suite)) : nil
    var text = withStudent(
      saved ?? SubmissionForm.empty(suite, course.language, hours: nil, asksForTeam: asksForTeam))
    if text != saved { try save(text, of: suite) }
    let form = SubmissionForm(text)
    guard !form.open.isEmpty else { return }
    Screen.note(
      "A few questions first. Your answers go into \(course.displayPrefix(of: suite) + SubmissionForm.fileName)."
    )
    let estimate = try hoursSpent(on: suite).map { String(format: "%.1f", max(0.1, $0)) }
    for question in SubmissionForm.Question.allCases
    where form.answers[question] == nil && (question != .team || asksForTeam) {
      guard
        let answer = ask(
          question, isRequired: form.open.contains(question), suggesting: question == .hours ? estimate : nil)
      else { return }
      guard !answer.isEmpty else { continue }
      text = SubmissionForm.text(text, adding: answer, to: question, in: course.language)
      try save(text, of: suite)
    }
    Screen.note("")
  }

  /// Throws unless the form is filled in; writes an empty one where there is none.
  package func require(in submitted: SubmittedFiles, of suite: Suite) throws {
    let name = "\(suite.week)/\(SubmissionForm.fileName)"
    guard let written = submitted.files[SubmissionForm.fileName] else {
      let form = try SubmissionForm.empty(
        suite, course.language, hours: hoursSpent(on: suite), asksForTeam: asksForTeam)
      try save(withStudent(form), of: suite)
      throw UsageError(
        """
        nothing was packed yet: say first with whom and with what you worked.
        Fill in \(name), which has just been written for you, then type again: lab submit \(work)
        """)
    }
    let open = try SubmissionForm(file: written).open
    guard open.isEmpty else {
      let titles = open.map { "\"\($0.title(course.language))\"" }.joined(separator: ", ")
      throw UsageError(
        """
        nothing was packed: \(name) has no answer below \(titles).
        Fill it in, then type again: lab submit \(work)
        """)
    }
  }

  /// Nil after Ctrl-D.
  private func ask(_ question: SubmissionForm.Question, isRequired: Bool, suggesting suggestion: String?)
    -> String?
  {
    Screen.note(Text(verbatim: "\n" + question.explanation(course.language, isAnswered: false)))
    let title = question.title(course.language)
    var prompt: Text = isRequired ? Text(verbatim: title) : "\(title) (optional)"
    if let suggestion { prompt = "\(title) (Enter for \(suggestion))" }
    while let line = Prompt.line(after: prompt.localized + ": ") {
      let answer = line.isEmpty ? suggestion ?? "" : line
      if !answer.isEmpty || !isRequired { return answer }
    }
    return nil
  }

  private func withStudent(_ form: String) -> String {
    guard let student, SubmissionForm(form).answers[.author] == nil else { return form }
    return SubmissionForm.text(form, adding: student, to: .author, in: course.language)
  }

  private func hoursSpent(on suite: Suite) throws -> Double? {
    let spent = try StatusReport(ProgressStore(file: course.database), suites: [suite]).weeks[0].stages
      .reduce(0) { $0 + $1.spentMilliseconds }
    return spent == 0 ? nil : Double(spent) / 3_600_000
  }

  private func file(of suite: Suite) -> URL {
    course.folder(of: suite).appendingPathComponent(SubmissionForm.fileName)
  }

  private func save(_ form: String, of suite: Suite) throws {
    try NotWritable.writing(file(of: suite)) {
      try form.write(to: file(of: suite), atomically: true, encoding: .utf8)
    }
  }
}
