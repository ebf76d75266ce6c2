import Decisions
import Distribution
import Exports
import Foundation
import TerminalOutput

extension GradebookOutputs {
  /// Writes the folder of an autograder for the selected week or assignment, and says how to upload it.
  package func gradescopeAutograder(_ path: String, minutes: Int, lab: InstallTree) throws {
    let item = try neededItem("--gradescope-autograder")
    let suites = try open.suites(of: item)
    let scenarios = try open.privateScenarios()
    for suite in suites.map(scenarios.added) {
      try open.requireUsedScenarios(in: suite.stages, of: suite)
    }
    let autograder = GradescopeAutograder(
      for: item, suites: suites, in: URL(fileURLWithPath: path), minutes: minutes)
    let requirements = try autograder.write(
      open.settings.settings, keys: item.weeks.map(open.gradebook.seedKey(week:)),
      privateScenarios: scenarios.text, lab: lab)
    if !GradescopeAutograder.defaultImageMeets(requirements) {
      Screen.warn(
        "This lab may not start on Gradescope's default image, Ubuntu 22.04 for x86-64. " + requirements.text
          + " See --binaries in: lab read gradescope")
    }
    let languages = autograder.languages(under: open.settings.settings)
    if languages.hasSwift || languages.hasGo {
      Screen.say(
        "It installs \(languages.names). For a class in Python, set programming_languages: [python] in course.yaml."
      )
    }
    Screen.say("Pack it, and upload the archive as the assignment's autograder:")
    Screen.say("  (cd \(path.asShellWord) && umask 077 && zip -qr ../\(item.name)-autograder.zip .)")
    Screen.say(
      "In the assignment's settings, choose a timeout of \(minutes) minutes, and a container with at least 3 GB."
    )
    Screen.say(
      "Its scores have no late penalty. For final grades, export the submissions and run lab grade. See: lab read gradescope"
    )
    Screen.say(
      "It contains the class's seeds, so keep it private. Export it again after lab grade "
        + "--release.")
  }
}
