import Diagnosis
import Runner
import TerminalOutput

/// The end of a failure screen: what was required, and what happened.
extension FailureStory {
  /// With the commands, the points and the next step, the verdict is within the last 20 lines.
  private static let maxVerdictLines: Int = 14

  /// The step rule that the marked step breaks. It stands here, so that it does not scroll away.
  func markedStep(columns: Int) -> [StoryLine] {
    guard let event = picture?.violation.wrongStep, let broken = picture?.violation.brokenStep else {
      return []
    }
    let finding: Text = broken.rule.english.isEmpty ? broken.seen : "\(broken.seen) \(broken.rule)"
    return StoryLine.wrapped(
      Text(verbatim: "@\(event + 1) ◀ ") + finding, columns: columns, indent: "  ", atMost: 4, .red)
      + code(ofMarked: event, columns: columns)
  }

  /// The line behind the marked step. A program that records its lines shows them with `--at`.
  private func code(ofMarked event: Int, columns: Int) -> [StoryLine] {
    guard let picture, picture.statements == nil,
      let source = EffectList(of: picture.events[event], in: picture).source
    else { return [] }
    return [sources.row(at: source, columns: columns)].compactMap(\.self)
  }

  /// What a run said that broke no requirement, and the values on the line that raised an exception.
  private func report(columns: Int, atMost limit: Int) -> [StoryLine] {
    var message = message
    if let parting, SideBySide(columns: columns) != nil {
      message = [parting.introduction, parting.advice].joined(by: "\n")
    }
    var values: [StoryLine] = []
    if let row = picture?.events.last(where: \.runsHandler)?.raisingRow,
      row.values.contains(where: { !$0.isEmpty }),
      let statement = picture?.statements?[row.statement]
    {
      var row = row
      row.result = nil
      values = StoryLine.wrapped(
        "With its «values»: " + CodeListing.text(of: row, statement), columns: columns, indent: "    ",
        atMost: 4, .bold)
    }
    let text =
      outcome.isEndOfProgram ? sources.quoting(in: message.localized, columns: columns) : message.localized
    return ReportLines.lines(
      of: sources.locating(in: text), afterCalls: values, columns: columns, atMost: limit)
  }

  func verdict(columns: Int) -> [StoryLine] {
    let limit =
      isReplayed ? Self.maxReplayedLines / 2 : Self.maxVerdictLines - markedStep(columns: columns).count
    guard let facts = picture?.facts, outcome == .failed else {
      return [StoryLine("\(scenario) \(outcome.text(isAuthorsMistake: isAuthorsMistake))", .red)]
        + report(columns: columns, atMost: limit - 1)
    }
    let heading: Text = "\(scenario) \(outcome.words): \(facts.headline)"
    let cited: Text = heading + (facts.section.map { " (\($0))" } ?? "")
    let isCited = isReplayed || cited.localized.displayColumns <= columns
    let title = StoryLine.wrapped(isCited ? cited : heading, columns: columns, indent: "  ", atMost: 2, .red)
    var end: [StoryLine] = []
    if let expected = facts.expected {
      end += StoryLine.wrapped("Expected: \(expected)", columns: columns, indent: "  ", atMost: 3)
    }
    if let rule = facts.rule {
      let text: Text = facts.requirementStage.map { "The rule (\($0)): \(rule)" } ?? "The rule: \(rule)"
      end += StoryLine.wrapped(text, columns: columns, indent: "  ", atMost: 5, .bold)
    }
    return title
      + StoryLine.wrapped(facts.evidence, columns: columns, atMost: max(4, limit - title.count - end.count))
      + end
  }
}
