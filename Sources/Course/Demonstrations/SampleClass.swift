import Curriculum
import Foundation
import Languages
import Platform
import SharedRecords
import Submissions

/// An invented class that has handed in leader election: its settings, its roster and a download of its submissions.
package struct SampleClass {
  /// A student, and what they handed in.
  private struct Student {
    let id: Int
    let name: String
    let login: String
    /// What `lab demo` says about the submission.
    let summary: String
    /// From the due date to the submission; nil if there is none.
    var hoursLate: Int? = -5
    var mutant: String?
    var hasSyntaxError: Bool = false
    var difficulty: String = "Deciding when to reset the election timer."
  }

  // The class report omits a run whose trace contains its author's name, even inside a word, as "time" contains "Tim".
  private static let students: [Student] = [
    Student(id: 1001, name: "Ana Sample", login: "ana", summary: "correct", hoursLate: -30),
    Student(id: 1002, name: "Ben Sample", login: "ben", summary: "correct, two days late", hoursLate: 40),
    Student(
      id: 1003, name: "Cho Sample", login: "cho", summary: "counts 2 of 4 votes as a majority",
      mutant: "notes-majority-without-oneself", difficulty: "Clusters with an even number of nodes."),
    Student(
      id: 1004, name: "Dov Sample", login: "dov", summary: "votes twice in a term", hoursLate: -2,
      mutant: "two-votes-in-a-term", difficulty: "Elections with several candidates."),
    Student(
      id: 1005, name: "Eli Sample", login: "eli", summary: "has a syntax error", hoursLate: -1,
      hasSyntaxError: true),
    Student(id: 1006, name: "Fay Sample", login: "fay", summary: "handed in nothing", hoursLate: nil),
  ]
  private static let secondsPerDay: TimeInterval = 86_400

  private static let stages: [String] = ["1A", "1B"]

  private let suite: Suite
  private let course: [Suite]
  /// 23:59 UTC a week ago, so that the assignment is over and its feedback is complete.
  private let due: Date

  /// Creates a class whose submissions are made from the reference solution of `suite`, in its language.
  ///
  /// - Parameter course: The weeks that a gradebook has by default. The class leaves out all but two of their stages.
  package init(raft suite: Suite, in course: [Suite]) {
    (self.suite, self.course) = (suite, course)
    let today = (Date().timeIntervalSince1970 / Self.secondsPerDay).rounded(.down)
    due = Date(timeIntervalSince1970: (today - 6) * Self.secondsPerDay - 60)
  }

  /// A line per student.
  package var overview: [String] { Self.students.map { "  \($0.id)  \($0.name)  \($0.summary)" } }

  /// Writes `course.yaml`, `class.csv` and `submissions/` into a new folder.
  package func write(to folder: URL) throws {
    var files = ["course.yaml": Data(settings.utf8), "class.csv": Data(roster.utf8)]
    for student in Self.students {
      guard let hours = student.hoursLate else { continue }
      // Blackboard's names carry the time, which therefore survives a copy of the folder.
      let time = text(of: due + TimeInterval(hours * 3_600), as: "yyyy-MM-dd-HH-mm-ss")
      files["submissions/hw1_\(student.login)_attempt_\(time)_hw1-submission.tar.gz"] = try archive(
        of: student)
    }
    try NotWritable.writing(folder) {
      try FileManager.default.createDirectory(
        at: folder.appendingPathComponent("submissions"), withIntermediateDirectories: true)
      // The submissions contain the solution, and other users of the machine may be students.
      try FileManager.default.setAttributes([.posixPermissions: 0o700], ofItemAtPath: folder.path)
      for (path, contents) in files { try contents.write(to: folder.appendingPathComponent(path)) }
    }
  }

  private var settings: String {
    let leftOut = course.map { week in
      let stages = week.stages.filter { !Self.stages.contains($0.id) }.map { "\($0.id): {points: 0}" }
      return "  \(week.week): {stages: {\(stages.joined(separator: ", "))}}"
    }
    return """
      # An invented class. For every setting, type: lab gradebook --settings
      course: Sample class
      time_zone: UTC
      percent_a_day: 10
      hard_stop: 3 days
      # So few seeds make grading fast, and lab warns about them. Leave this line out in a real class.
      seeds: 5
      assignments:
        hw1: {stages: [\(Self.stages[0])], due: \(text(of: due, as: "yyyy-MM-dd HH:mm"))}
        hw2: {stages: [\(Self.stages[1])], due: \(text(of: due + 14 * Self.secondsPerDay, as: "yyyy-MM-dd HH:mm"))}
      # This class leaves out the other stages.
      weeks:
      \(leftOut.joined(separator: "\n"))

      """
  }

  private var roster: String {
    Self.students.reduce("id,name,email,login\n") {
      $0 + "\($1.id),\($1.name),\($1.login)@example.edu,\($1.login)\n"
    }
  }

  /// What `lab submit hw1` would have packed.
  private func archive(of student: Student) throws -> Data {
    let layout = suite.language.layout
    var submitted = SubmittedFiles()
    submitted.files = try SolutionCopy(of: suite, mutant: student.mutant).files
    // Without the name, the correct submissions would be one and the same.
    let ending = "\(layout.lineComment) \(student.name)\n" + (student.hasSyntaxError ? ")\n" : "")
    if let path = submitted.files.keys.filter({ layout.isStudentSource($0, of: suite) }).max() {
      submitted.files[path]?.append(contentsOf: ending.utf8)
    }
    let answers: [(SubmissionForm.Question, String)] = [
      (.author, "\(student.id)"), (.collaborators, "Nobody"), (.tools, "None"), (.hours, "5"),
      (.difficulties, student.difficulty),
    ]
    submitted.files[SubmissionForm.fileName] = Data(
      answers.map { "## \($0.title(.english))\n\n\($1)\n" }.joined(separator: "\n").utf8)
    let scope = Scope(week: suite.week, assignment: "hw1", stages: [Self.stages[0]])
    return try PackedSubmission(submitted, of: suite, for: scope).archive
  }

  private func text(of date: Date, as format: String) -> String {
    let formatter = DateFormatter()
    formatter.locale = Locale(identifier: "en_US_POSIX")
    formatter.timeZone = .gmt
    formatter.dateFormat = format
    return formatter.string(from: date)
  }
}
