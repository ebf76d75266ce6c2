import CourseFolder
import Foundation
import Languages
import TestSupport
import Testing

struct ProjectTutorialTests {
  // The pages have the same code, so each language of the text and of the code is followed once.
  @Test(arguments: [("swift", CourseLanguage.english), ("python", .korean)])
  func `Each step of the tutorial prints what the page says`(code: String, text: CourseLanguage) throws {
    let file = LabProcess.repository.appendingPathComponent(
      "Labs/Manual/Student/" + text.fileName("project-tutorial"))
    let page = try PageRenderer(#require(ProgrammingLanguages.named(code))).render(
      String(contentsOf: file, encoding: .utf8))
    let project = try NewProject("commit", isPython: code == "python", language: text.rawValue)
    let expected: [Int32] = [0, 0, 1, 1, 0, 1, 0, 0, 1]
    // In Swift, each command compiles a program, so the sample has only the last ones.
    let count = code == "swift" ? Sweep.count(expected.count, in: "week0", sample: 2) : expected.count
    var commandsToSkip = expected.count - count
    var statuses: [Int32] = []
    for block in page.matches(of: /(?s)```(\w+)\n(.*?)```/).dropFirst() {
      let lines = block.2.split(separator: "\n")
      let words = lines[0].components(separatedBy: " ")
      switch block.1 {
      case "diff": for edit in Walkthrough(String(block.0)).edits { try edit.apply(in: project.folder) }
      case "console" where commandsToSkip > 0: commandsToSkip -= 1
      case "console":
        let result = try LabProcess(words.dropFirst(2) + ["--seed", "1"], in: project.folder).wait()
        try #require(lines.dropFirst().allSatisfy(result.screen.contains), "\(lines)\n\(result.output)")
        statuses.append(result.status)
      default: try project.write(String(block.2), to: words[1])
      }
    }
    #expect(statuses == expected.suffix(count))
  }
}
