import Builds
import Curriculum
import Exercises
import Languages
import Platform
import TerminalOutput

extension NewCommand {
  func writeExercise(named name: String) throws {
    let folder = ClassFolder(around: Lab.currentFolder) ?? ClassFolder(Lab.currentFolder)
    let others = Lab.topics.suites.filter { $0.week != name || $0.exercise?.isInstalled != true }
    let replacesBuiltIn = others.count < Lab.topics.suites.count
    let suite = try ExerciseTemplate.write(
      named: name, from: SolutionCourse.repository(),
      in: folder.url,
      languages: [CheckProgram.language, programming.language].compactMap(\.self), beside: others)
    if replacesBuiltIn {
      Screen.warn(Text(verbatim: "in this class, it replaces the built-in exercise \(name)"))
    }
    Screen.say(
      verbatim: """
        Wrote \(suite.folder.pathFromCurrentFolder)/, a small exercise that works.
        To check it, type: lab verify \(name)
        To make it your own, see: lab read exercises

        It is handed out and counted once course.yaml lists it among the course's
        topics. Only those count, so list the others too, such as week1:
          topics: [\(name)]
        """)
  }
}
