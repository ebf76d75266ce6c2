import Diagnosis
import Platform
import Stories
import TerminalOutput

/// `lab replay --at` and `--field`: one handler or one field of a replayed run.
struct ReplayQuestions {
  let failure: RecordedFailure
  /// Nil if the run is too long to inspect.
  let picture: RunPicture?
  let sources: SourceLocator

  private var commands: ReplayCommands { ReplayCommands(failure: failure.number, isWhole: failure.isWhole) }

  /// The id of the event with a number.
  func event(_ number: Int) throws -> Int {
    let count = try inspected().events.count
    guard number > 0, number <= count else {
      throw UsageError("--at: there is no event \(number); they are 1 to \(count)")
    }
    return number - 1
  }

  func showHandler(at number: Int, isUnfolded: Bool) throws {
    let page = try HandlerPage(
      of: event(number), in: inspected(), columns: Screen.storyColumns(), isUnfolded: isUnfolded,
      sources: sources)
    warnIfUnrepeatable()
    Screen.say(page.lines(endingWith: commands, event: number))
  }

  func showHistory(of query: FieldQuery, isUnfolded: Bool) throws {
    let page = FieldPage(
      of: query, in: try inspected(), columns: Screen.storyColumns(), isUnfolded: isUnfolded)
    if let problem = page.problem { throw UsageError("--field: " + Screen.harmless(problem)) }
    warnIfUnrepeatable()
    Screen.say(page.lines(endingWith: commands))
  }

  private func inspected() throws -> RunPicture {
    guard let picture else { throw UsageError("the run is too long to inspect") }
    return picture
  }

  private func warnIfUnrepeatable() {
    guard failure.scenario.isScattered else { return }
    Screen.note(
      "No two runs of this scenario need be alike, so the events may differ from the last screen's.")
  }
}
