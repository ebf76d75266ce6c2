import ArgumentParser
import Curriculum
import Distribution
import StudentCommands
import TerminalOutput

struct DoctorCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "doctor", abstract: "Check this machine, and show how to fix what is missing.")

  @OptionGroup var programming: LanguageOption

  func run() throws {
    let course = try? Lab.context.openCourse()
    let started = course.map(Lab.context.startedSuites) ?? []

    var isWell = true
    Doctor.examine(languages: programming.language.map { [$0] } ?? started.map(\.language), in: course) {
      finding in
      let mark =
        switch finding.status {
        case .passed: Screen.paint("✔", .green)
        case .warning: Screen.paint("!", .yellow)
        case .failed: Screen.paint("✘", .red)
        }
      let text = finding.text.localized.split(separator: "\n").prefix(4).map { Screen.harmless(String($0)) }
      Screen.say("\(mark) \(Screen.pad(finding.topic, 18)) \(text.joined(separator: "\n  "))")
      if let advice = finding.advice { Screen.say("  " + advice) }
      if finding.status == .failed { isWell = false }
    }
    if !isWell { throw ExitCode(1) }
  }
}
