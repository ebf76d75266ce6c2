import CourseFolder
import Curriculum
import Foundation
import Platform
import Projects
import Synchronization
import TerminalOutput

/// The weeks and exercises that a command sees. An exercise's checks run only if the command needs them, and the user trusts it.
package final class TopicRegistry: Sendable {
  private struct State {
    var classFolder: ClassFolder?
    /// A student's project keeps its name when a later `lab` brings an exercise that is called so too.
    var projects: [String]
    /// True until a command that may run checks has been parsed.
    var onlyLooks: Bool = true
    /// A worker or a background command leaves the warnings to the command that started it.
    var warns: Bool = true
    var catalog = ExerciseCatalog()
    var isLoaded: Bool = false
    var reported: Set<Text> = []

    mutating func loadIfNeeded(beside weeks: [Suite]) {
      if !isLoaded { catalog.load(classFolder, runsChecks: !onlyLooks, beside: weeks) }
      isLoaded = true
    }

    var warnings: [Text] {
      let broken = catalog.problems.sorted { $0.key < $1.key }.map { name, problem -> Text in
        "the exercise \(Screen.harmless(name)) cannot run: \(problem)"
      }
      return broken
        + catalog.changed.map { "\($0) is shown as it was before its last edit. Update: lab verify \($0)" }
    }
  }

  /// The built-in weeks.
  package let weeks: [Suite]
  private let exercises: Mutex<State>

  /// Finds the class's folder and the student's projects around a folder. Nothing is loaded until it is needed.
  package init(weeks: [Suite], around folder: URL) {
    self.weeks = weeks
    let projects = (try? Course.containing(folder)).map(ProjectFolder.all)?.map(\.week) ?? []
    exercises = Mutex(State(classFolder: ClassFolder(around: folder), projects: projects))
  }

  /// The weeks, and then the exercises. One with a mistake causes a warning, and stops no other work.
  package var suites: [Suite] {
    exercises.withLock { state in
      state.loadIfNeeded(beside: weeks)
      for warning in state.warnings where state.warns && state.reported.insert(warning).inserted {
        Screen.warn(warning)
      }
      return weeks + state.catalog.suites.filter { !state.projects.contains($0.week) }
    }
  }

  /// The same with the exercises as their files are now. The caller reports their problems.
  package func currentSuites() -> [Suite] {
    exercises.withLock { state in
      state.isLoaded = false
      state.warns = false
    }
    return suites
  }

  /// What is wrong with each exercise that could not be loaded, by its name.
  package var exerciseProblems: [String: Text] {
    exercises.withLock { state in
      state.loadIfNeeded(beside: weeks)
      return state.catalog.problems
    }
  }

  /// The installed exercises that those of the class replace.
  package var replacedExercises: [ExerciseCatalog.Replacement] {
    exercises.withLock { state in
      state.loadIfNeeded(beside: weeks)
      return state.catalog.replacements
    }
  }

  /// Nil unless one of the student's projects has the name of an exercise, and so hides it.
  package func hidingNotice(about name: String) -> Text? {
    let isHidden = exercises.withLock { state in
      state.projects.contains(name) && state.catalog.suites.contains { $0.week == name }
    }
    guard isHidden else { return nil }
    return "your project \(name) has this exercise's name. To use the exercise, rename that folder"
  }

  /// Whether this command's warnings are shown.
  package var showsWarnings: Bool { exercises.withLock { $0.warns } }

  /// Says whether the checks of trusted exercises may run, and whether problems are reported.
  package func prepare(runsChecks: Bool, warns: Bool) {
    exercises.withLock { state in
      state.onlyLooks = !runsChecks
      state.warns = warns
      state.isLoaded = false
    }
  }

  /// Trusts exercises of the class's folder, as `body` chooses them.
  package func trustExercises(_ body: (ClassFolder) throws -> Void) rethrows {
    guard let folder = exercises.withLock({ $0.classFolder }) else { return }
    try body(folder)
    exercises.withLock { $0.isLoaded = false }
  }

  /// Uses the exercises beside a gradebook or `course.yaml`, whatever the current folder is. With nil, only installed ones.
  package func useExercises(beside file: String?) {
    let folder = file.map { ClassFolder(URL(fileURLWithPath: $0.absolutePath.parentPath)) }
    exercises.withLock { state in
      state.projects = []
      guard folder != state.classFolder else { return }
      state.classFolder = folder
      state.isLoaded = false
    }
  }
}
