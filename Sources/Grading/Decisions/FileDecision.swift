import GradebookDatabase
import Intake
import Platform
import Rosters
import Settings

/// What the instructor decides about a submitted file or a folder of them. Each method returns the lines to print.
package struct FileDecision {
  private let path: String
  private let item: GradeItem
  private let reason: String
  private let open: OpenGradebook
  private let weeks: [ManualAssignment]

  package init(about path: String, in item: GradeItem, reason: String, _ open: OpenGradebook) throws {
    self.path = path
    self.item = item
    self.reason = reason
    self.open = open
    weeks = try open.suites(of: item).map {
      ManualAssignment(open.gradebook, suite: $0, options: open.intakeOptions(for: item))
    }
  }

  /// Names the file's owners. Without a roster, any id is a student's.
  package func assign(to words: [String], folder: String?) throws -> [String] {
    let isOpen = try open.gradebook.hasNoRoster()
    let owners = try words.map { word in
      isOpen && Roster.isUsable(id: word)
        ? (try? open.student(word)) ?? Student(id: word) : try open.student(word)
    }
    let count = try ManualAssignment.assign(
      path, FileAssignment(students: owners.map(\.id), folder: folder), in: weeks, reason: reason)
    let unmatched =
      "Nothing with that path is held or graded in \(item.name). This applies once lab grade finds it as one submission."
    return ["\(path) belongs to \(owners.map(\.label).joined(separator: ", "))."]
      + (count == 0 ? [unmatched] : [])
      + ["Next: repeat your lab grade command."]
  }

  /// Ignores the file, or the held files in a folder.
  ///
  /// - Parameter includesGraded: Whether the graded files in a folder stop counting too.
  package func ignore(includesGraded: Bool) throws -> [String] {
    let graded = Set(try weeks.flatMap { try $0.gradedFiles(in: path) }).sorted()
    let hasHolds = try weeks.contains { try $0.hasHolds(below: path) }
    let advice = "\(graded.count.counted("graded file")) there. To take graded files back too, add --graded"
    guard hasHolds || graded.isEmpty || includesGraded else {
      throw UsageError("no file in \(path) is held in \(item.name), so nothing changed. It has \(advice)")
    }
    let count = try ((hasHolds || graded.isEmpty ? [path] : []) + (includesGraded ? graded : [])).reduce(0) {
      $0 + (try ManualAssignment.assign($1, FileAssignment(students: []), in: weeks, reason: reason))
    }
    guard count > 0 else {
      return [
        "Nothing from \(path) is held or graded in \(item.name). If lab grade finds it as a submission, it is ignored."
      ]
    }
    return ["\(count.counted("file")) will be ignored in \(item.name)."]
      + (includesGraded || graded.isEmpty ? [] : ["That leaves \(advice)."])
  }

  /// Takes back `ignore`.
  package func stopIgnoring() throws -> [String] {
    let count = try weeks.map { try $0.stopIgnoring(path, reason: reason) }.max() ?? 0
    guard count > 0 else { return ["Nothing from \(path) is ignored in \(item.name), so nothing changed."] }
    return [
      "No longer ignored in \(item.name): \(count.counted("file")).", "Next: repeat your lab grade command.",
    ]
  }
}
