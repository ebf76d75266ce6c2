import Curriculum
import Exercises
import Intake
import Platform
import Settings
import TerminalOutput
import Verification

/// The class's own exercises in what `lab package` writes.
extension PackageCommand {
  /// All but the class's own exercises that the settings do not list, which may be drafts.
  func handedOutSuites(under settings: CourseSettings?) -> [Suite] {
    Lab.topics.suites.filter { $0.exercise?.isInstalled != false || settings?.weeks[$0.week] != nil }
  }

  /// Throws if one of the class's own exercises does not work, or would give away a secret.
  func requireReady(_ suites: [Suite], under settings: CourseSettings) throws {
    for suite in suites {
      guard let exercise = suite.exercise, !exercise.isInstalled else { continue }
      let progress = ProgressLine()
      progress.begin("trying \(exercise.name)")
      defer { progress.erase() }
      let problems = try ExerciseTrial(of: exercise).problems(in: settings.languages(of: suite))
      guard problems.isEmpty else { throw UsageError(problems.joined(by: "\n") + "\nNothing was written.") }
    }
  }

  /// Says which of them students get, and with which data.
  func reportExercises(under settings: CourseSettings?) throws {
    let included = handedOutSuites(under: settings).map(\.week)
    for exercise in Lab.topics.suites.compactMap(\.exercise) where !exercise.isInstalled {
      guard included.contains(exercise.name) else {
        let key = (settings ?? CourseSettings()).listingKey
        Screen.say(
          "The exercise \(exercise.name) is left out until \(settingsPath) lists it under \"\(key):\".")
        continue
      }
      Screen.say("It has the exercise \(exercise.name), without its solution and private checks.")
      let paths = exercise.publicModulePaths + exercise.publicDataPaths
      if !paths.isEmpty {
        Screen.say("Students get these modules and data files of its checks:")
        Screen.say(verbatim: paths.map { "  " + Screen.harmless($0) }.joined(separator: "\n"))
      }
      if let warning = try ExerciseSecrets(of: exercise).unknownFilesWarning { Screen.warn(warning) }
    }
  }
}
