import Checkers
import CourseFolder
import Curriculum
import Foundation
import LabKit
import Localization
import Runner
import TestSupport
import Testing
import Weeks

/// Whether tables that the suite prescribes are written into the pages instead of compared with them.
private let isUpdating = ProcessInfo.processInfo.environment["LAB_UPDATE_HANDOUTS"] == "1"

@Suite("Handouts", .serialized)
struct HandoutTests {
  /// An introduction's handout is a single walkthrough, with a test of its own.
  private static let suites = Suites.all.filter { $0.kind != .introduction }
  private static let pages = suites.flatMap(\.stages).flatMap { stage in
    CourseLanguage.allCases.map { (stage.id, $0) }
  }
  private static let weeks = suites.map(\.week)
  private static let weeksInEveryLanguage = weeks.flatMap { week in
    CourseLanguage.allCases.map { (week, $0) }
  }
  /// Every page of every week.
  private static let names = suites.flatMap { suite in
    HandoutPage.names(of: suite).map { (suite.week, $0) }
  }

  /// A stage with its week.
  private func find(_ id: String) throws -> (suite: Suite, stage: Stage) {
    let suite = try #require(Suites.all.first { $0.stages.contains { $0.id == id } })
    return (suite, try suite.stage(named: id))
  }

  private func suite(_ week: String) throws -> Suite {
    try #require(Suites.all.first { $0.week == week })
  }

  private static let headings: [CourseLanguage: [String]] = [
    .english: [
      "The story", "The rule", "The contract", "Steps", "Five mistakes", "Two questions",
      "Hours",
      "Scenarios",
    ],
    .korean: ["이야기", "규칙", "계약", "스텝", "다섯 가지 실수", "두 가지 질문", "시간", "시나리오"],
  ]

  private func section(_ number: Int, of page: HandoutPage, _ language: CourseLanguage) throws -> HandoutPage
  {
    let heading = try #require(Self.headings[language]?[number])
    return try #require(page.section(heading), "\(page)")
  }

  private func page(_ id: String, _ language: CourseLanguage) throws -> HandoutPage {
    let (suite, stage) = try find(id)
    return try HandoutPage(stage, of: suite, language)
  }

  private func reference(_ id: String, _ language: CourseLanguage) throws -> HandoutPage {
    try HandoutPage("Handout/\(id)-reference", of: find(id).suite, language)
  }

  // MARK: Form

  @Test("a stage's page has its parts in their order", arguments: pages)
  func order(stage: String, language: CourseLanguage) throws {
    let page = try page(stage, language)
    #expect(page.headings(ofLevel: 1).count == 1)
    #expect(page.headings(ofLevel: 1).first?.hasPrefix("\(stage) ") == true)
    let headings = try #require(Self.headings[language])
    let found = try find(stage)
    // Checked steps need nothing that the rule explains, so they come first.
    let order =
      try Handout(found.suite, language).steps(found.stage).isEmpty
      ? [0, 1, 3, 4, 5, 6] : [0, 3, 1, 4, 5, 6]
    #expect(page.headings(ofLevel: 2) == order.map { headings[$0] })
    #expect(page.text.contains("`lab read \(stage)-reference`"))
    #expect(try reference(stage, language).headings(ofLevel: 2) == [headings[2], headings[7]])
  }

  @Test("each of the five mistakes has its picture, and the story opens with one", arguments: pages)
  func pictures(stage: String, language: CourseLanguage) throws {
    let page = try page(stage, language)
    #expect(try section(0, of: page, language).fences.count == 1)
    let mistakes = try section(4, of: page, language)
    let names = mistakes.headings(ofLevel: 3)
    #expect(names.count == 5)
    for name in names {
      #expect(mistakes.section(name, level: 3)?.fences.count == 1, "\(name)")
    }
  }

