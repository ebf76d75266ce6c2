import CourseFolder
import Curriculum
import Foundation
import Languages
import Platform
import Projects
import TerminalOutput

/// Which project a command means.
extension CommandContext {
  /// A fresh clone of a project has no `.lab` beside it, so this creates one.
  package func createCourseOfCurrentProject() throws {
    guard let parent = ProjectFolder.containing(currentFolder)?.deletingLastPathComponent() else { return }
    let course = Course(folder: parent)
    let isNew = !FileManager.default.fileExists(atPath: course.hidden.path)
    try course.create()
    if isNew { Screen.note("created \(course.hidden.path) for LabKit, builds and failures") }
  }

  /// The project that a word names, also as part of a scenario's id.
  ///
  /// Without a word, it is the project of the current folder, or the only one in a course without weeks.
  package func project(in course: Course, named word: String?) throws(UsageError) -> Suite? {
    let projects = ProjectFolder.all(in: course)
    if let name = word ?? ProjectFolder.containing(currentFolder)?.lastPathComponent {
      return projects.first { [$0.week, $0.week + "/"].contains(name) }
        ?? projects.last { name.hasPrefix($0.week + ".") }
    }
    guard startedSuites(in: course).isEmpty else { return nil }
    guard projects.count <= 1 else {
      throw UsageError("which project? Go to its folder: \(projects.map(\.week).joined(separator: ", "))")
    }
    return projects.first
  }

  /// Says which week or project was chosen, unless the current folder is its own. Throws in the folder of other code.
  package func announceChoice(of suite: Suite, in course: Course) throws(UsageError) {
    let inside = currentFolder.standardizedFileURL.pathComponents.dropFirst(
      course.folder.pathComponents.count)
    guard inside.first != suite.week else { return }
    var folder = course.folder
    for name in inside {
      folder.appendPathComponent(name)
      let manifests = ProgrammingLanguages.all.map { folder.appendingPathComponent($0.layout.manifest).path }
      guard manifests.contains(where: FileManager.default.fileExists) else { continue }
      throw UsageError(
        """
        \(name)/ is neither a topic nor a project, so lab cannot test its code. To start a project, type: lab new NAME
        To test \(suite.week)/ instead, type: lab test \(suite.week)
        """)
    }
    Screen.note("using \(suite.week)/, because the current folder is neither a topic nor a project")
  }
}
