import ArgumentParser
import CourseFolder
import Curriculum
import Foundation
import Localization
import Platform
import Projects
import Synchronization
import TerminalOutput
import Weeks

/// Which exercises a command sees, and whether their checks run.
extension Lab {
  private struct Exercises {
    var classFolder: ClassFolder? = ClassFolder(around: currentFolder)
    /// A student's project keeps its name when a later `lab` brings an exercise that is called so too.
    var projects: [String] = (try? Course.containing(currentFolder)).map(ProjectFolder.all)?.map(\.week) ?? []
    /// True until a command that may run checks has been parsed.
    var onlyLooks: Bool = true
    /// A worker or a background command leaves the warnings to the command that started it.
    var warns: Bool = true
    var catalog = ExerciseCatalog()
    var isLoaded: Bool = false
    var reported: Set<Text> = []

    mutating func loadIfNeeded() {
      if !isLoaded { catalog.load(classFolder, runsChecks: !onlyLooks, beside: Suites.all) }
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

  private static let exercises = Mutex(Exercises())

  /// The weeks, and then the exercises. One with a mistake causes a warning, and stops no other work.
  static var suites: [Suite] {
    exercises.withLock { state in
      state.loadIfNeeded()
      for warning in state.warnings where state.warns && state.reported.insert(warning).inserted {
        Screen.warn(warning)
      }
      return Suites.all + state.catalog.suites.filter { !state.projects.contains($0.week) }
    }
  }

  /// The same with the exercises as their files are now. The caller reports their problems.
  static func currentSuites() -> [Suite] {
    exercises.withLock { state in
      state.isLoaded = false
      state.warns = false
    }
    return suites
  }

  /// What is wrong with each exercise that could not be loaded, by its name.
  static var exerciseProblems: [String: Text] {
    exercises.withLock { state in
      state.loadIfNeeded()
      return state.catalog.problems
    }
  }

  /// The installed exercises that those of the class replace.
  static var replacedExercises: [ExerciseCatalog.Replacement] {
    exercises.withLock { state in
      state.loadIfNeeded()
      return state.catalog.replacements
    }
  }

  /// Nil unless one of the student's projects has the name of an exercise, and so hides it.
  static func hidingNotice(about name: String) -> Text? {
    let isHidden = exercises.withLock { state in
      state.projects.contains(name) && state.catalog.suites.contains { $0.week == name }
    }
    guard isHidden else { return nil }
    return "your project \(name) has this exercise's name. To use the exercise, rename that folder"
  }

  /// Whether anybody reads this command's warnings.
  static var showsWarnings: Bool { exercises.withLock { $0.warns } }

  /// Lets a command run the checks of trusted exercises, unless it only looks at the course.
  static func prepareExercises(for command: any ParsableCommand) {
    let looking: [any ParsableCommand.Type] = [
      ReadCommand.self, StatusCommand.self, DoctorCommand.self, HintCommand.self, JoinCommand.self,
      ReportCommand.self, Lab.self, DiffCommand.self, RestoreCommand.self,
    ]
    exercises.withLock { state in
      state.onlyLooks = looking.contains { $0 == type(of: command) }
      state.warns = type(of: command).configuration.shouldDisplay
      state.isLoaded = false
    }
  }

  /// Trusts exercises of the class's folder, as `body` chooses them.
  static func trustExercises(_ body: (ClassFolder) throws -> Void) rethrows {
    guard let folder = exercises.withLock({ $0.classFolder }) else { return }
    try body(folder)
    exercises.withLock { $0.isLoaded = false }
  }

  /// Uses the exercises beside a gradebook or `course.yaml`, whatever the current folder is. With nil, only installed ones.
  static func useExercises(beside file: String?) {
    let folder = file.map { ClassFolder(URL(fileURLWithPath: $0.absolutePath.parentPath)) }
    exercises.withLock { state in
      state.projects = []
      guard folder != state.classFolder else { return }
      state.classFolder = folder
      state.isLoaded = false
    }
  }

  /// Throws if an exercise cannot run. Otherwise it updates the student's unedited copies of its fixed files.
  static func prepareToRun(_ suite: Suite, in course: Course) throws {
    try suite.requireRunnable()
    for line in try course.updateFixedFiles(of: suite) { Screen.note(line) }
  }
}
