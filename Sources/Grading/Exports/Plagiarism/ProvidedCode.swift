import Builds
import CourseFolder
import Curriculum
import Foundation
import GradePolicy
import GradebookDatabase
import Settings
import SharedRecords
import Submissions
import TerminalOutput

/// The code that a class was given: the starters, and the catch-up code that any submission declares.
package struct ProvidedCode {
  /// The base code for a similarity check, by path.
  private(set) var files: [String: Data] = [:]
  /// The lines of each stage's catch-up code that a student would not write by chance.
  private var additions: [(stage: String, lines: Set<String>)] = []

  /// Reads the code for these weeks, in all of their programming languages.
  package init(of suites: [Suite], in gradebook: Gradebook) throws {
    let used = Set(try gradebook.classRecords().catchUpStages.values.joined())
    for suite in suites.flatMap({ $0.languages.map($0.written(in:)) }) {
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
        var added = Self.lines(in: code).subtracting(Self.lines(in: previous))
        // A student who follows a stage's steps writes nearly the same code, but not the same comments.
        let hasSteps = try !Handout(suite, .english).steps(suite.stage(named: stage)).isEmpty
        if hasSteps {
          let layout = suite.language.layout
          added = added.filter { $0.hasPrefix(layout.lineComment) || $0.hasPrefix(layout.docComment) }
        }
        // A few lines can match by chance.
        if added.count >= (hasSteps ? 3 : 10) { additions.append((stage, added)) }
        previous = code
      }
    }
  }

  /// Names the students whose points for a stage come from code with most of its catch-up lines, unless the instructor
  /// has set that grade. JPlag would hide these lines as base code.
  package func warnOfUndeclaredUses(in grades: ClassGrades, item: GradeItem, from gradebook: Gradebook) throws
  {
    for row in grades.rows {
      let stages = try row.pieces(of: item).filter { !$0.isFixed }.flatMap(\.grade.stages).filter { stage in
        let candidates = additions.filter { $0.stage == stage.id }
        guard !candidates.isEmpty, let digest = stage.digest else { return false }
        let own = Self.lines(in: try gradebook.files(of: digest))
        return candidates.contains { 2 * $0.lines.intersection(own).count > $0.lines.count }
      }
      guard !stages.isEmpty else { continue }
      Screen.warn(
        """
        \(Screen.harmless(row.student.id)) is graded in \(stages.map(\.id).joined(separator: ", ")) on code that has distinctive lines \
        of the catch-up code, but not its marker file. See: lab read teaching
        """)
    }
  }

  /// The lines that are long enough to be distinctive, without white space.
  private static func lines(in files: [String: Data]) -> Set<String> {
    Set(
      files.values.flatMap { Array($0).split(separator: UInt8(ascii: "\n")) }
        .map { String(decoding: $0.filter { $0 > 0x20 }, as: UTF8.self) }.filter { $0.utf8.count >= 20 })
  }
}
