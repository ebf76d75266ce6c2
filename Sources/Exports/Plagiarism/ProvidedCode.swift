import Foundation
import Grades
import Records
import Runner
import Submissions

/// The code that a class was given: the starters, and the catch-up code that any submission declares.
struct ProvidedCode {
  /// The base code for a similarity check, by path.
  private(set) var files: [String: Data] = [:]
  /// The lines that each stage's catch-up code adds.
  private var additions: [(stage: String, lines: Set<String>)] = []

  /// - Parameter suites: The weeks, once for each programming language.
  init(of suites: [Suite], in gradebook: Gradebook) throws {
    let used = Set(try gradebook.classRecords().catchUpStages.values.joined())
    for suite in suites {
      var previous = try GradedPackage.starter(of: suite)
      files.merge(previous) { $1 }
      // An introduction's handout shows its solution.
      guard suite.kind != .introduction, let repository = try? SolutionCourse.repository() else { continue }
      let stages = CatchUpCode.availableStages(of: suite, in: repository)
      for stage in stages {
        let code = try CatchUpCode(suite, through: stage, in: repository).files.filter {
          CatchUpMarker.stages(ofPath: $0.key).isEmpty
        }
        for (path, content) in code where used.contains(stage) && content != previous[path] {
          files["catch-up-\(stage)/\(path)"] = content
        }
        additions.append((stage, Self.lines(in: code).subtracting(Self.lines(in: previous))))
        previous = code
      }
    }
  }

  /// The students whose points for a stage come from code with most of its catch-up lines. As base code, JPlag hides these.
  func undeclaredUses(in grades: ClassGrades, item: GradeItem, from gradebook: Gradebook) throws -> [(
    student: String, stage: String
  )] {
    try grades.rows.flatMap { row in
      try row.grade(in: item).stages.filter { stage in
        // A few lines can match by chance.
        let candidates = additions.filter { $0.stage == stage.id && $0.lines.count >= 10 }
        guard !candidates.isEmpty, let digest = stage.digest else { return false }
        let own = Self.lines(in: try gradebook.files(of: digest))
        return candidates.contains { 2 * $0.lines.intersection(own).count > $0.lines.count }
      }.map { (row.student.id, $0.id) }
    }
  }

  /// The lines that are long enough to be distinctive, without white space.
  private static func lines(in files: [String: Data]) -> Set<String> {
    Set(
      files.values.flatMap { Array($0).split(separator: UInt8(ascii: "\n")) }
        .map { String(decoding: $0.filter { $0 > 0x20 }, as: UTF8.self) }.filter { $0.utf8.count >= 20 })
  }
}
