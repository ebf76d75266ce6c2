import Curriculum
import Diagnosis
import Stories
import TerminalOutput
import TestSupport
import Testing
import WeekDiagrams
import Weeks

struct MadeUpLanguageTests {
  private static let language: Result<MadeUpLanguage, any Error> = Result { try MadeUpLanguage() }

  /// Renders a value in the made-up language, and returns the lines that were not translated.
  private func untranslated(_ value: Any, render: () throws -> String) throws -> [String] {
    let language = try Self.language.get()
    return try MadeUpLanguage.untranslated(
      in: Language.using(language.translator, render), data: language.data(in: value))
  }

  private func page(of picture: RunPicture) throws -> String {
    try MadeUpLanguage.text(ofPage: SpaceTimeDiagram.html(picture))
  }

  @Test func `The check finds an unknown template and prose in an argument, but accepts a name`() throws {
    let (name, prose) = ("leader", "this is the last event")
    let texts: [Text] = ["building \(name)", "juggling \(name)", "building \(prose)"]
    #expect(try texts.map { text in try untranslated(text) { text.localized }.count } == [0, 1, 1])
  }

  private static let failures = StudentCase.all.filter(\.hasStoredTrace)

  /// The sample has each week's first failure.
  @Test(
    arguments: Sweep.cases(failures, unit: \.program.week) { failure in
      failures.first { $0.program.week == failure.program.week }?.testDescription == failure.testDescription
    })
  func `A stored failure's screen and page are translated`(failure: StudentCase) throws {
    let stored = try StoredTrace(contentsOf: failure.file("trace.gz"))
    let story = try failure.story(of: stored.replay(failure), stored.experiments)
    let picture = try #require(story.picture)
    let lines = try untranslated(story) {
      try (story.lines(columns: 100).map(\.text) + [page(of: picture)]).joined(separator: "\n")
    }
    #expect(Array(lines.prefix(10)) == [])
  }

  @Test(arguments: Sweep.units(Suites.all.map(\.week), sample: "week1"))
  func `The diagrams of a week's mistakes are translated`(week: String) throws {
    let suite = try #require(Suites.all.first { $0.week == week })
    for mistake in try suite.stages.flatMap({ try MistakePicture.all(of: $0, in: suite) }) {
      let lines = try untranslated(mistake.trace.picture) { try page(of: mistake.trace.picture) }
      #expect(Array(lines.prefix(10)) == [], "\(mistake.page)")
    }
  }
}
