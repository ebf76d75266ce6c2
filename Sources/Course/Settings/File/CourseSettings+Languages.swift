import Curriculum
import Languages
import Yams

extension CourseSettings {
  /// The programming languages in which a week may be submitted.
  public func languages(of suite: Suite) -> [any ProgrammingLanguage] {
    let accepted = suite.languages.filter { accepts(suite, in: $0) }
    // Only a week that is not part of the course can be left without one.
    return accepted.isEmpty ? suite.languages : accepted
  }

  /// Whether a week is available in a programming language, and may be submitted in it.
  package func accepts(_ suite: Suite, in language: any ProgrammingLanguage) -> Bool {
    let isAllowed = rules(of: suite.week).programmingLanguages?.contains(language.id) ?? true
    return isAllowed && suite.languages.contains { $0.id == language.id }
  }

  /// Throws if a week is available in none of the languages that it accepts.
  func requireLanguage(inEachOf weeks: [CourseWeek], _ reader: SettingsReader) throws(SettingsError) {
    let key = Key.programming_languages.rawValue
    for week in weeks where !week.isMarked {
      guard let accepted = rules(of: week.week).programmingLanguages,
        !accepted.contains(where: week.programmingLanguages.contains)
      else { continue }
      let document = try reader.document()
      let own = document?[Key.weeks.rawValue]?[week.week]?[key]
      let available = week.programmingLanguages.joined(separator: ", ")
      let advice =
        own == nil
        ? "Move the key into the topics that it is for, under \"weeks:\"" : "Write: \(key): [\(available)]"
      throw reader.error(
        (own ?? document?[key])?.mark?.line,
        "\"\(key)\" leaves no language for \(week.week), which is available only in \(available). \(advice)")
    }
  }
}

extension SettingsReader {
  /// The release of each programming language that is listed, by its id.
  func graderVersions(_ entry: Entry) throws(SettingsError) -> [String: LanguageVersion] {
    let example = "\(entry.key): {python: 3.11, swift: 6.2}"
    guard entry.value.mapping != nil else {
      throw error(entry.line, "write the versions like this: \(example)")
    }
    var versions: [String: LanguageVersion] = [:]
    for (name, line, node) in try pairs(of: entry.value, line: entry.line) {
      guard let language = ProgrammingLanguages.named(name) else {
        throw error(
          line,
          "lab has no programming language \"\(name)\""
            + suggestion(name, among: ProgrammingLanguages.all.map(\.id)))
      }
      let text = node.scalar?.string ?? ""
      guard text.wholeMatch(of: /[0-9](\.[0-9]{1,2}){1,2}/) != nil, let version = LanguageVersion(in: text),
        version >= language.minVersion
      else {
        throw error(
          line,
          "\"\(text)\" is not a version of \(language.name) from \(language.minVersion) on. Write it like this: \(example)"
        )
      }
      versions[language.id] = version
    }
    return versions
  }

  /// The ids in a list of programming languages.
  func programmingLanguages(_ entry: Entry) throws(SettingsError) -> [String] {
    let known = ProgrammingLanguages.all.map(\.id)
    let items = entry.value.sequence.map(Array.init) ?? [entry.value]
    let words = items.flatMap { ($0.scalar?.string ?? "").split { $0 == "," || $0.isWhitespace } }.map {
      $0.lowercased()
    }
    guard !words.isEmpty, items.allSatisfy({ $0.scalar != nil }) else {
      throw error(
        entry.line, "list at least one language, like this: \(entry.key): [\(known.joined(separator: ", "))]")
    }
    if let word = words.first(where: { !known.contains($0) }) {
      throw error(entry.line, "lab has no programming language \"\(word)\"" + suggestion(word, among: known))
    }
    return known.filter(words.contains)
  }
}
