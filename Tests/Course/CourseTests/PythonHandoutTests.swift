import CourseFolder
import Curriculum
import Foundation
import Languages
import Localization
import TestSupport
import Testing
import Weeks

@Suite("Handouts in Python")
struct PythonHandoutTests {
  private static let weeks: [String] = Suites.all.map(\.week)

  /// Python's own words, and names that the pages suggest for what the student writes.
  private static let otherNames: Set<String> = [
    "async", "breakpoint", "global", "min", "pp", "last_term", "next_index", "peer", "pre_vote",
    "send_entries",
    "table", "term_at", "voters", "deadline_ms", "is_paused", "on_", "math", "sqrt", "a1", "FORGED", "s1",
    "v0",
  ]

  private func suite(_ week: String) throws -> Suite {
    let python = try #require(ProgrammingLanguages.named("python"))
    return try #require(Suites.all.first { $0.week == week }).written(in: python)
  }

  private func folder(of suite: Suite) -> URL { HandoutPage.labs.appendingPathComponent(suite.folder) }

  private func pages(of suite: Suite, in languages: [CourseLanguage] = CourseLanguage.allCases) throws
    -> [HandoutPage]
  {
    // The page on Kafka quotes Kafka's own names.
    let names =
      (suite.kind == .introduction ? ["README"] : HandoutPage.names(of: suite))
      + suite.essaysInLanguage.filter { $0 != "kafka" }.map { "Handout/\($0)" }
      + suite.stages.map { "Hints/\($0.id)" }
    let stepHints = try suite.stages.filter { try !Handout(suite, .english).steps($0).isEmpty }.map {
      "Hints/\($0.id)-steps"
    }
    return try languages.flatMap { language in
      try (names + stepHints).map { try HandoutPage($0, of: suite, language) }
    }
  }

  private func files(in folder: URL, endingWith suffix: String) throws -> [String] {
    try SourceFiles.all(in: folder).filter { $0.hasSuffix(suffix) }.map {
      try String(contentsOf: folder.appendingPathComponent($0), encoding: .utf8)
    }
  }

  private func matches(of pattern: String, in text: String) throws -> [String] {
    let string = NSString(string: text)
    return try NSRegularExpression(pattern: pattern).matches(
      in: text, range: NSRange(location: 0, length: string.length)
    )
    .map { string.substring(with: $0.range) }
  }

  private func spans(in text: String) throws -> [String] {
    try matches(of: "(?s)```.*?```|`[^`]+`", in: text).filter { !$0.hasPrefix("```") }.map {
      String($0.dropFirst().dropLast())
    }
  }

  @Test(arguments: weeks)
  func `No page, hint or message looks like Swift`(week: String) throws {
    let suite = try suite(week)
    let swift = [
      "<!--|[Ss]wift|LabKit|Sources/|구조체|프로퍼티",
      #"(?<![A-Za-z\\])(nil|struct|mutating|inout|func|Codable|U?Int|[a-z]+[A-Z][A-Za-z]*)(?![A-Za-z])"#,
      #"[ (]`\.[a-z]|\(\.[a-z]|\w:\)|\.count\b"#,
    ].joined(separator: "|")
    for page in try pages(of: suite) {
      #expect(try matches(of: swift, in: page.text.replacing(/\]\(https:[^)]*\)/, with: "")) == [], "\(page)")
      let code = try spans(in: page.text).joined(separator: "\n")
      #expect(try matches(of: #"(?m)^\..*|.*\(.*\w:.*|.*&.*"#, in: code) == [], "\(page)")
    }
    let catalog = try Catalog.entries(in: files(in: folder(of: suite), endingWith: ".po").joined())
    let messages = catalog.flatMap { [$0.key, $0.value] }.map(suite.codeNames.applied)
    #expect(try matches(of: swift, in: messages.joined(separator: " ")) == [])
  }

