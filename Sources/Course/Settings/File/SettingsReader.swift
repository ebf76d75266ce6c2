import Foundation
import Platform
import Yams

/// Turns a settings file into values, or says in which line it cannot.
package struct SettingsReader {
  struct Entry {
    let key: CourseSettings.Key
    let line: Int?
    let value: Node
  }

  let file: String
  /// Whether an unknown week or stage is skipped, and not an error.
  var skipsUnknownWork: Bool = false
  /// The zone of the due dates; nil if the file names none.
  var courseTimeZone: TimeZone?
  let source: String

  package init(file: String, source: String) {
    self.file = file
    self.source = PastedYAML.cleaned(source)
  }

  package func error(_ line: Int?, _ words: String) -> SettingsError {
    SettingsError(file: file, line: line, words: words)
  }

  package func suggestion(_ word: String, among known: [String]) -> String {
    NearestName.of(word, among: known).map { ". Did you mean: \($0)" }
      ?? ". Available: \(known.joined(separator: ", "))"
  }

  // MARK: Structure

  package func document() throws(SettingsError) -> Node? {
    do { return try compose(yaml: source) } catch let error as YamlError {
      switch error {
      case .scanner(_, let problem, let mark, _), .parser(_, let problem, let mark, _),
        .composer(_, let problem, let mark, _):
        throw self.error(mark.line, "this is not valid YAML: \(advice(forLine: mark.line) ?? problem)")
      case .duplicatedKeysInMapping(let duplicates, _):
        throw self.error(
          nil, "a key appears twice: \(duplicates.map { "\($0)" }.joined(separator: ", "))")
      default: throw self.error(nil, "this is not valid YAML: \(error)")
      }
    } catch {
      throw self.error(nil, "this is not valid YAML: \(error)")
    }
  }

  private func sourceLine(_ number: Int?) -> Substring {
    let lines = source.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
    return number.flatMap { lines.indices.contains($0 - 1) ? lines[$0 - 1] : nil } ?? ""
  }

  private func quoted(_ value: Substring) -> String {
    "\"" + value.replacing("\\", with: "\\\\").replacing("\"", with: "\\\"") + "\""
  }

  /// The usual causes of a syntax error, with the corrected line.
  private func advice(forLine number: Int) -> String? {
    let line = sourceLine(number)
    if line.prefix(while: \.isWhitespace).contains("\t") { return "indent with spaces, not tabs" }
    guard let match = line.wholeMatch(of: /\s*(course|title):\s+([^"'\s].*?)(?:\s\s+#.*|\s*)/) else {
      return nil
    }
    return
      "a value with a colon or a special first character needs quotes. Write: \(match.1): \(quoted(match.2))"
  }

  /// A warning if YAML takes the end of a name for a comment, as in "Lab #1 Raft".
  func commentWarning(_ entry: Entry) -> [String] {
    guard let line = entry.line,
      let match = sourceLine(line).wholeMatch(of: /\s*\w+:\s+(([^"'#\s][^#]*?) #\S.*?)(?:\s\s+#.*|\s*)/)
    else { return [] }
    let words = "\" #\" starts a comment, so the \(entry.key) is \"\(match.2)\". To keep all of it, write: "
    return [error(line, words + "\(entry.key): \(quoted(match.1))").description]
  }

  package func pairs(of node: Node?, line: Int?) throws(SettingsError) -> [(String, Int?, Node)] {
    // A file or a week of comments alone says nothing, which is no mistake.
    guard let node, !(node.scalar.map { ["", "~", "null"].contains($0.string) } ?? false) else { return [] }
    guard let mapping = node.mapping else {
      throw error(node.mark?.line ?? line, "lines of the form \"key: value\" are expected here")
    }
    var pairs: [(String, Int?, Node)] = []
    for (key, value) in mapping {
      guard let name = key.scalar?.string else { throw error(key.mark?.line, "this is not a valid key") }
      guard !pairs.contains(where: { $0.0 == name }) else {
        throw error(key.mark?.line, "\"\(name)\" appears twice")
      }
      pairs.append((name, key.mark?.line, value))
    }
    return pairs
  }

  func entries(
    of node: Node?, line: Int? = nil, among known: [CourseSettings.Key]
  ) throws(SettingsError) -> [Entry] {
    var entries: [Entry] = []
    for (name, line, value) in try pairs(of: node, line: line) {
      guard let key = known.first(where: { $0.rawValue == name }) else {
        if name == CourseSettings.Key.free_days.rawValue {
          throw error(
            line,
            "\"\(name)\" is the number for the whole course, so it belongs at the top level. To limit how many of them "
              + "an assignment may use, write: max_free_days: \(value.scalar?.string.prefix(20) ?? "1")")
        }
        if known == CourseSettings.Key.ofAssignment, let key = CourseSettings.Key(rawValue: name),
          key != .required
        {
          let place =
            CourseSettings.Key.ofWeek.contains(key)
            ? "at the top level, or under a topic" : "at the top level"
          throw error(line, "\"\(name)\" cannot differ between assignments. Set it \(place)")
        }
        if let key = CourseSettings.Key(rawValue: name),
          [.results, .submissions_per_hour, .topics].contains(key)
        {
          throw error(line, "\"\(name)\" applies to the whole course, so it belongs at the top level")
        }
        if ["points", "required"].contains(name) {
          throw error(line, "\"\(name)\" belongs in a stage, under a topic's \"stages:\"")
        }
        if let key = CourseSettings.Key(rawValue: name), CourseSettings.Key.ofWeekAlone.contains(key) {
          throw error(line, "\"\(name)\" belongs in a topic, under \"weeks:\"")
        }
        let place =
          CourseSettings.Key(rawValue: name) == nil
          ? "there is no key" : "this section does not allow the key"
        throw error(line, "\(place) \"\(name)\"" + suggestion(name, among: known.map(\.rawValue)))
      }
      entries.append(Entry(key: key, line: line, value: value))
    }
    return entries
  }

  // MARK: Values

  func read(_ entry: Entry, into rules: inout WeekRules) throws(SettingsError) {
    switch entry.key {
    case .title: rules.title = try text(entry)
    case .due: rules.due = try date(entry)
    case .grace: rules.graceSeconds = try isNone(entry) ? 0 : duration(entry)
    case .percent_a_day: rules.percentADay = try percentage(entry)
    case .max_penalty: rules.maxPenaltyPercent = try isNone(entry) ? 100 : percentage(entry)
    case .hard_stop: rules.hardStopSeconds = try isNone(entry) ? nil : duration(entry)
    case .teams: rules.allowsTeams = try yesOrNo(entry)
    case .counts: rules.counts = try choice(entry)
    case .bonus: rules.addsBonus = try yesOrNo(entry)
    case .seeds: rules.seedsPerScenario = try number(entry, in: 1...1_000_000)
    case .feedback: rules.feedback = try choice(entry)
    case .pictures: rules.showsPictures = try yesOrNo(entry)
    case .programming_languages: rules.programmingLanguages = try programmingLanguages(entry)
    case .max_free_days: rules.maxFreeDays = try number(entry, in: 0...365)
    case .weight: rules.weight = try weight(entry)
    case .course, .time_zone, .free_days, .weeks, .stages, .points, .required, .assignments, .grader_versions,
      .results, .submissions_per_hour, .topics:
      break
    }
  }

  func text(_ entry: Entry) throws(SettingsError) -> String {
    guard let text = entry.value.scalar?.string, !text.isEmpty else {
      throw error(entry.line, "\"\(entry.key.rawValue)\" needs a value on the same line")
    }
    return text
  }

  func number(_ entry: Entry, in range: ClosedRange<Int>) throws(SettingsError) -> Int {
    let text = try text(entry)
    let days =
      [.free_days, .max_free_days].contains(entry.key)
      ? TypedDuration.seconds(text).flatMap { $0 % 86_400 == 0 ? $0 / 86_400 : nil } : nil
    guard let number = Int(text) ?? days, range.contains(number) else {
      throw error(
        entry.line,
        "\"\(entry.key.rawValue)\" must be a whole number from \(range.lowerBound) to "
          + "\(range.upperBound), not \"\(text)\""
      )
    }
    return number
  }

  private func isNone(_ entry: Entry) throws(SettingsError) -> Bool {
    ["never", "none", "no", "없음"].contains(try text(entry).lowercased())
  }

  private func percentage(_ entry: Entry) throws(SettingsError) -> Double {
    let text = try text(entry)
    let match = text.precomposedStringWithCompatibilityMapping.wholeMatch(of: /([0-9.,]+)\s*(%|percent|퍼센트)?/)
    guard let match, let hundredths = Decimals.hundredths(String(match.1.replacing(",", with: "."))),
      hundredths <= 10_000
    else {
      throw error(
        entry.line, "\"\(entry.key)\" must be a percentage from 0 to 100, such as 10 or 2.5%, not \"\(text)\""
      )
    }
    guard match.2 != nil || !(1..<100).contains(hundredths) else {
      throw error(
        entry.line,
        "\"\(entry.key): \(text)\" is ambiguous: it can be a fraction or a percentage. Write \(hundredths)% or \(text)%"
      )
    }
    return Double(hundredths) / 100
  }

  /// Spaces, hyphens and underscores in the value are optional: "at once" means `at_once`.
  func choice<Choice: RawRepresentable<String> & CaseIterable>(
    _ entry: Entry
  ) throws(SettingsError) -> Choice {
    let text = try text(entry)
    func letters(_ text: String) -> String { text.lowercased().filter { !" -_".contains($0) } }
    guard let choice = Choice.allCases.first(where: { letters($0.rawValue) == letters(text) }) else {
      let known = Choice.allCases.map(\.rawValue).joined(separator: ", ")
      throw error(entry.line, "\"\(entry.key.rawValue)\" must be one of \(known), not \"\(text)\"")
    }
    return choice
  }

  func yesOrNo(_ entry: Entry) throws(SettingsError) -> Bool {
    switch try text(entry).lowercased() {
    case "true", "yes", "on", "y", "예": true
    case "false", "no", "off", "n", "아니요", "아니오": false
    case let text: throw error(entry.line, "\"\(entry.key.rawValue)\" must be yes or no, not \"\(text)\"")
    }
  }

  private func duration(_ entry: Entry) throws(SettingsError) -> Int {
    let text = try text(entry)
    guard let seconds = TypedDuration.seconds(text) else {
      throw error(
        entry.line, "\"\(entry.key.rawValue)\" must be a time such as 30 min, 2 h or 3 days, not \"\(text)\"")
    }
    return seconds
  }

  func date(_ entry: Entry) throws(SettingsError) -> Date {
    let text = try text(entry)
    guard let courseTimeZone else {
      throw error(
        entry.line,
        "a due date needs the course's time zone. Add a line at the top, such as: time_zone: Asia/Seoul")
    }
    do { return try TypedDate.parse(text, in: courseTimeZone) } catch {
      throw self.error(entry.line, "\(entry.key): \"\(text)\" \(error)")
    }
  }

  func timeZone(_ entry: Entry) throws(SettingsError) -> TimeZone {
    let text = try text(entry)
    do { return try TypedTimeZone.parse(text) } catch {
      throw self.error(entry.line, "\(entry.key): \"\(text)\" \(error)")
    }
  }
}
