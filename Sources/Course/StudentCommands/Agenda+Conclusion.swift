import Curriculum
import Localization
import TestReports

/// What the agenda says when no stage is left.
extension Agenda {
  /// What to say if there is no next stage.
  package func conclusion(in week: String) -> Text { conclusion(inAll: [week]) }

  /// The same for several weeks.
  package func conclusion(inAll names: [String]) -> Text {
    if let doubt = doubt(aboutAll: names) { return doubt }
    if followsSettings { return "All assigned stages are done." }
    return ["Every stage of \(names.joined(separator: ", ")) is done.", afterIntroduction].compactMap(\.self)
      .joined(by: " ")
  }

  /// Why the work may not be done although no stage is left; nil if it is.
  func doubt(aboutAll names: [String]) -> Text? {
    if lacksWork { return "The rest of your course is not installed. Install your instructor's newest lab." }
    for week in weeks where followsSettings || names.contains(week.suite.week) {
      let changed = week.stages.filter { $0.isDone && !$0.isProvided && $0.isOutdated }
      guard !changed.isEmpty else { continue }
      let ids = changed.map(\.stage.id).joined(separator: ", ")
      let text: Text =
        changed.contains(where: \.hasOtherChecks)
        ? "No stage is left, but the checks have changed since \(ids) passed. To test it again: lab test \(week.suite.week)"
        : "No stage is left, but your code has changed since \(ids) passed. To test it again: lab test \(week.suite.week)"
      return [text, followsSettings ? nil : afterIntroduction].compactMap(\.self).joined(by: "\n")
    }
    return nil
  }

  /// The line that leads on to the first week, if only the introduction is started.
  package var afterIntroduction: Text? {
    guard weeks.allSatisfy({ $0.suite.kind == .introduction }),
      let first = suites.first(where: { $0.kind == .core })
    else { return nil }
    return "Next: \(first.title). Start it with: lab start \(first.week)"
  }
}
