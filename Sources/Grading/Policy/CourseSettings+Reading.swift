import Foundation

extension CourseSettings {
  /// The keys that may stand in the file. Those of a week may stand at the top, too, and hold in every week there.
  package enum Key: String, CaseIterable {
    case course, time_zone, free_days, weeks
    case title, due, grace, percent_a_day, hard_stop, counts, bonus, seeds, feedback, pictures, teams

    static let ofWeekAlone: [Key] = [.title, .due]
    static let ofWeek: [Key] =
      ofWeekAlone + [
        .grace, .percent_a_day, .hard_stop, .counts, .bonus, .seeds, .feedback, .pictures, .teams,
      ]
    static let ofCourse = allCases.filter { !ofWeekAlone.contains($0) }
  }

  /// Reads settings.
  ///
  /// - Parameters:
  ///   - text: YAML, as `example` shows it.
  ///   - file: What the file is called in errors.
  ///   - weeks: The weeks that there are.
  ///
  /// Throws `SettingsError` for anything that means nothing: a key, a value, a week.
  public init(_ text: String, file: String, weeks: [String]) throws(SettingsError) {
    self.init()
    let reader = SettingsReader(file: file, source: text)
    let entries = try reader.entries(of: reader.document(text), among: Key.ofCourse)
    // The time zone first, for dates mean nothing without it.
    for entry in entries where entry.key == .time_zone { timeZone = try reader.timeZone(entry) }
    for entry in entries {
      switch entry.key {
      case .course:
        course = try reader.text(entry)
        warnings += reader.commentWarning(entry)
      case .free_days: freeDays = try reader.number(entry, in: 0...365)
      case .time_zone, .weeks: break
      default: try reader.read(entry, into: &rules, timeZone: timeZone)
      }
    }
    guard let mapping = entries.first(where: { $0.key == .weeks }) else { return }
    for (week, line, node) in try reader.pairs(of: mapping.value, line: mapping.line) {
      guard weeks.contains(week) else {
        throw reader.error(line, "there is no week \"\(week)\"" + reader.suggestion(week, among: weeks))
      }
      var own = rules
      for entry in try reader.entries(of: node, line: line, among: Key.ofWeek) {
        try reader.read(entry, into: &own, timeZone: timeZone)
        if entry.key == .title { warnings += reader.commentWarning(entry) }
      }
      self.weeks[week] = own
    }
    if !entries.contains(where: { $0.key == .time_zone }),
      self.weeks.values.contains(where: { $0.due != nil })
    {
      warnings.append(
        "\(file) has due dates but no time zone, so UTC is assumed. Add a line such as: time_zone: Asia/Seoul"
      )
    }
  }
}
