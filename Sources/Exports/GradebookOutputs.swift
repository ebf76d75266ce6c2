import Foundation
import Grades
import Intake
import Platform
import Records
import Registrar
import Reports
import Runner
import Submissions

/// Files that a gradebook gives out.
package struct GradebookOutputs {
  enum Format: String, CaseIterable {
    case canvas, moodle, gradescope, autolab, nbgrader, csv, json
  }

  package let open: OpenGradebook
  package let week: CourseWeek?
  private let protected: ProtectedFiles

  package init(open: OpenGradebook, week: CourseWeek?) throws {
    self.open = open
    self.week = week
    protected = try ProtectedFiles(of: open.gradebook)
  }

  // MARK: Exports

  package func export(_ word: String, to file: String?, student: String?, worksheet: String?) throws {
    guard let format = Format(rawValue: word.lowercased()) else {
      let near = NearestName.of(word, among: Format.allCases.map(\.rawValue))
      throw UsageError(
        "--export: there is no format \"\(word)\"."
          + (near.map { " Did you mean: \($0)" }
            ?? " Available: \(Format.allCases.map(\.rawValue).joined(separator: ", "))"))
    }
    guard let file else {
      throw UsageError(
        "--export: name the file to write: lab gradebook\(open.option) --export \(format) "
          + "grades.\(format == .json ? "json" : "csv")")
    }
    guard worksheet == nil || format == .moodle else {
      throw UsageError("--worksheet requires --export moodle")
    }
    let grades = try grades()
    let exported: ExportedFile
    switch format {
    case .csv: exported = grades.commaSeparated()
    case .canvas: exported = grades.canvas()
    case .nbgrader: exported = grades.nbgrader()
    case .json: exported = try grades.json()
    case .moodle:
      if let worksheet {
        exported = try MoodleWorksheet(Roster.contents(ofFile: worksheet), name: worksheet).filled(
          with: grades, week: neededWeek("--worksheet"))
      } else {
        exported = grades.moodle()
      }
    case .gradescope, .autolab:
      return try exportEach(format, grades, to: file, student: student)
    }
    guard student == nil else {
      throw UsageError("--student requires --export gradescope or --export autolab")
    }
    try write(Data(exported.text.utf8), to: file)
    for warning in exported.warnings { Screen.warn(warning) }
    try done("\(grades.rows.count) students are in \(file).", format.rawValue)
  }

  /// These formats know one submission at a time.
  private func exportEach(_ format: Format, _ grades: ClassGrades, to file: String, student: String?) throws {
    let week = try neededWeek("--export \(format)")
    func data(_ feedback: StudentFeedback) throws -> Data {
      format == .gradescope ? try feedback.gradescope() : Data((try feedback.autolab() + "\n").utf8)
    }
    if let student = try student.map(open.student) {
      guard let feedback = try feedback(grades, week).first(where: { $0.student == student }),
        feedback.grade.state == .graded
      else {
        throw UsageError(
          "\(student.id) has no grade in \(week.week). See why: lab gradebook \(student.id.asShellWord)\(open.option)"
        )
      }
      try write(data(feedback), to: file)
      if format == .autolab { warnAboutAutolab([feedback]) }
      return try done("The result of \(student.id) is in \(file).", format.rawValue)
    }
    let graded = try feedback(grades, week).filter { $0.grade.state == .graded }
    try makeFolder(file)
    for feedback in graded {
      try write(data(feedback), to: "\(file)/\(feedback.student.id.asFileName).json")
    }
    for warning in grades.unknownWarnings("No file was written for those students.") { Screen.warn(warning) }
    if format == .autolab { warnAboutAutolab(graded) }
    try done("\(graded.count) results are in \(file), one file per student.", format.rawValue)
  }

  private func warnAboutAutolab(_ exported: [StudentFeedback]) {
    let different = exported.filter { $0.autolabDifference != 0 }
    guard !different.isEmpty else { return }
    Screen.warn(
      "Autolab's format has only the points per stage, so it does not include lateness and adjustments. "
        + "Enter these as tweaks there, unless Autolab applies its own late penalty:")
    for feedback in different {
      Screen.note(
        "    \(Screen.harmless(feedback.student.label)): \(Decimals.text(hundredths: feedback.autolabDifference))"
      )
    }
  }

  // MARK: Pages

  package func report(to file: String) throws {
    let grades = try grades()
    let statistics = try grades.weeks.map {
      ScenarioStatistics(grades, week: $0.week, scores: try open.gradebook.countingScores(week: $0.week))
    }
    try write(Data(ClassPage(grades, statistics: statistics).html().utf8), to: file)
    Screen.say("see:    \(file), in a browser. It contains names and grades, so keep it private.")
  }

  package func plagiarismFolder(_ path: String) throws {
    let week = try neededWeek("--jplag")
    let suite = try open.suite(of: week)
    let folder = PlagiarismFolder(folder: URL(fileURLWithPath: path))
    let count = try folder.write(
      open.grades(of: week), week: week, from: open.gradebook, starter: GradedPackage.starter(of: suite))
    try done("\(count) submissions are in \(path). Compare them with:", "JPlag")
    Screen.say(folder.command)
  }

  package func gradescopeAutograder(_ path: String) throws {
    let week = try neededWeek("--gradescope-autograder")
    let autograder = try GradescopeAutograder(open.suite(of: week), in: URL(fileURLWithPath: path))
    try autograder.write(
      open.settings.settings, key: open.gradebook.seedKey(week: week.week),
      privateScenarios: open.privateScenarios().text, from: SolutionCourse.repository())
    Screen.say("Pack it, and upload the archive as the assignment's autograder:")
    Screen.say("  (cd \(path.asShellWord) && zip -qr ../\(week.week)-autograder.zip .)")
    Screen.say(
      "It contains the class's seeds, so keep it private. Export it again after lab grade "
        + "--release.")
  }

  // MARK: Parts

  /// The class, with one week alone if one was named.
  package func grades() throws -> ClassGrades {
    try week.map { try open.grades(of: $0) } ?? open.grades()
  }

  private func feedback(_ grades: ClassGrades, _ week: CourseWeek) throws -> [StudentFeedback] {
    let scores = try open.gradebook.countingScores(week: week.week)
    return grades.rows.map { row in
      let own = row.weeks.first { $0.week == week.week }?.scores(among: scores)
      return StudentFeedback(grades, row: row, week: week, scores: own ?? [])
    }
  }

  func neededWeek(_ option: String) throws -> CourseWeek {
    guard let week else {
      throw UsageError("\(option) applies to a single week: add --week \(open.exampleWeek)")
    }
    return week
  }

  func makeFolder(_ path: String) throws {
    try protected.check(path)
    do { try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true) } catch {
      throw UsageError("cannot create the folder \(path): \(error.localizedDescription)")
    }
  }

  package func write(_ data: Data, to file: String) throws { try protected.write(data, to: file) }

  /// Says what was written, and notes in the log that grades have left the gradebook, where that can be written.
  package func done(_ words: String, _ format: String) throws {
    do { try open.gradebook.recordExport(week: week?.week, format) } catch GradebookError.readOnly {}
    Screen.say(words)
  }
}
