import CourseFolder
import Curriculum
import Exercises
import Foundation
import Languages
import Testing
import Weeks

/// Go has no pages of its own, so a new passage in Python would reach its students unnoticed.
struct GoPageTests {
  private let go: any ProgrammingLanguage

  init() throws { go = try #require(ProgrammingLanguages.named("go")) }

  @Test(arguments: ["week0", "week1", "gossip", "mapreduce", "paxos", "shards"], CourseLanguage.allCases)
  func `No page or hint has another language's code`(unit: String, language: CourseLanguage) throws {
    let folder = try #require(ExerciseFolder.installedParent).appendingPathComponent(unit)
    let suite = try (Suites.all.first { $0.week == unit } ?? Curriculum.Suite(ExerciseFolder(folder)))
      .written(in: go)
    let handout = try Handout(suite, language)
    let hints = suite.stages.flatMap { handout.hints($0) + handout.stepHints($0) }.map(\.text)
    let pages = try Starter(suite).files.filter { $0.name.hasSuffix(".md") }.map {
      String(decoding: $0.contents, as: UTF8.self)
    }
    #expect(pages.count >= 2 && !hints.isEmpty)
    let foreign =
      /```python|```swift|<!--|\.py\b|\.swift\b|pytest|NotImplementedError|self\.\w|\bNone\b|dataclass/
    for text in pages + hints { #expect(text.matches(of: foreign).map(\.0) == [], "\(text.prefix(60))") }
  }

  @Test(arguments: [
    ("self.voted_for", "votedFor"), ("context.set_timer(name, 5)", "ctx.SetTimer(name, 5)"),
    ("Role.LEADER", "RoleLeader"), ("Reply(term, success=False)", "Reply{term, Success: false}"),
    ("src/raft/log_entry.py", "internal/raft/log_entry.go"),
    ("lab start week1 --python", "lab start week1 --go"),
    ("1A.elect", "1A.elect"),
  ])
  func `A span in Python is respelled`(span: String, expected: String) {
    #expect(go.spelling(ofBaseSpan: span) == expected)
  }
}
