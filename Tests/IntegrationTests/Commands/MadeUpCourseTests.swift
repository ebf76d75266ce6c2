import Foundation
import Localization
import Runner
import TestSupport
import Testing
import Weeks

@Suite("A course folder in a made-up language")
struct MadeUpCourseTests {
  /// The names in week 0's code and files, and the values that its scenarios and the chart use.
  private static let data: Set<String> = MadeUpLanguage.words(
    in: """
      Cafe Client Server LabKit lab echo echoed order confirmed retry id text item number orders pending message token
      server lastID timerFired receive hello world again tea cake nil none leader follower crashes client user
      """)

  private let language: MadeUpLanguage
  private let course: URL
  private let environment: [String: String]

  init() throws {
    language = try MadeUpLanguage()
    course = try Scratch.folder()
    environment = try ["LAB_COURSE_FILES": language.courseFiles().path]
  }

  /// Runs a command, and expects its output to be translated, apart from data and the words of `quoted`.
  @discardableResult
  private func run(
    _ command: String, status: Int32 = 0, keys: [String] = [], quoting quoted: String = "",
    lastLines: Int = .max
  ) throws -> String {
    let input = keys.joined(separator: "\n")
    let said = try LabProcess.shell(
      "echo '\(input)' | '\(LabProcess.executable.path)' \(command)", in: course, environment: environment)
    let text = (said.errors + said.output).replacing(course.path, with: "").split(separator: "\n").suffix(
      lastLines
    ).joined(separator: "\n")
    #expect(said.status == status && text.contains(/\p{Cyrillic}/), "\(command): \(text)")
    let data = Self.data.union(MadeUpLanguage.words(in: quoted))
    let untranslated = try MadeUpLanguage.untranslated(in: text, data: data)
    #expect(untranslated == [], "\(command)")
    return text
  }

  private func expectTranslatedPages(in name: String) throws {
    let folder = course.appendingPathComponent(".lab/" + name)
    let pages = try FileManager.default.contentsOfDirectory(atPath: folder.path).filter {
      $0.hasSuffix(".html")
    }
    #expect(!pages.isEmpty)
    for page in pages {
      let text = try MadeUpLanguage.text(
        ofPage: String(contentsOf: folder.appendingPathComponent(page), encoding: .utf8))
      let untranslated = try MadeUpLanguage.untranslated(in: text, data: Self.data)
      #expect(untranslated == [], "\(page)")
    }
  }

  private func edit(_ name: String, replacing old: String, with new: String) throws {
    let file = course.appendingPathComponent("week0/Sources/Cafe/\(name).swift")
    let text = try String(contentsOf: file, encoding: .utf8)
    try #require(text.contains(old))
    try text.replacing(old, with: new).write(to: file, atomically: true, encoding: .utf8)
  }

  @Test func `Every command translates its own texts, and none of the student's names`() throws {
    let suite = try #require(Suites.all.first { $0.kind == .introduction })
    try run("start week0 --language ko")
    #expect(
      try run("read", quoting: "manual", lastLines: 3).contains("lab read 0A, lab read 0B, lab read 0C"))
    let hint = try #require(try Handout(suite, .korean).hints(suite.stages[0]).first)
    try run("hint 0A", quoting: hint.title + " " + hint.text)
    try run("test --seed 1", status: 1, quoting: "echo(_:id:to:_:)")

    // The client retries, and the server does not detect duplicates yet.
    for edit in try Walkthrough(Handout(suite, .english).week()).edits.prefix(3) {
      try edit.apply(in: course.appendingPathComponent("week0"))
    }
    #expect(["leader", "follower", "crashes"].allSatisfy { language.translator.catalog[$0] != nil })
    try edit("CafeMessage", replacing: "\"order\"", with: "\"leader\"")
    try edit("Server", replacing: "var orders:", with: "var follower = 0\n  var orders:")
    try edit(
      "Server", replacing: "orders.append(item)",
      with: "orders.append(item); follower += 1; print(\"crashes\")")
    try run("test 0A --seeds 2")
    try run("status")
    #expect(try run("test 0A 0B 0C.once --seed 1", status: 1).contains("leader"))
    #expect(try run("replay", status: 1).contains("crashes"))
    let keys = ["?", "g 1", "n", "n", "p", "x 1", "u", "f", "s 2", "v", "s 1", "l", "o", "b", "z", "q"]
    let steps = try run("replay --step", status: 1, keys: keys)
    #expect(["leader", "follower: ", "crashes"].allSatisfy { steps.contains($0) }, "\(steps)")
    try run("replay --compare", status: 1)
    try run("status")
    try expectTranslatedPages(in: "failures")

    try edit("Server", replacing: "follower += 1", with: "if id > 0 { fatalError(\"follower\") }")
    #expect(try run("test 0C.once --seed 1", status: 1, quoting: "Fatal error").contains("follower"))
  }

  @Test func `A chart and a submission are translated`() throws {
    try run("start week2 --language ko")
    let ring = "Sources/Store/HashRing.swift"
    try Data(contentsOf: LabProcess.repository.appendingPathComponent("Solutions/week2-store/" + ring))
      .write(to: course.appendingPathComponent("week2/" + ring))
    try run("chart")
    try run("chart 2B")
    try expectTranslatedPages(in: "charts")
    try run("submit", status: 64)
    try Data(SampleFiles.submissionForm.utf8).write(to: course.appendingPathComponent("week2/SUBMISSION.md"))
    try run("submit")
  }
}
