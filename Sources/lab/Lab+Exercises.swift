import CourseFolder
import Curriculum
import Foundation
import Platform
import Projects
import Synchronization
import TerminalOutput
import Weeks

/// Which exercises a command sees.
extension Lab {
  private struct Exercises {
    var classFolder: URL? = ExerciseCatalog.classFolder(around: currentFolder)
    /// A student's project keeps its name when a later `lab` brings an exercise that is called so too.
    var projects: [String] = (try? Course.containing(currentFolder)).map(ProjectFolder.all)?.map(\.week) ?? []
    var catalog = ExerciseCatalog()
    var isLoaded: Bool = false
    var reported: Set<Text> = []

    mutating func loadIfNeeded() {
      if !isLoaded { catalog.load(classFolder: classFolder, beside: Suites.all) }
      isLoaded = true
    }
  }

  private static let exercises = Mutex(Exercises())

  /// The weeks, and then the exercises. One with a mistake is left out with a warning, so that it stops no other work.
  static var suites: [Suite] {
    exercises.withLock { state in
      state.loadIfNeeded()
      for (name, problem) in state.catalog.problems where state.reported.insert(problem).inserted {
        Screen.warn("the exercise \(Screen.harmless(name)) is left out: \(problem)")
      }
      return Suites.all + state.catalog.suites.filter { !state.projects.contains($0.week) }
    }
  }

  /// The same with the exercises as their files are now.
  static func currentSuites() -> [Suite] {
    exercises.withLock { $0.isLoaded = false }
    return suites
  }

  /// Throws the mistake of the exercise with this name, if it has one.
  static func requireValidExercise(named name: String) throws(UsageError) {
    let problem = exercises.withLock { state in
      state.loadIfNeeded()
      return state.catalog.problems[name]
    }
    if let problem { throw UsageError(problem) }
  }

  /// Uses the exercises beside a gradebook or `course.yaml`, whatever the current folder is. With nil, only installed ones.
  static func useExercises(beside file: String?) {
    exercises.withLock { state in
      let folder = file.map { URL(fileURLWithPath: $0.absolutePath.parentPath) }
      state.isLoaded = state.isLoaded && folder?.path == state.classFolder?.path
      state.classFolder = folder
      state.projects = []
    }
  }
}
