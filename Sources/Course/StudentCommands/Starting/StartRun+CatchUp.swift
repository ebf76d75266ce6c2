import CourseFolder
import Curriculum
import Foundation
import Languages
import Platform
import Settings
import Submissions
import TerminalOutput

extension StartRun {
  /// Unpacks catch-up code as the week's folder, or beside it if that exists.
  package func unpackCatchUp(_ file: String, language: CourseLanguage?) throws {
    let code = try readCatchUp(file)
    let (suite, stages) = (code.suite, code.stages.joined(separator: ", "))
    guard try week.map(context.topics.suite)?.week ?? suite.week == suite.week,
      programming.language?.id ?? suite.language.id == suite.language.id
    else {
      throw UsageError(
        "\(file) is for \(suite.week) in \(suite.language.name). Ask your instructor for the right file")
    }
    let course = try Course.destination(from: context.currentFolder)
    let hasOwnWork = FileManager.default.fileExists(atPath: course.folder(of: suite).path)
    let target =
      hasOwnWork
      ? course.unusedFolder(suite.week + "-catch-up-" + (code.stages.last ?? ""))
      : course.folder(of: suite)
    try course.create()
    try course.write(suite, with: code.files, to: target)
    if !hasOwnWork { _ = try Course.start(suite, in: course.folder, language: language) }
    for line in try course.bringUpToDate() { Screen.say(line) }
    try prepare(suite, in: course)

    Screen.say(
      "\(course.displayPath(target.lastPathComponent))/ has the solution of \(stages) in \(suite.language.name)."
    )
    Screen.say(
      "This code earns no points, although lab test shows them. These stages count from what you submitted before."
    )
    let schedule = StudentSettings.orDefaults(in: course, suites: context.suites).schedule
    for stage in code.stages {
      guard let due = schedule.due(ofStage: stage, in: suite.week), due > Date() else { continue }
      Screen.warn(
        "\(stage) is not due until \(TimeWords.text(due, in: schedule.settings.timeZone)). Submit your own code for it first."
      )
    }
    guard hasOwnWork else { return Screen.say("\nTo continue, type: lab next") }
    let own = course.asStarted(suite)
    for line in try CatchUpSwitch(from: own, to: code, in: target, of: course).lines { Screen.say(line) }
  }

  private func readCatchUp(_ file: String) throws(UsageError) -> CatchUpCode {
    if let code = try? CatchUpCode(reading: file, among: context.suites) { return code }
    guard FileManager.default.isReadableFile(atPath: file) else {
      throw UsageError("cannot read \(file). Check its name and folder")
    }
    throw UsageError(
      "\(file) is damaged or has no catch-up code. Download it again. If it is a .zip with a .tar.gz inside, unzip it first"
    )
  }
}
