import Curriculum
import Decisions
import Foundation
import GradePolicy
import GradebookDatabase
import Intake
import Platform
import Rosters
import Settings
import SharedRecords
import TerminalOutput

/// Files that a gradebook gives out.
package struct GradebookOutputs {
  enum Format: String, CaseIterable {
    case canvas, moodle, gradescope, autolab, nbgrader, csv, json
  }

  /// What there is a column or a page for.
  package enum Grouping: String, CaseIterable {
    case week, assignment
  }

  package let open: OpenGradebook
  /// The week or assignment that was selected.
  package let item: GradeItem?
  private let grouping: Grouping?
  let protected: ProtectedFiles

  /// - Parameter grouping: By default, by assignment if the settings name any and nothing is selected.
  package init(open: OpenGradebook, item: GradeItem?, grouping: Grouping? = nil) throws {
    self.open = open
    self.item = item
    self.grouping =
      grouping ?? (item == nil && !open.settings.settings.assignments.isEmpty ? .assignment : nil)
    protected = try ProtectedFiles(of: open.gradebook)
  }

  // MARK: Exports

  package func export(
    _ word: String, to file: String?, student: String?, worksheet: String?, scales: Bool = false
  ) throws {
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
    let grades = try gradesForOutput()
    var count = grades.rows.count
    func withoutEmptyCells(_ write: (ClassGrades) -> ExportedFile) throws -> ExportedFile {
      let all = forPlatform(grades)
      let kept = try all.withoutEmptyCells(hasExcuses: format == .canvas) {
        "lab gradebook --export \(format) \($0.name).csv \($0.scope.option)\(open.option)"
      }
      count = kept.rows.count
      var file = write(kept)
      let unknown = all.unknownWarnings(
        "The file leaves these out, so the platform keeps what it has for them.")
      file.warnings = unknown + (format == .canvas ? [] : all.excusedWarning) + file.warnings
      return file
    }
    let exported: ExportedFile
    switch format {
    case .csv: exported = grades.commaSeparated()
    case .canvas: exported = try withoutEmptyCells { $0.canvas() }
    case .nbgrader: exported = forPlatform(grades).nbgrader()
    case .json: exported = try grades.json()
    case .moodle:
      if let worksheet {
        exported = try MoodleWorksheet(Roster.contents(ofFile: worksheet), name: worksheet).filled(
          with: grades, item: neededItem("--worksheet"), scales: scales)
      } else {
        exported = try withoutEmptyCells { $0.moodle() }
      }
    case .gradescope, .autolab:
      return try exportEach(format, grades, to: file, student: student)
    }
    guard student == nil else {
      throw UsageError("--student requires --export gradescope or --export autolab")
    }
    try protected.write(Data(exported.text.utf8), as: .export, to: file)
    for warning in exported.warnings { Screen.warn(Text(verbatim: warning)) }
    if worksheet != nil { Screen.note(Text(verbatim: MoodleWorksheet.uploadAdvice)) }
    try done("\(count.countedWithVerb("student")) in \(file).", format.rawValue)
  }

  /// Without the assignments that are not due yet: a platform would show their zeros to the students.
  private func forPlatform(_ grades: ClassGrades) -> ClassGrades {
    guard grouping == .assignment, item?.kind ?? .week == .week else {
      let split = grades.columns.filter { $0.kind == .week && $0.parts.count > 1 }.map(\.name)
      if grouping == nil, !split.isEmpty {
        Screen.warn(
          "One column holds several deadlines in \(split.joined(separator: ", ")). For a column per assignment, add: --by assignment"
        )
      }
      return grades
    }
    let later = grades.columns.filter { $0.rules.due ?? .distantPast > grades.now }
    if !later.isEmpty { Screen.warn("Not due yet, and left out: \(later.map(\.name).abbreviated())") }
    return grades.showing(grades.columns.filter { !later.contains($0) })
  }

  /// These formats know one submission at a time.
  private func exportEach(_ format: Format, _ grades: ClassGrades, to file: String, student: String?) throws {
    let item = try neededItem("--export \(format)")
    let grades = grades.only(item)
    func data(_ feedback: StudentFeedback) throws -> Data {
      format == .gradescope ? try feedback.gradescope() : Data((try feedback.autolab() + "\n").utf8)
    }
    let known = Set(
      grades.rows.filter { $0.cells[0].state == .graded && $0.isComplete(in: item) }.map(\.student.id))
    if let student = try student.map(open.student) {
      guard let feedback = try feedback(grades, item).first(where: { $0.student == student }),
        known.contains(student.id)
      else {
        throw UsageError(
          "\(student.id) has no grade in \(item.name). See why: lab gradebook \(student.id.asShellWord)\(open.option)"
        )
      }
      try protected.write(data(feedback), as: .export, to: file)
      if format == .autolab { warnAboutAutolab([feedback]) }
      return try done("The result of \(student.id) is in \(file).", format.rawValue)
    }
    let graded = try feedback(grades, item).filter { known.contains($0.student.id) }
    try makeFolder(file)
    for feedback in graded {
      try protected.write(data(feedback), as: .export, to: "\(file)/\(feedback.student.id.asFileName).json")
    }
    let written = Set(graded.map(\.student.id))
    for id in try knownIDs() where !written.contains(id) { try removeStale("\(file)/\(id.asFileName).json") }
    for warning in grades.excusedWarning + grades.unknownWarnings("No file was written for those students.") {
      Screen.warn(Text(verbatim: warning))
    }
    if format == .autolab { warnAboutAutolab(graded) }
    try done("\(graded.count.countedWithVerb("result")) in \(file), one file per student.", format.rawValue)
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

  package func plagiarismFolder(_ path: String) throws {
    let item = try neededItem("--jplag")
    let suites = try open.suites(of: item)
    let (provided, grades) = (try ProvidedCode(of: suites, in: open.gradebook), try open.grades(of: item))
    let folder = PlagiarismFolder(folder: URL(fileURLWithPath: path))
    let (count, commands) = try folder.write(
      grades, item: item, from: open.gradebook, starter: provided.files)
    try done("\(count.countedWithVerb("submission")) in \(path). Compare them with:", "JPlag")
    for command in commands { Screen.say(verbatim: command) }
  }

  // MARK: Parts

  /// The class, with the columns that were selected.
  package func grades() throws -> ClassGrades {
    let grades = try item.map { try open.grades(of: $0) } ?? open.grades()
    guard grouping == .assignment else { return item == nil ? grades.showing(grades.schedule.weeks) : grades }
    return grades.showing(item.map(grades.schedule.assignments(in:)) ?? grades.schedule.assignmentsWithPoints)
  }

  /// The grades for a file. Warns of outdated results, and throws if a broken exercise leaves a column or the total incomplete.
  func gradesForOutput() throws -> ClassGrades {
    let isComplete = item.map { !open.settings.settings.incompleteAssignments.contains($0.name) } ?? false
    if !isComplete, !open.settings.settings.skippedNames.isEmpty {
      throw UsageError(
        "nothing was written. Repair the exercise, or select other work with --assignment or --week")
    }
    let grades = try grades()
    for warning in open.outdatedWarnings(in: grades) { Screen.warn(Text(verbatim: warning)) }
    return grades
  }

  private func feedback(_ grades: ClassGrades, _ item: GradeItem) throws -> [StudentFeedback] {
    let (scores, released) = (try open.scores(of: item), try open.gradebook.releasedStages())
    return try grades.rows.map { row in
      let due = row.pieces(of: item).filter { $0.isVisible(at: grades.now, released: released) }
      let own = Grade(name: item.name, combining: due).scores(among: scores)
      return try StudentFeedback(grades, row: row, item: item, scores: own).usingCodeNames(from: open)
    }
  }

  /// The week or assignment that an option is about. Throws if none was selected.
  package func neededItem(_ option: String) throws -> GradeItem {
    guard let item else {
      throw UsageError(
        "\(option) applies to a single week or assignment: add --assignment NAME or --week WEEK, such as \(open.example.option)"
      )
    }
    return item
  }

  /// Every id that a file may have been written for.
  func knownIDs() throws -> [String] {
    try (open.gradebook.students() + open.gradebook.removedStudents()).flatMap {
      [$0.id, $0.otherIDs[.former]].compactMap { $0 }
    }
  }

  /// Removes an earlier output, if it is there.
  func removeStale(_ path: String) throws {
    guard FileManager.default.fileExists(atPath: path) else { return }
    try protected.check(path)
    do { try FileManager.default.removeItem(atPath: path) } catch {
      throw UsageError("cannot remove the outdated file \(path): \(error.localizedDescription)")
    }
  }

  func makeFolder(_ path: String) throws {
    try protected.check(path)
    do { try FileSystem.makePrivateFolderWithParents(path) } catch {
      throw UsageError("cannot create the folder \(path): \(error.localizedDescription)")
    }
  }

  /// Says what was written, and notes in the log that grades have left the gradebook, where that can be written.
  package func done(_ words: String, _ format: String) throws {
    do { try open.gradebook.recordExport(of: item?.scope ?? .course, format) } catch GradebookError.readOnly {
    }
    Screen.say(verbatim: words)
  }
}

extension Int {
  /// "1 page is", "2 pages are"
  func countedWithVerb(_ noun: String) -> String { counted(noun) + (self == 1 ? " is" : " are") }
}
