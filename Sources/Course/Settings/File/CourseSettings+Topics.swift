import Platform
import Yams

/// Reads the key `topics`, and applies it to the rules of the weeks, so that no other code has to consult it for points.
extension CourseSettings {
  mutating func readTopics(_ entry: SettingsReader.Entry, among known: WeekStages, _ reader: SettingsReader)
    throws(SettingsError)
  {
    let words = try reader.words(of: entry)
    guard !words.isEmpty else {
      throw reader.error(
        entry.line, "list at least one topic or stage, like this: topics: [1A, 2A]. Or remove the key")
    }
    var list = Topics()
    for (word, line) in words {
      guard let found = Self.topic(named: word, among: known) else {
        guard reader.skipsUnknownWork else { throw reader.unknownTopic(word, at: line, among: known) }
        skippedNames.append(word)
        continue
      }
      if list.names.contains(found.name) {
        throw reader.error(line, "\"topics\" lists \(found.name) twice")
      }
      if let stage = found.stages.first(where: list.stages.contains) {
        throw reader.error(
          line, "\"topics\" lists both \(found.week) and its stage \(stage). Keep only one of them")
      }
      list.append(found.name, stages: found.stages, of: found.week)
    }
    topics = list
  }

  /// Gives rules to exactly the listed units, in which the other stages have no points.
  ///
  /// - Parameter lines: Where the file has each week's own settings.
  mutating func applyTopics(among known: WeekStages, lines: [String: Int], _ reader: SettingsReader) {
    guard let topics else { return }
    for (week, stages) in known {
      var own = rules(of: week)
      let isListed = topics.weeks.contains(week)
      let dropped = stages.filter { !topics.stages.contains($0) }
      let hasWeekSettings = !isListed && (own.due != nil || own.weight != nil)
      let ignored =
        hasWeekSettings ? [week] : dropped.filter { own.stages[$0].map { $0.points != 0 } == true }
      warnings += ignored.map {
        reader.error(lines[week], "\($0) is not among the \"topics\", so its settings have no effect")
          .description
      }
      for id in dropped { own.stages[id] = StageRules(points: 0) }
      weeks[week] = isListed ? own : nil
    }
  }

  /// The stages of an assignment's entry that the course has. Throws if it has none of them.
  func listed(
    _ stages: [String], named word: String, in assignment: String, at line: Int?, _ reader: SettingsReader
  )
    throws(SettingsError) -> [String]
  {
    let listed = stages.filter(lists(stage:))
    guard !listed.isEmpty || topics == nil else {
      throw reader.error(
        line, "\(assignment) has \(word), which is not among the \"topics\". Add it there, or remove it here")
    }
    return listed
  }

  private static func topic(named word: String, among known: WeekStages)
    -> (name: String, week: String, stages: [String])?
  {
    for (week, stages) in known {
      if week == word.lowercased() { return (week, week, stages) }
      if let id = stages.first(where: { $0.lowercased() == word.lowercased() }) { return (id, week, [id]) }
    }
    return nil
  }
}

extension SettingsReader {
  /// The words of a list, or of a line with commas or spaces between them, each with its line.
  fileprivate func words(of entry: Entry) throws(SettingsError) -> [(word: String, line: Int?)] {
    var words: [(word: String, line: Int?)] = []
    for item in entry.value.sequence.map(Array.init) ?? [entry.value] {
      let line = item.mark?.line ?? entry.line
      guard let text = item.scalar?.string else {
        throw error(
          line,
          "\"topics\" takes only names, like this: topics: [1A, 2A]. Due dates belong under \"weeks:\"")
      }
      guard !["~", "null"].contains(text) else { continue }
      words += text.split { $0 == "," || $0.isWhitespace }.map { (String($0), line) }
    }
    return words
  }

  fileprivate func unknownTopic(_ word: String, at line: Int?, among known: CourseSettings.WeekStages)
    -> SettingsError
  {
    let units = known.map(\.week)
    let nearest = NearestName.of(word, among: units + known.flatMap(\.stages))
    let advice = nearest.map { "Did you mean: \($0)" } ?? "The topics are: \(units.joined(separator: ", "))"
    return error(line, "there is no topic or stage \"\(word)\". " + advice)
  }
}