  @Test("every rule names its section, and there are two questions", arguments: pages)
  func sources(stage: String, language: CourseLanguage) throws {
    let page = try page(stage, language)
    let rules = try section(1, of: page, language).text.components(separatedBy: "\n- ")
    #expect(rules.count >= 5)
    for rule in rules.dropFirst() {
      #expect(rule.contains(/\d+(\.\d+)*\)|Figure \d+|\(\d|[(;,] ?(thesis|학위 논문)/), "no source: \(rule)")
    }
    let questions = try section(5, of: page, language).lines.filter {
      $0.hasPrefix("1. ") || $0.hasPrefix("2. ")
    }
    #expect(questions.count == 2)
  }

  // MARK: What the suite prescribes

  private static let korean = Translator(
    language: "ko",
    catalog: (["."] + Suites.all.map(\.folder)).reduce(into: [:]) { catalog, folder in
      let file = HandoutPage.labs.appendingPathComponent("\(folder)/Messages/ko.po")
      catalog.merge(Catalog.entries(in: (try? String(contentsOf: file, encoding: .utf8)) ?? "")) { first, _ in
        first
      }
    })

  private func translated(_ text: Text, _ language: CourseLanguage) -> String {
    text.rendered(by: language == .english ? nil : Self.korean)
  }

  private func table(_ rows: [[String]]) -> String {
    ([rows[0], rows[0].map { _ in "---" }] + rows.dropFirst()).map { "| \($0.joined(separator: " | ")) |" }
      .joined(separator: "\n")
  }

  /// Expects a generated block in a page. When updating, it takes the place of its placeholder, or of the table with its header.
  private func expect(_ block: String, as placeholder: String, in page: HandoutPage) throws {
    if isUpdating {
      let header = block.prefix { $0 != "\n" }
      let table = block.components(separatedBy: "\n\n")[0]
      // The file also has the text for other programming languages.
      let parts = try String(contentsOf: page.file, encoding: .utf8).components(separatedBy: "\n\n").map {
        $0.hasPrefix(header) ? $0.replacing($0.trimmingCharacters(in: .newlines), with: table) : $0
      }
      return try parts.joined(separator: "\n\n").replacing(placeholder, with: block).write(
        to: page.file, atomically: true, encoding: .utf8)
    }
    let advice =
      "Put \(placeholder) where a new table belongs, and run: LAB_UPDATE_HANDOUTS=1 Tests/run --quick --filter HandoutTests"
    #expect(page.text.contains(block) && !page.text.contains("{{"), "\(page): \(advice)")
  }

