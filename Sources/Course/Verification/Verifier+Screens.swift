import Builds
import Curriculum
import Diagnosis
import Foundation
import Languages
import ReferenceSolutions
import Runner
import Stories
import StudentCommands
import TerminalOutput

extension Verifier {
  /// What the failure screen of one mutant shows.
  private struct ScreenCheck: Sendable {
    let scenario: String
    let showsPatch: Bool
    let showsAllFaults: Bool
    let lines: Int
    let size: RunSize?

    var showsCause: Bool { showsPatch && showsAllFaults }
  }

  private enum ScreenResult: Sendable {
    case checked(ScreenCheck)
    case notMeasured(reason: String)
  }

  /// Prints for how many mutants the failure screen shows an event in which the patched code ran, and every fault.
  package func verifyScreens(_ suite: Suite, _ base: UInt64) throws {
    var checks: [ScreenCheck] = []
    try PatchBench.forEach(patches("Mutants", suite), of: suite) { patch, course -> ScreenResult in
      let probe = try PatchProbe(UnifiedPatch(file: patch), in: course.folder(of: suite))
      guard let program = try probe.build(with: WeekBuild(suite, in: course)) else {
        return .notMeasured(reason: "its patch changes no statement")
      }
      let runner = SuiteRunner(program: program, baseSeed: base)
      guard
        let caught = try firstCatch(ordered(scenarios(for: patch, suite), for: patch), of: suite, runner)?
          .result
      else {
        return .notMeasured(reason: "survives")
      }
      let explanation = Explanation(caught, runner: runner, effort: .standard)
      return try explanation.flatMap { try Self.check($0, of: caught.scenario, in: suite) }.map(
        ScreenResult.checked)
        ?? .notMeasured(reason: "has no single failing run")
    } tell: { patch, result in
      let name = Screen.pad(verbatim: patch.deletingPathExtension().lastPathComponent, 40)
      switch result {
      case .notMeasured(let reason): Screen.say("· \(name) \(reason)")
      case .checked(let check):
        checks.append(check)
        let missing =
          (check.showsPatch ? "" : "  the patched code is not shown")
          + (check.showsAllFaults ? "" : "  a fault is not shown")
        let size = check.size.map { "\($0.eventsSinceFault) events since a fault" } ?? "not shrunk"
        Screen.say(
          "\(check.showsCause ? "✔" : "✘") \(name) \(Screen.pad(verbatim: check.scenario, 16)) \(size)\(missing)"
        )
      }
    }
    let sizes = checks.compactMap(\.size?.eventsSinceFault).filter { $0 > 0 }.sorted()
    Screen.say(
      "\n\(suite.week): the screen shows the cause for \(checks.count(where: \.showsCause)) of \(checks.count) "
        + "mutants, in at most \(checks.map(\.lines).max() ?? 0) lines")
    if !sizes.isEmpty {
      Screen.say(
        "\(sizes.count) need a fault: a median of \(sizes[(sizes.count - 1) / 2]) events from the first fault on"
      )
    }
  }

  private static func check(_ explanation: Explanation, of scenario: Scenario, in suite: Suite) throws
    -> ScreenCheck?
  {
    guard var picture = try explanation.picture(in: suite) else { return nil }
    var patched: Set<Int> = []
    // The probes' prints must not take up lines.
    for event in picture.events {
      if event.prints?.contains(PatchProbe.marker) == true { patched.insert(event.id) }
      picture.events[event.id].prints = nil
    }
    var story = explanation.story(with: picture)
    // The lines that `lab test` adds take room too.
    (story.failure, story.pictureFile) = (1, "page.html")
    story.historyFile = explanation.run.clientOperations.isEmpty ? nil : "history.jsonl"
    let layout = story.layout(columns: 100)
    return ScreenCheck(
      scenario: scenario.id, showsPatch: !patched.isDisjoint(with: layout.events),
      showsAllFaults: layout.showsAllFaults,
      lines: layout.lines.count, size: explanation.shrunk?.after)
  }
}
