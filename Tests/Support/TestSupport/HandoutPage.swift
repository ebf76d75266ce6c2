import CourseFolder
import Curriculum
import Foundation

/// A page of a week's handout in its programming language, taken apart as far as tests need it.
package struct HandoutPage: CustomStringConvertible {
  package let file: URL
  package private(set) var lines: [String]

  /// The whole page as one string.
  package var text: String { lines.joined(separator: "\n") }
  package var description: String { file.lastPathComponent }

  package static let labs = LabProcess.repository
    .appendingPathComponent("Labs")

  /// "README" or a stage's page, such as "Handout/1A".
  package init(_ name: String, of suite: Suite, _ language: CourseLanguage) throws {
    let folder = Self.labs.appendingPathComponent(suite.folder)
    let own = suite.codeFolder(in: folder).appendingPathComponent(language.fileName(name))
    file =
      FileManager.default.fileExists(atPath: own.path)
      ? own : folder.appendingPathComponent(language.fileName(name))
    lines = PageRenderer(suite, folder: folder).render(try String(contentsOf: file, encoding: .utf8))
      .components(separatedBy: "\n")
  }

  package init(_ stage: Stage, of suite: Suite, _ language: CourseLanguage) throws {
    try self.init("Handout/\(stage.id)", of: suite, language)
  }

  /// The pages of a week: its own, two for each stage, and its reference page and first hour if it has them.
  package static func names(of suite: Suite) -> [String] {
    ["README"] + suite.stages.flatMap { ["Handout/\($0.id)", "Handout/\($0.id)-reference"] }
      + suite.essays.filter(["\(suite.week)-reference", "first-hour"].contains).map { "Handout/\($0)" }
  }

  /// The page with a week's parameters and glossary: its reference page if it has one, and otherwise its own.
  package static func reference(of suite: Suite, _ language: CourseLanguage) throws -> HandoutPage {
    let name = "\(suite.week)-reference"
    return try HandoutPage(suite.essays.contains(name) ? "Handout/\(name)" : "README", of: suite, language)
  }

  // MARK: Parts

  /// A fenced block: what stands behind the fence, and what stands between the fences.
  package struct Fence: Equatable {
    package var language: String
    package var text: String

    /// False for a drawing and for `lab`'s output, which are translated.
    package var isCode: Bool { !["", "text"].contains(language) }
  }

  package var fences: [Fence] {
    var fences: [Fence] = []
    var open: (language: String, lines: [String])?
    for line in lines {
      if line.hasPrefix("```") {
        if let block = open {
          fences.append(Fence(language: block.language, text: block.lines.joined(separator: "\n")))
          open = nil
        } else {
          open = (String(line.dropFirst(3)), [])
        }
      } else {
        open?.lines.append(line)
      }
    }
    return fences
  }

  /// Running text: no headings, tables or fenced blocks. Lines that belong together are joined.
  package var prose: String {
    var isInFence = false
    return lines.filter { line in
      if line.hasPrefix("```") { isInFence.toggle() }
      return !isInFence && !line.hasPrefix("#") && !line.hasPrefix("|") && !line.hasPrefix("```")
    }
    .joined(separator: " ")
  }

  package func headings(ofLevel level: Int) -> [String] {
    let mark = String(repeating: "#", count: level) + " "
    return lines.filter { $0.hasPrefix(mark) }.map { String($0.dropFirst(mark.count)) }
  }

  /// The part under a heading, up to the next one of its level or above.
  package func section(_ heading: String, level: Int = 2) -> HandoutPage? {
    let mark = String(repeating: "#", count: level) + " "
    guard let start = lines.firstIndex(of: mark + heading) else { return nil }
    let isNext = { (line: String) in
      (1...level).contains { line.hasPrefix(String(repeating: "#", count: $0) + " ") }
    }
    let end = lines[(start + 1)...].firstIndex(where: isNext) ?? lines.endIndex
    var section = self
    section.lines = Array(lines[(start + 1)..<end])
    return section
  }

  /// The cells of every row of tables, heads and rules left out.
  package var rows: [[String]] {
    var rows: [[String]] = []
    var wasTable = false
    for line in lines {
      if line.hasPrefix("| ---") {
        // The row before the rule is the head.
        if wasTable { rows.removeLast() }
      } else if line.hasPrefix("|") {
        rows.append(
          line.components(separatedBy: "|").dropFirst().dropLast().map {
            $0.trimmingCharacters(in: .whitespaces)
          })
      }
      wasTable = line.hasPrefix("|")
    }
    return rows
  }
}

/// The numbers in a text, in their order: "1,500 ms or 3" holds 1500 and 3.
package func numbers(in text: String) -> [Int] {
  text.replacing(",", with: "").split { !$0.isASCII || !$0.isNumber }.compactMap { Int($0) }
}
