import Foundation
import Platform

/// The settings that shape a week: its weight and its stages.
extension SettingsReader {
  func weight(_ entry: Entry) throws(SettingsError) -> Weight {
    let text = try text(entry)
    guard
      let match = text.precomposedStringWithCompatibilityMapping.wholeMatch(
        of: /([0-9.,]+)\s*(%|percent|퍼센트)?/),
      let hundredths = Decimals.hundredths(String(match.1.replacing(",", with: "."))),
      hundredths <= (match.2 == nil ? 1_000_000 : 10_000)
    else {
      throw error(
        entry.line,
        "\"weight\" must be a number or a percentage with at most two decimals, such as 2 or 30%, not \"\(text)\""
      )
    }
    return Weight(hundredths: hundredths, isPercentage: match.2 != nil)
  }

  func stages(_ entry: Entry, among known: [String], skipped: inout [String])
    throws(SettingsError) -> [String: StageRules]
  {
    var stages: [String: StageRules] = [:]
    for (name, line, node) in try pairs(of: entry.value, line: entry.line) {
      guard let id = known.first(where: { $0.lowercased() == name.lowercased() }) else {
        if skipsUnknownWork {
          skipped.append(name)
          continue
        }
        throw error(line, "this topic has no stage \"\(name)\". It has: \(known.joined(separator: ", "))")
      }
      guard stages[id] == nil else { throw error(line, "\"\(id)\" appears twice") }
      if let value = node.scalar?.string, Int(value) != nil {
        throw error(line, "a stage's points need their key. Write: \(id): {points: \(value)}")
      }
      var rules = StageRules()
      for entry in try entries(of: node, line: line, among: CourseSettings.Key.ofStage) {
        switch entry.key {
        case .points: rules.points = try number(entry, in: 0...10_000)
        case .due: rules.due = try date(entry)
        default: rules.isRequired = try yesOrNo(entry)
        }
      }
      stages[id] = rules
    }
    return stages
  }
}
