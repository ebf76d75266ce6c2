import Curriculum
import Foundation
import Languages
import TestSupport
import Weeks

/// Each run of three lines of code in a solution that its starter does not have, and of the instructor's notes.
struct SolutionPassages {
  /// The file that each passage is from.
  private(set) var sources: [String: String] = [:]

  init() throws {
    // An introduction's handout shows its whole solution.
    for suite in Suites.all.flatMap({ $0.languages.map($0.written) }) where suite.kind != .introduction {
      let starter = suite.codeFolder(in: LabProcess.repository.appendingPathComponent("Labs/\(suite.folder)"))
        .appendingPathComponent(suite.language.layout.sourceFolder)
      let handedOut = Set(try SourceFiles.all(in: starter).flatMap { try Self.passages(in: starter, $0) })
      let solution = suite.solutionFolder(in: LabProcess.repository)
      for path in try SourceFiles.all(in: solution) {
        for passage in try Self.passages(in: solution, path) where !handedOut.contains(passage) {
          sources[passage] = "\(suite.folder)/\(path)"
        }
      }
    }
    let notes = LabProcess.repository.appendingPathComponent("Solutions/Notes")
    for path in try SourceFiles.all(in: notes) {
      for passage in try Self.passages(in: notes, path) { sources[passage] = "Notes/\(path)" }
    }
  }

  /// For each distinct passage that a text has, the file that it is from.
  func sources(ofPassagesIn text: String) -> [String] {
    Set(Self.passages(in: text)).compactMap { sources[$0] }
  }

  private static func passages(in folder: URL, _ path: String) throws -> [String] {
    passages(in: String(decoding: try Data(contentsOf: folder.appendingPathComponent(path)), as: UTF8.self))
  }

  private static func passages(in text: String) -> [String] {
    let lines = text.components(separatedBy: "\n")
      .map { $0.trimmingCharacters(in: [" ", "+"]) }.filter { $0.utf8.count >= 20 && !$0.hasPrefix("//") }
    return lines.indices.dropLast(2).map { lines[$0...$0 + 2].joined(separator: "\n") }
  }
}
