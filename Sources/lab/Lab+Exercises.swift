import ArgumentParser
import Exercises

extension Lab {
  /// Lets a command run the checks of trusted exercises, unless it only looks at the course.
  static func prepareExercises(for command: any ParsableCommand) {
    let looking: [any ParsableCommand.Type] = [
      ReadCommand.self, StatusCommand.self, DoctorCommand.self, HintCommand.self, JoinCommand.self,
      ReportCommand.self, Lab.self, DiffCommand.self, RestoreCommand.self,
    ]
    topics.prepare(
      runsChecks: !looking.contains { $0 == type(of: command) },
      warns: type(of: command).configuration.shouldDisplay)
  }
}
