import Foundation
import Localization
import Testing
import Weeks

@Suite("The message catalogs")
struct TranslationTests {
  /// Where the messages on a student's path come from, apart from the weeks.
  private static let runnerSources = [
    "Sources/Reports",
    "Sources/Sessions",
    "Sources/Runner",
    "Sources/Checkers",
    "Sources/Weeks/Shared",
    "Sources/Weeks/Maturity.swift",
    "Labs/LabKit/Sources/LabKit/Node",
    "Sources/Platform/Toolchain/ForbiddenSymbols.swift",
    "Sources/lab/Student/ChartCommand.swift",
    "Sources/lab/Student/HintCommand.swift",
    "Sources/lab/Student/ReplayCommand.swift",
    "Sources/lab/Student/StartCommand.swift",
    "Sources/lab/Student/StatusCommand.swift",
    "Sources/lab/Student/SubmitCommand.swift",
    "Sources/lab/Student/TestCommand.swift",
    "Sources/lab/Lab+Names.swift",
    "Sources/Submissions/Packing",
    "Sources/Exports/Feedback/StudentFeedback+Markdown.swift",
    "Sources/Exports/Feedback/StudentFeedback.swift",
    "Sources/Exports/Feedback/StudentFeedback+Page.swift",
    "Sources/Exports/Feedback/GradeExplanation.swift",
    "Sources/Grades/Policy",
    "Sources/Grades/PartGrade.swift",
    "Sources/Grades/TimeWords.swift",
    "Sources/Grader/Running/SubmissionGrader.swift",
    "Sources/lab/Student/ReadCommand.swift",
  ]

  private static let catalogs: [(String, [String])] =
    [("Labs", runnerSources)]
    + Suites.all.map { suite in
      let module = "Weeks/" + suite.week.capitalized
      return ("Labs/" + suite.folder, ["Sources/" + module, "Labs/LabKit/Sources/LabKit/" + module])
    }

  private func catalog(in folder: String) throws -> [String: String] {
    try Catalog.entries(in: SourceFile.text(of: folder + "/Messages/ko.po"))
  }

  @Test(arguments: catalogs)
  func `Every message has a Korean translation`(folder: String, sources: [String]) throws {
    let catalog = try catalog(in: folder)
    let messages = try sources.flatMap { try SourceFile.paths(in: $0, endingWith: ".swift") }
      .flatMap { try SwiftLiterals.messages(in: SourceFile.text(of: $0)) }.filter(SwiftLiterals.isProse)
    #expect(messages.count > 10)
    #expect(
      Set(messages.filter { catalog[$0] == nil }).sorted() == [], "add them to \(folder)/Messages/ko.po")
    for (english, korean) in catalog where korean.contains("{") {
      let known = english.matches(of: /\{(\d+)/).map(\.1)
      #expect(korean.matches(of: /\{(\d+)/).allSatisfy { known.contains($0.1) }, "\(english)")
    }
  }

  @Test func `Every text of the failure page has a Korean translation`() throws {
    let catalog = try catalog(in: "Labs")
    let script = try ["space-time", "node-contents"].map { try SourceFile.text(of: "Labs/Pages/\($0).js") }
      .joined().matches(of: /\bt\("([^"]+)"/).map {
        String($0.1)
      }
    #expect(script.count > 30)
    #expect(script.filter { catalog[$0] == nil } == [])
  }
}
