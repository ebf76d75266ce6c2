import Languages
import Runner
import Settings
import Testing
import Weeks

@Suite("Settings and limits per programming language")
struct LanguageSettingsTests {
  private func read(_ text: String) throws -> CourseSettings {
    let swiftOnly = CourseWeek(week: "week9", title: "Swift only", maxPoints: 1)
    return try CourseSettings(
      text, file: "course.yaml", course: Suites.all.map(CourseWeek.init) + [swiftOnly])
  }

  @Test func `A week overrides the course, for students and the autograder too`() throws {
    #expect(try read("").languages(of: Suites.week1).map(\.id) == ["swift", "python", "go"])
    let settings = try read(
      "programming_languages: Swift\nweeks:\n  week1:\n    programming_languages: [python]\n")
    #expect(try read(settings.publicText).languages(of: Week.week0.suite).map(\.id) == ["swift"])
    for text in try [settings.publicText, settings.autograderText(for: SampleClass.week1)] {
      #expect(try read(text).languages(of: Suites.week1).map(\.id) == ["python"])
    }
  }

  @Test(arguments: [
    ("programming_languages: [pyton]", 1, "Did you mean: python"),
    ("programming_languages: ko", 1, "no programming language \"ko\""),
    ("programming_languages: []", 1, "at least one language"),
    ("teams: no\nprogramming_languages: [python]", 2, "week9, which is available only in swift. Move"),
    ("weeks:\n  week9:\n    programming_languages: python", 3, "no language for week9"),
  ])
  func `A mistake is reported with its line`(text: String, line: Int, words: String) throws {
    let error = try #require(throws: SettingsError.self) { try read(text) }
    #expect(error.line == line && error.description.contains(words), "\(error)")
  }

  @Test func `Python has the time limits that the manual states`() throws {
    let limits = GradingLimits(language: try #require(ProgrammingLanguages.named("python")))
    #expect(limits.scenarioProcessorTime == .seconds(300) && limits.searchProcessorTime == .seconds(75 * 60))
    #expect(limits.submissionWallTime == GradingLimits().submissionWallTime * 5)
  }
}
