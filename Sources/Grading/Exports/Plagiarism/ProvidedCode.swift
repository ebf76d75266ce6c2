import Builds
import Curriculum
import Foundation
import GradebookDatabase
import SharedRecords
import Submissions

/// The code that a class was given: the starters, and the catch-up code that was handed out.
struct ProvidedCode {
  /// The base code for a similarity check, by path.
  private(set) var files: [String: Data] = [:]

  /// Reads the code for these weeks, in all of their programming languages.
  init(of suites: [Suite], in gradebook: Gradebook) throws {
    let handedOut = try gradebook.handedOutStages()
    for suite in suites.flatMap({ $0.languages.map($0.written(in:)) }) {
      var previous = try GradedPackage.starter(of: suite)
      files.merge(previous) { $1 }
      // An introduction's handout shows its solution.
      guard suite.kind != .introduction, let repository = try? SolutionCourse.repository() else { continue }
      for stage in CatchUpCode.availableStages(of: suite, in: repository).prefix(while: handedOut.contains) {
        let code = try CatchUpCode(suite, through: stage, in: repository).files.filter {
          CatchUpMarker.stages(ofPath: $0.key).isEmpty
        }
        for (path, content) in code where content != previous[path] {
          files["catch-up-\(stage)/\(path)"] = content
        }
        previous = code
      }
    }
  }
}
