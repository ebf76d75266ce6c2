import CourseFolder
import Curriculum
import Languages
import Runner
import Stories

extension Course {
  /// Makes the paths of a week's source files work from the current folder.
  package func sourceLocator(of suite: Suite) -> SourceLocator {
    SourceLocator(
      weekFolder: displayPrefix(of: suite), sourceFolders: ProgrammingLanguages.all.map(\.sourceFolder))
  }
}
