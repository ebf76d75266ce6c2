import CourseFolder
import Curriculum
import Decisions
import Exports
import Foundation
import GradePolicy
import GradebookDatabase
import Grader
import Languages
import Localization
import Platform
import Runner
import Settings
import SharedRecords
import TerminalOutput

/// `lab gradebook --interview`: makes each student's sheet in a process of its own, and writes the folder.
package struct ClassInterviews {
  /// A safety net per sheet, which the search's own limits keep far away.
  private static let sheetTimeout: Duration = .seconds(900)

  private let open: OpenGradebook
  private let item: GradeItem
  private let folder: String
  private let language: CourseLanguage
  private let protected: ProtectedFiles

  /// Throws if the folder is one that must not be written to.
  package init(of item: GradeItem, in open: OpenGradebook, folder: String, language: CourseLanguage) throws {
    (self.open, self.item, self.folder, self.language) = (open, item, folder, language)
    protected = try ProtectedFiles(of: open.gradebook)
    try protected.check(folder)
  }

  /// Writes the sheets of the class, or of one student. Sheets that an earlier command has made are not made again.
  package func write(for student: Student? = nil) throws {
    let candidates = try Candidate.all(in: item, from: open, only: student?.id)
    guard !candidates.isEmpty else {
      throw UsageError(
        "there is no graded code to ask about. First run: lab grade FOLDER \(item.scope.option)\(open.option)"
      )
    }
    for name in ["students", "examiner", "examiner/.sheets"] {
      do {
        try FileSystem.makePrivateFolderWithParents("\(folder)/\(name)")
      } catch {
        throw UsageError("cannot create the folder \(folder)/\(name): \(error.localizedDescription)")
      }
    }
    let failed = try make(candidates.filter { (try? sheet(of: $0)) == nil })
    let done = try candidates.filter { !failed.contains($0.student.id) }.map {
      ($0.student, try sheet(of: $0))
    }
    try writePages(done, isWholeClass: student == nil)
    Screen.say(
      verbatim: """
        Wrote \(done.count.counted("sheet")) to \(folder)/students, and the same with answers to \(folder)/examiner.
        """)
    if student == nil { try writeClassFiles(candidates.map(\.student)) }
    guard failed.isEmpty else {
      throw LabError(
        "there is no sheet for \(failed.abbreviated(to: 20)). Run the same command again to retry")
    }
  }

  private func savedFile(of candidate: Candidate) throws -> String {
    let built = try FileStatus(atPath: CurrentProcess.executable.path).modified
    return "\(folder)/examiner/.sheets/\(candidate.fingerprint(in: language).prefix(24))-\(built).json"
  }

  private func sheet(of candidate: Candidate) throws -> Sheet {
    try JSONDecoder().decode(
      Sheet.self, from: Data(contentsOf: URL(fileURLWithPath: savedFile(of: candidate))))
  }

  /// Returns the ids of the students whose process failed.
  private func make(_ candidates: [Candidate]) throws -> [String] {
    guard !candidates.isEmpty else { return [] }
    try GradingRun.requireSandbox(otherwise: "Interview sheets are made only in the sandbox.")
    for alike in Dictionary(grouping: candidates, by: { $0.suite.week + $0.suite.language.id }).values {
      try Interviewer.bench(for: alike[0].suite).prepare()
    }
    let files = try Dictionary(
      uniqueKeysWithValues: candidates.map { ($0.student.id, try savedFile(of: $0)) })
    let factor = candidates.map(\.suite.language.processorTimeFactor).max() ?? 1
    let common = [
      "interview-one", "--gradebook=" + open.gradebook.file, "--language=" + language.rawValue,
      (item.kind == .week ? "--week=" : "--assignment=") + item.name,
    ]
    let workers = ClassGrader(jobs: ProcessInfo.processInfo.activeProcessorCount) { _ in
      Self.sheetTimeout * factor
    } arguments: {
      common + ["--student=" + $0, "--output=" + files[$0, default: ""]]
    }
    let progress = ProgressLine()
    progress.begin("running the submissions to find questions", total: candidates.count)
    defer { progress.erase() }
    var (failed, count) = ([String](), 0)
    try workers.run(candidates.map(\.student.id)) { student, trouble in
      count += 1
      progress.advance(to: count)
      guard let trouble else { return }
      failed.append(student)
      Screen.warn(Text(verbatim: Screen.harmless("\(student): \(trouble)")))
    }
    return failed.sorted()
  }

  private func writePages(_ sheets: [(student: Student, sheet: Sheet)], isWholeClass: Bool) throws {
    Language.select(language.rawValue)
    defer { Language.select(CourseLanguage.english.rawValue) }
    for (name, copy) in [("students", \Sheet.student), ("examiner", \Sheet.examiner)] {
      for (student, sheet) in sheets {
        let page = try Sheet.page([sheet[keyPath: copy]], title: "\(student.id) \(item.name)")
        try protected.write(Data(page.utf8), as: .page, to: "\(folder)/\(name)/\(student.id.asFileName).html")
      }
      guard isWholeClass else { continue }
      let all = try Sheet.page(sheets.map { $0.sheet[keyPath: copy] }, title: item.name)
      try protected.write(Data(all.utf8), as: .page, to: "\(folder)/\(name).html")
    }
  }

  /// Writes the table for the marks, unless there is one, which may have marks already.
  private func writeClassFiles(_ students: [Student]) throws {
    let (file, points) = ("\(folder)/marks.csv", Interviewer.questionCount * Sheet.pointsPerQuestion)
    Screen.say(verbatim: "To print them all, open \(folder)/students.html and \(folder)/examiner.html.")
    let all = try open.grades(of: item).rows.map(\.student)
    let without = all.filter { !students.contains($0) }.map(\.id)
    if !without.isEmpty {
      Screen.note("No graded code, and so no sheet: \(Screen.harmless(without.abbreviated(to: 20)))")
    }
    if FileManager.default.fileExists(atPath: file) {
      Screen.note("\(file) was there already, and is unchanged.")
    } else {
      var table = CommaSeparatedTable()
      table.add(["student id", "name", "points", "comment"].map { .words($0) })
      for student in all { table.add([.words(student.id), .words(student.name), .empty, .empty]) }
      // With the byte order mark, Excel reads names as UTF-8.
      try protected.write(Data(("\u{FEFF}" + table.text).utf8), as: .export, to: file)
    }
    Screen.say(
      verbatim: """
        Enter up to \(points) points per student in \(file). Then add an assignment with "points: \(points)" to course.yaml, and run:
          lab gradebook import \(file.asShellWord) --assignment NAME\(open.option)
        """)
  }
}
