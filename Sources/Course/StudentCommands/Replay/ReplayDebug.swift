import CourseFolder
import Curriculum
import Diagnosis
import Foundation
import LabKit
import Languages
import Platform
import Runner
import TerminalOutput

/// `lab replay --debug`: a run as files from which the student's program carries it out alone, so that a debugger can stop
/// in the student's code.
struct ReplayDebug {
  let course: Course
  let suite: Suite
  let scenario: Scenario
  let program: String
  /// The failure's number.
  let failure: Int64

  private var runFile: URL {
    FailurePictures(course: course).folder.appendingPathComponent("\(failure)-\(scenario.id).replay")
  }

  /// Writes the files, and returns what to type, a line each.
  ///
  /// - Parameter event: the id of the event to stop at; nil for where it broke.
  func prepare(_ result: SuiteRunner.SeedResult, _ picture: RunPicture, event: Int?) throws -> [Text] {
    guard let frames = result.framesSent else {
      throw UsageError(
        """
        --debug: \(scenario.id) runs each node in its own process, and its failure may not occur in a \
        single process. Use --step
        """)
    }
    let stop = handlerEvent(picture, event)
    let handler = try stop.map { try picture.handlerNumber(ofEvent: $0.id, trace: result.trace) } ?? 0
    let run = RecordedRunFile(header: RecordedRunHeader(stopsBeforeHandler: handler), frames: frames)
    let folder = FailurePictures(course: course).folder
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    try Data(run.bytes).write(to: runFile, options: .atomic)
    let debugger = try ProgrammingLanguages.of(program: program).debugger(
      for: DebuggedRun(suite: suite, program: program, file: runFile, failure: failure, handler: handler))
    return lines(stop, debugger)
  }

  private func handlerEvent(_ picture: RunPicture, _ id: Int?) -> RunPicture.Event? {
    let broken = picture.violation.event.flatMap { event in
      picture.events[...event].last(where: picture.isHandledByStudent)?.id
    }
    guard let event = id ?? broken else { return nil }
    return picture.handlerEvent(at: event).map { picture.events[$0] }
  }

  private func lines(_ stop: RunPicture.Event?, _ debugger: DebuggerInstructions) -> [Text] {
    var lines: [Text] = [
      "", Screen.paint("This run in a debugger, in one process:", .bold),
      Text(verbatim: "  " + debugger.command),
    ]
    if let stop {
      lines += [
        "It stops where your code handles event \(stop.id + 1):",
        "  \(Screen.harmlessLine(stop.words.localized, columns: 76))",
      ]
    }
    lines += ["", Screen.paint(debugger.notes.title, .bold)] + debugger.notes.lines
    lines.append("After an edit, run this command again: it rebuilds your code and rewrites the files.")
    if let problem = debugger.problem {
      lines += [
        "", Screen.paint(problem.title, .yellow), "  \(Screen.harmless(problem.output))",
        "  " + problem.advice,
      ]
    }
    return lines
  }
}