  @Test("the table lists every scenario of the stage with its bound, seeds and points", arguments: pages)
  func scenarios(id: String, language: CourseLanguage) throws {
    let isEnglish = language == .english
    let progress =
      isEnglish ? "progress within \(RaftBounds.progressSeconds) s" : "\(RaftBounds.progressSeconds)초 안에 진행"
    let head =
      isEnglish
      ? ["Scenario", "What it tests", "Bound", "Seeds", "Points"] : ["시나리오", "내용", "기준", "시드", "점수"]
    let rows = try find(id).stage.scenarios.map { scenario in
      let texts = [
        translated(scenario.title, language), scenario.bound.map { translated($0, language) } ?? progress,
      ]
      #expect(isEnglish || texts.allSatisfy { $0.contains(/\p{Hangul}/) }, "\(scenario.id)")
      #expect(
        Set(numbers(in: texts[1])).isSuperset(of: numbers(in: scenario.bound?.english ?? "")),
        "\(scenario.id)")
      return ["`\(scenario.id)`"] + texts + ["\(scenario.seeds)", "\(scenario.points)"]
    }
    try expect(table([head] + rows), as: "{{scenarios}}", in: reference(id, language))
  }

  @Test(arguments: Suites.all.map(\.week), CourseLanguage.allCases)
  func `Every requirement is on the page of its stage`(week: String, language: CourseLanguage) throws {
    let suite = try suite(week)
    #expect(Set(suite.requirements.map(\.id)).count == suite.requirements.count)
    // One without a stage holds from the first stage on.
    let pages = Dictionary(grouping: suite.requirements) {
      suite.kind == .introduction ? "README" : "Handout/\($0.stage ?? suite.stages[0].id)-reference"
    }
    for (name, requirements) in pages {
      let head = language == .english ? ["Requirement", "What the tests check"] : ["요구 사항", "테스트가 검사하는 내용"]
      let rows = requirements.map {
        [
          "`\($0.id)`",
          [$0.sentence, $0.advice].compactMap { $0.map { translated($0, language) } }.joined(separator: " "),
        ]
      }
      #expect(language == .english || rows.allSatisfy { $0[1].contains(/\p{Hangul}/) })
      try expect(table([head] + rows), as: "{{requirements}}", in: HandoutPage(name, of: suite, language))
    }
  }

  @Test("a scenario that is judged over all seeds together has its bands on the page", arguments: pages)
  func bands(id: String, language: CourseLanguage) throws {
    for scenario in try find(id).stage.scenarios {
      guard let pool = scenario.pool else { continue }
      #expect(pool.points == scenario.points)
      #expect(pool.bands.allSatisfy { $0.limits.count == pool.quantities.count })
      let head = ["`\(scenario.id)`"] + pool.bands.indices.map { translated("band \($0 + 1)", language) }
      let rows = pool.quantities.enumerated().map { position, quantity in
        [translated(quantity.title, language)]
          + pool.bands.map { $0.limits[position].map { "\(quantity.isToBeGreat ? "≥" : "≤") \($0)" } ?? "–" }
      }
      let points = [translated("points", language)] + pool.bands.map { "\($0.points)" }
      let seeds =
        language == .english
        ? "`lab test` runs \(scenario.seeds) seeds. The bands are scored only if at least \(pool.leastSeeds) seeds run."
        : "`lab test`는 \(scenario.seeds)회 실행합니다. 구간은 \(pool.leastSeeds)회 이상 실행했을 때만 채점합니다."
      try expect(
        table([head] + rows + [points]) + "\n\n" + seeds, as: "{{bands \(scenario.id)}}",
        in: reference(id, language))
    }
  }

  @Test("a stage's hours are those of the suite", arguments: pages)
  func hours(id: String, language: CourseLanguage) throws {
    let hours = try section(6, of: page(id, language), language)
    #expect(numbers(in: hours.text) == [try find(id).stage.hours])
  }

  @Test(
    "the week's page lists every stage with what it needs, its points and hours",
    arguments: weeksInEveryLanguage)
  func stages(week: String, language: CourseLanguage) throws {
    let suite = try suite(week)
    let page = try HandoutPage("README", of: suite, language)
    let rows = page.rows.filter { $0.count == 5 }
    let expected = suite.stages.map {
      [$0.id, $0.needs.joined(separator: ", "), "\($0.maxPoints)", "\($0.hours)"]
    }
    #expect(rows.map { [$0[0], $0[2], $0[3], $0[4]] } == expected)
    for (row, stage) in zip(rows, suite.stages) {
      let title = try HandoutPage(stage, of: suite, language).headings(ofLevel: 1).first
      #expect(title == "\(stage.id) \(row[1])")
      #expect(row[1] == translated(stage.title, language))
    }
  }

  /// The numbers of each row of the table of the world's numbers.
  private static let worldNumbers: [String: [[Int]]] = {
    let delay = RaftBounds.ordinaryDelayMilliseconds
    let heartbeat = RaftBounds.heartbeatMilliseconds
    return [
      "week1": [
        [delay.lowerBound, delay.upperBound], [heartbeat.lowerBound, heartbeat.upperBound],
        [RaftBounds.longestElectionTimeoutMilliseconds], [RaftBounds.compactionEntries],
        [RaftBounds.progressSeconds],
      ],
      "week2": [
        [delay.lowerBound, delay.upperBound],
        ClockBounds.serverOffsetsMilliseconds.filter { $0 != 0 }.map(abs),
        [ClockBounds.synchronisedMilliseconds], [ClockBounds.jumpMilliseconds],
        [PlacementBounds.balancedKeys, PlacementBounds.balancedNodes],
        [PlacementBounds.leastVirtualNodes], [PlacementBounds.collidingBits],
        [StoreBounds.replicas], [StoreBounds.answerMilliseconds], [StoreBounds.successMilliseconds],
        [StoreBounds.slowMilliseconds.lowerBound, StoreBounds.slowMilliseconds.upperBound],
        [StoreBounds.repairMilliseconds], [StoreBounds.agreementMilliseconds],
        [StoreBounds.manyKeys, StoreBounds.valueBytes, StoreBounds.differingKeys],
        [StoreBounds.exchangedPercent], [StoreBounds.settleMilliseconds], [StoreBounds.manyNodes],
        [StoreBounds.diskPercent.lowerBound, StoreBounds.diskPercent.upperBound],
      ],
      "week3": [
        [delay.lowerBound, delay.upperBound], [LogBounds.partitions], [LogBounds.answerMilliseconds],
        [LogBounds.successMilliseconds], [LogBounds.sessionMilliseconds], [LogBounds.expiryMilliseconds],
      ],
      "byzantine": [
        [delay.lowerBound, delay.upperBound], [ByzantineBounds.maxDelayMilliseconds],
        [ByzantineBounds.timeoutMilliseconds.lowerBound, ByzantineBounds.timeoutMilliseconds.upperBound],
      ],
      "week4": [
        [delay.lowerBound, delay.upperBound], [BreakerSettings().timeoutMilliseconds],
        [BreakerSettings().openMilliseconds],
      ],
    ]
  }()

  @Test("the world's numbers are those of LabKit", arguments: weeksInEveryLanguage)
  func worldNumbers(week: String, language: CourseLanguage) throws {
    let page = try HandoutPage.reference(of: suite(week), language)
    let heading = language == .english ? "Parameters" : "파라미터"
    let rows = try #require(page.section(heading)).rows
    #expect(rows.map { numbers(in: $0[1].components(separatedBy: "(")[0]) } == Self.worldNumbers[week])
  }

  @Test("the text of the pages gives LabKit's numbers", arguments: CourseLanguage.allCases)
  func numbersInProse(language: CourseLanguage) throws {
    #expect(
      numbers(in: try page("1D", language).prose + reference("1D", language).prose).contains(
        RaftBounds.compactionEntries))
    let drift = KeyValueBounds.clockDriftPartsPerMillion / 10_000
    #expect(try (page("1E", language).prose + reference("1E", language).prose).contains("\(drift) %"))
  }

  // MARK: Words

  private func glossary(_ week: String, _ language: CourseLanguage) throws -> [[String]] {
    let page = try HandoutPage.reference(of: suite(week), language)
    return try #require(page.section(language == .english ? "Glossary" : "용어")).rows
  }

  @Test("both languages have the same glossary, in which no word has two translations", arguments: weeks)
  func sameGlossary(week: String) throws {
    let words = try glossary(week, .english)
    let korean = try glossary(week, .korean)
    #expect(korean.map { $0.prefix(2) } == words.map { $0.prefix(2) })
    #expect(
      (words + korean).allSatisfy { $0.count == 3 && $0[2].hasSuffix(".") }, "each term has a definition")
    #expect(words.count >= 12)
    #expect(Set(words.map { $0[0] }).count == words.count)
    #expect(Set(words.map { $0[1] }).count == words.count)
  }

  @Test("every word of the glossary is used in both languages", arguments: weeks)
  func usedWords(week: String) throws {
    let suite = try suite(week)
    for (column, language) in CourseLanguage.allCases.enumerated() {
      let prose = try HandoutPage.names(of: suite)
        .map { try HandoutPage($0, of: suite, language).prose.lowercased() }.joined()
      for word in try glossary(week, language) {
        #expect(prose.contains(word[column].lowercased()), "\(word[column])")
      }
    }
  }

  @Test(
    "a Korean page gives a word of the glossary in both scripts where it first uses it",
    arguments: names.filter { !$0.1.hasSuffix("-reference") })
  func bothScripts(week: String, name: String) throws {
    // A reference page continues its stage's page.
    let prose = try HandoutPage.names(of: suite(week)).filter { $0.hasPrefix(name) }
      .map { try HandoutPage($0, of: suite(week), .korean).prose }.joined(separator: " ").replacing(
        "*", with: "")
    let words = try glossary(week, .korean)
    for word in words {
      // A term may be a part of a longer one, or of another word.
      let alone = words.map { $0[1] }.filter { $0 != word[1] && $0.contains(word[1]) }
        .reduce(prose.replacing(/`[^`]*`/, with: "")) { $0.replacing($1, with: "_") }
      guard !word[1].contains(/[A-Za-z]/), alone.contains(" " + word[1]) else { continue }
      #expect(prose.contains("\(word[1])(\(word[0])"), "\(word[1]) is never followed by (\(word[0]))")
    }
  }

  @Test("Markdown sees where emphasis ends: not between a bracket and a letter", arguments: names)
  func emphasis(week: String, name: String) throws {
    let prose = try HandoutPage(name, of: suite(week), .korean).prose
    let unseen = prose.matches(of: /\*[^*\s`][^*`]*\)\*[가-힣]/).map { String($0.output) }
    #expect(unseen.isEmpty, "write *word*(word), not *word(word)*")
  }

  @Test("the code in both languages is the same", arguments: names)
  func sameCode(week: String, name: String) throws {
    let suite = try suite(week)
    let code = try CourseLanguage.allCases.map { language in
      try HandoutPage(name, of: suite, language).fences.filter(\.isCode)
    }
    #expect(code[0] == code[1])
    let pictures = try CourseLanguage.allCases.map { language in
      try HandoutPage(name, of: suite, language).fences.count { !$0.isCode }
    }
    #expect(pictures[0] == pictures[1])
  }

  @Test("a week's overview says how to hand in, and in which file", arguments: weeksInEveryLanguage)
  func submitting(week: String, language: CourseLanguage) throws {
    let page = try HandoutPage("README", of: try suite(week), language)
    #expect(page.text.contains("`lab submit`"))
    #expect(page.text.contains("`\(week)-submission.tar.gz`"))
  }

  @Test("nothing in a handout needs the network, apart from links to papers", arguments: weeksInEveryLanguage)
  func noNetwork(week: String, language: CourseLanguage) throws {
    let suite = try suite(week)
    for name in HandoutPage.names(of: suite) {
      let text = try HandoutPage(name, of: suite, language).text
      #expect(!text.replacing(/\]\(https:[^)]*\)/, with: "").contains("http"), "\(name)")
    }
  }

  @Test(arguments: ["README", "Handout/swift"])
  func `Week 0 has the same code in both languages`(name: String) throws {
    let suite = Week.week0.suite
    let code = try CourseLanguage.allCases.map {
      try HandoutPage(name, of: suite, $0).fences.filter(\.isCode)
    }
    #expect(code[0] == code[1])
  }

  @Test(arguments: names) func `No page needs the suites' internal terms`(week: String, name: String) throws {
    for language in CourseLanguage.allCases {
      let text = try HandoutPage(name, of: suite(week), language).prose.lowercased()
      #expect(["the audit", "an audit", "0xffffff"].filter { text.contains($0) } == [])
    }
  }

  @Test("a bonus stage counts its points apart")
  func points() {
    #expect(Suites.week1.maxPoints == 100)
    #expect(Suites.week1.maxBonusPoints == 15)
  }
}