  @Test(arguments: weeks)
  func `Every name and source file on a page exists`(week: String) throws {
    let suite = try suite(week)
    let (pages, starter) = (try pages(of: suite), suite.codeFolder(in: folder(of: suite)))
    let sources = try [starter, HandoutPage.labs.appendingPathComponent("Python/labkit")].flatMap {
      try files(in: $0, endingWith: ".py")
    }
    let examples = pages.flatMap(\.fences).filter { $0.language == "python" }.map(\.text)
    let steps = LabProcess.repository.appendingPathComponent("Solutions/Steps/python")
    let patches = suite.stages.flatMap {
      (try? files(in: steps.appendingPathComponent($0.id), endingWith: ".patch")) ?? []
    }
    let known = try Self.otherNames.union(
      matches(of: #"\w+"#, in: (sources + examples + patches).joined(separator: "\n")))
    let paths = try SourceFiles.all(in: starter)
    for span in try Set(pages.flatMap { try spans(in: $0.text) }) {
      if span.hasSuffix(".py") || span.hasPrefix("src/") {
        #expect((paths + patches).contains { $0.contains(span) }, "\(span)")
        continue
      }
      // Commands, ids of scenarios and requirements, strings and other files.
      guard
        try matches(of: #"^(lab |pytest|\d\w|B[A-D]\b|week\d|")|^[a-z-]+$|/|\.(md|toml|gz)$"#, in: span)
          .isEmpty
      else { continue }
      #expect(try Set(matches(of: #"[A-Za-z_]\w*"#, in: span)).subtracting(known) == [], "\(span)")
    }
  }

  @Test(arguments: weeks)
  func `The table has no unused name, and Swift's pages have no marker`(week: String) throws {
    let suite = try suite(week)
    let text = try pages(of: suite.written(in: ProgrammingLanguages.standard)).map(\.text).joined()
    let catalog = try Catalog.entries(in: files(in: folder(of: suite), endingWith: ".po").joined())
    let used = try ([text] + catalog.keys).flatMap(spans)
    let labKit = try files(in: HandoutPage.labs.appendingPathComponent("LabKit"), endingWith: ".swift")
      .joined()
    let unused = suite.codeNames.replacements.keys.filter { key in
      key.hasPrefix("@")
        ? !labKit.contains("\"\(key.replacing(/@(.*\/)?/, with: ""))\"") : !used.contains(key)
    }
    #expect(unused == [])
    #expect(try matches(of: "<!--|```python|pytest", in: text) == [])
  }

  @Test(arguments: weeks)
  func `English and Korean have the same code`(week: String) throws {
    let code = try CourseLanguage.allCases.map { language in
      try pages(of: suite(week), in: [language]).flatMap(\.fences).filter(\.isCode)
    }
    #expect(code[0] == code[1])
  }

  @Test func `Python's own page keeps a name that the table replaces elsewhere`() throws {
    let suite = try suite("week2")
    let own = try Data(
      contentsOf: suite.codeFolder(in: folder(of: suite)).appendingPathComponent("Handout/api.md"))
    try #require(suite.codeNames.applied(to: String(decoding: own, as: UTF8.self)).utf8.count != own.count)
    #expect(try Data(Handout(suite, .english).essay("api").utf8) == own)
    #expect(try Starter(suite).files.first { $0.name == "Handout/api.md" }?.contents == own)
  }

  @Test func `Week 0's edits lead from the starter to the solution`() throws {
    let (suite, course) = try (suite("week0"), Course(folder: Scratch.folder()))
    _ = try Course.start(suite, in: course.folder)
    for edit in try Walkthrough(Handout(suite, .english).week()).edits {
      try edit.apply(in: course.folder(of: suite))
    }
    let solution = suite.solutionFolder(in: LabProcess.repository)
    for path in ["src/cafe/client.py", "src/cafe/server.py"] {
      let texts = try [course.folder(of: suite), solution].map {
        try String(contentsOf: $0.appendingPathComponent(path), encoding: .utf8)
      }
      #expect(texts[0] == texts[1])
    }
  }

  @Test(arguments: [
    ("a <!-- swift -->nil<!-- /swift --><!-- python: None -->\nb", "a None\nb"),
    ("a\n<!-- swift -->\nb\n<!-- /swift -->\n<!-- python:\nc\n-->\nd", "a\nc\nd"),
    ("`.value`, `a.value`.value`b`", "`Value`, `a.value`.value`b`"),
    ("a\n<!-- lab: [b](c) -->\n", "a\n[b](c)\n"),
    ("a <!-- swift -->b `.value", "a <!-- swift -->b `.value"),
  ])
  func `Markers select text, and only whole spans are replaced`(page: String, shown: String) throws {
    let suite = try suite("week1")
    #expect(PageRenderer(suite, folder: folder(of: suite)).render(page) == shown)
  }

  @Test func `A message gets Python's names in its template, and never in its data`() throws {
    let text = Text(template: "{0} is `.notLeader`", arguments: [Text(verbatim: "`.notLeader`")])
    let korean = Translator(language: "ko", catalog: ["{0} is `.notLeader`": "{0}: `.notLeader` 응답"])
    let shown = Language.using(names: try suite("week1").codeNames) {
      [text.localized, Language.using(korean) { text.localized }, text.english]
    }
    #expect(
      shown == [
        "`.notLeader` is `NotLeader`", "`.notLeader`: `NotLeader` 응답", "`.notLeader` is `.notLeader`",
      ])
  }
}
