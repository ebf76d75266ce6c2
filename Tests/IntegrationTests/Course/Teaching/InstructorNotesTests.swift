import CourseFolder
import Curriculum
import Foundation
import Languages
import TestSupport
import Testing
import Weeks

struct InstructorNotesTests {
  private func steps(of suite: Curriculum.Suite, in language: CourseLanguage) throws -> [ConsoleStep] {
    let file = LabProcess.repository.appendingPathComponent(
      "Solutions/Notes/" + language.fileName(suite.week))
    let page = try PageRenderer(suite, folder: suite.starterFolder()).render(
      String(contentsOf: file, encoding: .utf8))
    return ConsoleStep.all(in: page)
  }

  private func run(_ step: ConsoleStep, in folder: URL) throws {
    let path = LabProcess.executable.deletingLastPathComponent().path
    try step.requireLines(
      in: LabProcess.shell("PATH='\(path)':$PATH; { \(step.command)\n} 2>&1", in: folder).output)
  }

  /// Both pages have the same commands, so they run once, in a language that alternates between the weeks. Where the pages
  /// show different output, which is a failure's screen, that failure is replayed in the other language.
  @Test(
    arguments: Sweep.cases(Array(Suites.all.indices), unit: { Suites.all[$0].week }, isSampled: { $0 == 0 }),
    0..<2)
  func `A demonstration prints what the notes say`(week: Int, code: Int) throws {
    let suite = Suites.all[week].patchedEditions[code]
    let (own, other): (CourseLanguage, CourseLanguage) =
      (week + code).isMultiple(of: 2) ? (.english, .korean) : (.korean, .english)
    let (english, korean) = try (steps(of: suite, in: .english), steps(of: suite, in: .korean))
    try #require(english.count >= 3)
    try #require(
      korean.map(\.command)
        == english.map { $0.command + ($0.command.hasPrefix("lab demo") ? " --language ko" : "") })
    var folder = try Scratch.folder()
    for (step, translation) in own == .english ? zip(english, korean) : zip(korean, english) {
      if step.command.hasPrefix("cd ") {
        folder = folder.appendingPathComponent(String(step.command.dropFirst(3))).standardizedFileURL
        continue
      }
      try run(step, in: folder)
      guard translation.lines != step.lines else { continue }
      let course = folder.deletingLastPathComponent()
      _ = try Course.start(suite, in: course, language: other)
      let replay = step.command.contains("--shrink-for 0s") ? "lab replay --whole" : "lab replay"
      try run(ConsoleStep(command: replay, lines: translation.lines), in: folder)
      _ = try Course.start(suite, in: course, language: own)
    }
  }

  @Test(arguments: ["mapreduce", "paxos"]) func `lab read shows an exercise's notes`(name: String) throws {
    let folder = try Scratch.folder()
    let pages = try CourseLanguage.allCases.map {
      try LabProcess.run("read", "notes", "--week", name, "--language", $0.rawValue, in: folder)
    }
    #expect(pages.allSatisfy { $0.status == 0 && $0.output.lowercased().contains(name) })
    #expect(pages[0].output != pages[1].output)
  }

  @Test(arguments: Suites.all.map(\.week), CourseLanguage.allCases)
  func `lab read shows the notes, with diagrams that exist`(week: String, language: CourseLanguage) throws {
    let folder = try Scratch.folder()
    let output = try LabProcess.run(
      "read", "notes", "--week", week, "--language", language.rawValue, in: folder,
      environment: ["XDG_CACHE_HOME": folder.path]
    ).output
    let diagrams = output.matches(of: /\/\S*\/pictures\/\S+\.html/).map { String($0.0) }
    // Week 0's demonstration writes its diagrams.
    #expect(output.contains("--week \(week)") && diagrams.isEmpty == (week == "week0"))
    #expect(diagrams.allSatisfy(FileManager.default.fileExists), "\(diagrams)")
  }
}
