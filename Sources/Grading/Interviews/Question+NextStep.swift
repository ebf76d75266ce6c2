import Curriculum
import Diagnosis
import LabKit
import Runner
import Stories
import TerminalOutput
import WeekDiagrams

/// Questions about one handler of the unchanged code.
extension Question {
  /// Later in a run, a node's state no longer fits on a sheet.
  private static let maxEvents: Int = 250
  private static let maxEarlierEvents: Int = 3
  private static let maxStateCharacters: Int = 560
  private static let maxDiskCharacters: Int = 300
  private static let maxEffects: Int = 8

  /// Questions about up to `count` handlers of different kinds in the beginning of a run, those that persist something first.
  static func nextSteps(
    _ count: Int, in scenario: Scenario, seed: UInt64, _ runner: SuiteRunner, _ suite: Suite
  ) throws
    -> [Question]
  {
    var limited = Alterations()
    limited.eventLimit = EventLimit(maxEvents)
    let run = runner.inspect(scenario, seed: seed, alterations: limited)
    guard [.passed, .failed, .notExercised].contains(run.outcome) else { return [] }
    let facts = RunFacts(suite: suite, scenario: scenario, seed: seed, result: run)
    let picture = try RunPicture(trace: run.trace, about: facts, inspection: run.inspection)
    let handlers = picture.events.prefix(maxEvents).filter { event in
      [.receive, .request, .timer].contains(event.kind) && picture.isHandledByStudent(event)
        && event.isInspected == true
        && event.isInterrupted != true
        && picture.effects(ofHandler: event).contains { [.send, .reply].contains($0.kind) }
    }
    func rank(_ event: RunPicture.Event) -> Int {
      !event.diskChanges.isEmpty ? 0 : !event.fieldChanges.isEmpty ? 1 : 2
    }
    var stream = RandomStream(seed: seed)
    let kinds = stream.shuffled(handlers.grouped { "\($0.inputKind) \(rank($0))" }).sorted {
      rank($0[0]) < rank($1[0])
    }
    return kinds.prefix(count).map { alike in
      let event = stream.element(of: alike.prefix(6))
      return Question(
        kind: .nextStep,
        prompt:
          "This run of your code (\(scenario.id)) stops before its last line. What does n\(event.node) do next, and what is on its disk afterwards?",
        shown: situation(before: event, in: picture), answer: ["n\(event.node) does this, in order:"],
        evidence: outcome(of: event, in: picture),
        basis: Basis(scenario: scenario, seed: seed, event: event.id))
    }
  }

  private static func situation(before event: RunPicture.Event, in picture: RunPicture) -> [String] {
    let earlier = picture.events[..<event.id].filter {
      $0.node == event.node && ($0.kind == .start || !$0.fieldChanges.isEmpty)
    }.suffix(maxEarlierEvents)
    let status = NodeStates(picture, after: event.id).words(event.node)
    var lines: [Text] = earlier.map { Text(verbatim: EventLines.time($0.timeMicroseconds)) + $0.story }
    lines += ["", "n\(event.node) is now: \(status)"]
    lines += ["Its fields: \(fields(before: event, in: picture))", ""]
    lines.append(Text(verbatim: EventLines.time(event.timeMicroseconds)) + event.words)
    if let contents = event.message.flatMap({ picture.messages[$0].contents }),
      event.content?.hasSuffix(contents) != true
    {
      lines.append("The whole message: \(contents)")
    }
    return lines.map { FieldSummary.abbreviated($0.localized) }
  }

  /// As many of the node's fields as fit, those that the handler changes first.
  private static func fields(before event: RunPicture.Event, in picture: RunPicture) -> String {
    let fields = picture.contents(of: event.node, after: event.id - 1).fields
    return fields.text(columns: maxStateCharacters) { keys, _ in
      event.fieldChanges.contains { $0.path.keys.starts(with: keys) }
    }
  }

  private static func outcome(of event: RunPicture.Event, in picture: RunPicture) -> [String] {
    let effects = picture.effects(ofHandler: event)
    var lines: [Text] = effects.prefix(maxEffects).enumerated().map {
      Text(verbatim: "\($0 + 1). ") + $1.words
    }
    if effects.count > maxEffects { lines.append("… and \(effects.count - maxEffects) more") }
    if !event.fieldChanges.isEmpty {
      lines.append(
        "Fields that change: \(FieldSummary.text(of: event.fieldChanges, columns: maxDiskCharacters))"
      )
    }
    let disk = picture.contents(of: event.node, after: event.id).disk
    lines.append(
      event.diskChanges.isEmpty
        ? "The disk does not change."
        : "On the disk, this changes: \(FieldSummary.text(of: event.diskChanges, columns: maxDiskCharacters))"
    )
    lines.append(
      disk.children.isEmpty
        ? "the disk is empty"
        : "The disk afterwards: \(disk.text(columns: maxDiskCharacters))"
    )
    return lines.map { FieldSummary.abbreviated($0.localized) }
  }
}
