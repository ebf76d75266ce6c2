import Foundation
import SharedRecords

extension CourseSettings {
  /// The keys that may stand in the file. Those of a week may stand at the top, too, and hold in every week there.
  package enum Key: String, CaseIterable {
    case course, time_zone, free_days, weeks
    case title, due, grace, percent_a_day, hard_stop, counts, bonus, seeds, feedback, pictures, teams
    case weight, stages, points, required
    case assignments, max_penalty, programming_languages, max_free_days, grader_versions
    case results, submissions_per_hour, topics

    static let ofWeekAlone: [Key] = [.title, .due, .weight, .stages]
    static let ofStage: [Key] = [.points, .due, .required]
    static let ofWeek: [Key] =
      ofWeekAlone + [
        .grace, .percent_a_day, .max_penalty, .hard_stop, .counts, .bonus, .seeds, .feedback, .pictures,
        .teams, .programming_languages, .max_free_days,
      ]
    static let ofAssignment: [Key] = [
      .stages, .points, .title, .due, .weight, .grace, .percent_a_day, .max_penalty, .hard_stop, .counts,
      .teams, .max_free_days,
    ]
    static let ofCourse = allCases.filter { !(ofWeekAlone + ofStage).contains($0) }
  }

  /// Reads settings.
  ///
  /// - Parameters:
  ///   - text: YAML, as `example` shows it.
  ///   - file: What the file is called in errors.
  ///   - weeks: The weeks that there are.
  ///   - stages: The ids of their stages, by week.
  ///   - exercises: Those of the weeks that are exercises.
  ///   - skipsUnknownWork: Whether an unknown week or stage is skipped, because its exercise may be missing here.
  ///   - defaultTimeZone: The zone of due dates if the text names none. Without it, that is an error.
  ///
  /// Throws `SettingsError` for anything that means nothing: a key, a value, a week.
  public init(
    _ text: String, file: String, weeks: [String], stages: [String: [String]] = [:], exercises: [String] = [],
    skipsUnknownWork: Bool = false, defaultTimeZone: TimeZone? = nil
  )
    throws(SettingsError)
  {
    self.init()
    var reader = SettingsReader(file: file, source: text)
    reader.skipsUnknownWork = skipsUnknownWork
    let entries = try reader.entries(of: reader.document(), among: Key.ofCourse)
    let known: WeekStages = weeks.map { ($0, stages[$0] ?? []) }
    // The time zone first, for dates mean nothing without it.
    reader.courseTimeZone = try entries.first { $0.key == .time_zone }.map(reader.timeZone) ?? defaultTimeZone
    timeZone = reader.courseTimeZone ?? timeZone
    for entry in entries {
      switch entry.key {
      case .course:
        course = try reader.text(entry)
        warnings += reader.commentWarning(entry)
      case .free_days: freeDays = try reader.number(entry, in: 0...365)
      case .grader_versions: graderVersions = try reader.graderVersions(entry)
      case .results: results = try reader.choice(entry) as ResultTiming
      case .submissions_per_hour: submissionsPerHour = try reader.number(entry, in: 1...1_000)
      case .topics: try readTopics(entry, among: known, reader)
      case .time_zone, .weeks, .assignments: break
      default: try reader.read(entry, into: &rules)
      }
    }
    let mapping = entries.first { $0.key == .weeks }
    var weekLines: [String: Int] = [:]
    for (week, line, node) in try reader.pairs(of: mapping?.value, line: mapping?.line) {
      if skipsUnknownWork, !weeks.contains(week) {
        skippedNames.append(week)
        continue
      }
      guard weeks.contains(week) else {
        throw reader.error(line, "there is no topic \"\(week)\"" + reader.suggestion(week, among: weeks))
      }
      var own = rules
      for entry in try reader.entries(of: node, line: line, among: Key.ofWeek) {
        try reader.read(entry, into: &own)
        if entry.key == .title { warnings += reader.commentWarning(entry) }
        if entry.key == .stages {
          own.stages = try reader.stages(
            entry, among: stages[week] ?? [], skipped: &skippedNames)
        }
        if entry.key == .weight { try checkKind(of: own.weight, at: entry, reader) }
      }
      self.weeks[week] = own
      weekLines[week] = line
    }
    applyTopics(among: known, lines: weekLines, reader)
    if let entry = entries.first(where: { $0.key == .assignments }) {
      try readAssignments(entry, stages: known, exercises: exercises, reader)
    }
  }

  private var allRules: [WeekRules] { weeks.values + assignments.map(\.rules) }

  func checkKind(of weight: Weight?, at entry: SettingsReader.Entry, _ reader: SettingsReader)
    throws(SettingsError)
  {
    guard let weight, weight.hundredths > 0,
      allRules.contains(where: {
        $0.weight?.isPercentage == !weight.isPercentage && $0.weight?.hundredths != 0
      })
    else { return }
    throw reader.error(entry.line, "write all weights as percentages, or none of them")
  }

  /// Reads the settings for a course's weeks, and warns about weights that may not be what their author meant.
  public init(
    _ text: String, file: String, course: [CourseWeek], skipsUnknownWork: Bool = false,
    defaultTimeZone: TimeZone? = nil
  )
    throws(SettingsError)
  {
    try self.init(
      text, file: file, weeks: course.map(\.week),
      stages: Dictionary(uniqueKeysWithValues: course.map { ($0.week, $0.stages.map(\.id)) }),
      exercises: course.filter(\.isExercise).map(\.week), skipsUnknownWork: skipsUnknownWork,
      defaultTimeZone: defaultTimeZone)
    let weeks = graded(course)
    try requireLanguage(inEachOf: weeks, SettingsReader(file: file, source: text))
    guard allRules.contains(where: { $0.weight != nil }) else { return }
    let schedule = Schedule(self, weeks: course)
    let total = CourseTotal(schedule)
    let unit = total.weightedItems.contains { $0.kind == .assignment } ? "assignment" : "week"
    if let bonus = schedule.assignments.first(where: { item in
      item.maxPoints == 0 && item.rules.weight != nil && assignments.contains { $0.name == item.name }
    }) {
      throw SettingsError(
        file: file, line: nil,
        words:
          "\(bonus.name) has only bonus stages, so it cannot have a weight. Remove that, or make a stage required"
      )
    }
    guard let shares = total.shares(of: total.weightedItems) else {
      // The work that has a weight may be what is missing.
      guard skippedNames.isEmpty else { return }
      throw SettingsError(
        file: file, line: nil, words: "at least one \(unit) with required points needs a weight above 0")
    }
    if total.weightedItems.contains(where: { $0.rules.weight == nil }) {
      warnings.append("\(file) has no weight for some \(unit)s. The shares of the total are: \(shares)")
    }
  }

  /// The weeks of a course as these settings shape them, then the work that a person marks.
  public func graded(_ course: [CourseWeek]) -> [CourseWeek] {
    listed(in: course.filter { !$0.isMarked }).map { $0.following(self) }
      + assignments.compactMap(CourseWeek.init(marked:))
  }

  private func listed(in course: [CourseWeek]) -> [CourseWeek] {
    guard let topics else { return course.filter { !$0.isOptional || weeks[$0.week] != nil } }
    // A topic without points, such as a warm-up, would be an empty column.
    return topics.weeks.compactMap { name in course.first { $0.week == name } }.filter { week in
      week.stages.contains { rules(of: week.week).worth(of: $0).points > 0 }
    }
  }
}
