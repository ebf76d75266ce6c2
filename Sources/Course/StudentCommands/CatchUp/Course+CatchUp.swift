import CourseFolder
import Curriculum
import Foundation
import Languages
import SharedRecords
import TerminalOutput

extension Course {
  /// The stages that catch-up code solves in a week's folder.
  package func providedStages(of suite: Suite) -> [String] {
    let paths = (try? SourceFiles.all(in: folder(of: suite))) ?? []
    return paths.filter { suite.language.layout.isStudentSource($0, of: suite) }.flatMap(CatchUpMarker.stages)
  }

  /// Edits in a copy such as `week1-old` or `week1-catch-up-1B` have no effect until it has the week's name.
  package func warnIfInCopy(of suite: Suite, from current: URL) {
    guard let name = current.pathComponents.dropFirst(folder.pathComponents.count).first,
      name.hasPrefix(suite.week + "-")
    else { return }
    Screen.warn(
      "lab uses \(suite.week)/, not \(name)/. To use this code, move \(suite.week)/ away and give this folder its name."
    )
  }
}
