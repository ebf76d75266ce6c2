import Builds
import CourseFolder
import Curriculum
import Diagnosis
import Foundation
import Languages
import Platform
import TestSupport
import Testing
import WeekDiagrams
import Weeks

@Suite("A Korean course folder")
struct KoreanTests {
  private static let functionWords: Set<Substring> = [
    "the", "a", "an", "is", "are", "was", "has", "had", "of", "to", "in", "and", "not", "no", "for", "from",
    "with", "it", "by",
  ]

  /// What nodes send and name is their own: quoted values, and a message's detail after its kind.
  private static var data: Regex<Substring> { /"[^"]*"|&quot;.*?&quot;|[a-zA-Z] \([^)]*\)?/ }

  /// The lines with two English words in a row, one of which only prose has.
  private func english(in text: String) -> [Substring] {
    // A regular expression is compiled each time that it is created.
    let data = Self.data
    return text.split(separator: "\n").filter { line in
      // The regular expression is slow, and few lines need it.
      let runs = line.lowercased().utf8.split { !(97...122).contains($0) }.map(Substring.init)
      guard runs.contains(where: Self.functionWords.contains) else { return false }
      let words = line.replacing(data, with: " ").lowercased().split(separator: " ")
      return zip(words, words.dropFirst()).contains { first, second in
        (first + second).utf8.allSatisfy { (97...122).contains($0) }
          && (Self.functionWords.contains(first) || Self.functionWords.contains(second))
      }
    }
  }

  /// The text that a page shows: what is between its tags, and the descriptions in its data.
  private func shown(inPage file: URL) throws -> String {
    let pieces = try String(contentsOf: file, encoding: .utf8).pieces(around: "<script")
    let markup = pieces[0].pieces(around: "</style>").last ?? ""
    // The script shows nothing of `facts`, which is in the markup already.
    let parts = pieces.filter { $0.contains("id=\"picture\"") }.joined().pieces(around: "\"facts\":")
    let data = parts[0] + (parts.last?.pieces(around: "\"faults\":").last ?? "")
    func values(of key: String) -> [String] {
      data.pieces(around: "\\\"").joined(separator: "&quot;").pieces(around: key).dropFirst().map {
        String($0.prefix { $0 != "\"" })
      }
    }
    // The names of messages and timers are code.
    let labels = Set(values(of: "\"label\":\"")).filter {
      $0.contains(" ") && $0.allSatisfy(\.isASCII) && $0.count < 30
    }
    let descriptions = ["\"words\":\"", "\"note\":\"", "\"notes\":[\"", "\"logChange\":\""].flatMap(
      values(of:))
    return
      (markup.pieces(around: "<").map { String($0.drop { $0 != ">" }.dropFirst()) }
      + Set(descriptions).map { labels.reduce($0) { $0.pieces(around: $1).joined(separator: "x") } })
      .joined(separator: "\n")
  }

  /// Puts the solution into the course with the mutant of the week's first diagram, and returns that diagram's run.
  private func plantMutant(of suite: Curriculum.Suite, in course: URL) throws -> FailureTrace {
    let mistake = try #require(
      try MistakePicture.all(of: suite.stages[suite.week == "week2" ? 2 : 0], in: suite).first)
    let patches = LabProcess.repository.appendingPathComponent("Tests/Mutants/\(suite.week)")
    let patch = try SourceFiles.all(in: patches).filter { $0.hasSuffix(".patch") }
      .map { try UnifiedPatch(file: patches.appendingPathComponent($0)) }
      .first { $0.mistake?.stage == mistake.stage && $0.mistake?.number == mistake.number }
    let solution = LabProcess.repository.appendingPathComponent("Solutions/\(suite.folder)")
    var files = try Dictionary(
      uniqueKeysWithValues: SourceFiles.all(in: solution).map {
        try ($0, Data(contentsOf: solution.appendingPathComponent($0)))
      })
    try #require(patch).apply(to: &files)
    for (path, data) in files { try data.write(to: course.appendingPathComponent("\(suite.week)/\(path)")) }
    return mistake.trace
  }

  @Test func `The footer of lab read keeps its commands`() throws {
    let output = try LabProcess.run("read", "week2", "--language", "ko", in: Scratch.folder()).output
    let footer = output.split(separator: "\n").suffix(3)
    #expect(footer.allSatisfy { $0.contains(/\p{Hangul}/) })
    #expect(footer.first?.contains("lab read 2A, lab read 2B, ") == true, "\(footer)")
  }

  @Test(arguments: Sweep.units(Suites.all.filter { $0.kind != .introduction }.map(\.week), sample: "week1"))
  func `A mutant's failure has no English sentence on the screen or on a page`(week: String) throws {
    let suite = try #require(Suites.all.first { $0.week == week })
    let course = try Scratch.folder()
    func run(_ arguments: [String]) throws -> Int32 {
      let said = try LabProcess(arguments, in: course).wait()
      #expect((said.output + said.errors).contains(/\p{Hangul}/), "\(arguments)")
      #expect(english(in: said.output + said.errors) == [], "\(arguments)")
      return said.status
    }
    #expect(try run(["start", week, "--language", "ko"]) == 0)
    let failing = try plantMutant(of: suite, in: course)
    #expect(try run(["test", failing.scenario, "--seed", failing.seed, "--shrink-for", "1s"]) == 1)
    #expect(try run(["replay"]) == 1)
    for command in ["status", "chart", "submit"] { _ = try run([command]) }
    let hidden = course.appendingPathComponent(".lab")
    let pages = try SourceFiles.all(in: hidden).filter { $0.hasSuffix(".html") }
    #expect(pages.contains { $0.hasPrefix("failures/") } && pages.contains { $0.hasPrefix("pictures/") })
    for page in pages {
      let lines = try english(in: shown(inPage: hidden.appendingPathComponent(page)))
      #expect(lines == [], "\(page)")
    }
  }
}
