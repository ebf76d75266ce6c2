import CourseFolder
import Curriculum
import Foundation
import Languages
import Localization
import Platform

/// A patch that leaves out what a stage teaches, with the most points that it may keep.
package struct Shortcut: Sendable {
  /// The most points that it may keep in one stage.
  package struct Limit: Sendable {
    /// The stage.
    package let stage: Stage
    /// The points.
    package let points: Int
  }

  private static let label: String = "Keeps at most:"

  /// The solution with the patch.
  package let program: CourseProgram
  /// Its limits, in the order of its header. There is at least one.
  package let limits: [Limit]

  /// The shortcuts in a suite's language: those in their own folder, and the mutants that state a limit.
  package static func all(of suite: Suite, in repository: URL) throws -> [Shortcut] {
    let designs = Design.all(of: suite, in: repository)
    let own = Design.patches(in: Design.folder("Shortcuts", of: suite, in: repository)).map {
      CourseProgram(design: .reference(of: suite, in: repository), patch: $0)
    }
    return try (own + designs.flatMap(\.mutants)).compactMap { program in
      guard let patch = program.patch else { return nil }
      let limits = try limits(in: patch, of: suite)
      guard limits.isEmpty else { return Shortcut(program: program, limits: limits) }
      guard own.contains(program) else { return nil }
      throw UsageError(
        Text(
          verbatim: "\(patch.path.pathFromCurrentFolder) states no limit. Start it with a line such as: "
            + example(in: suite)))
    }
  }

  /// Reads the header's lines of the form "Keeps at most: 1A 6, 1B 0".
  package static func limits(in patch: URL, of suite: Suite) throws -> [Limit] {
    var limits: [Limit] = []
    for (number, untrimmed) in try UnifiedPatch(file: patch).header.enumerated() {
      let line = untrimmed.trimmingCharacters(in: .whitespaces)
      guard line.lowercased().hasPrefix(label.lowercased()) else { continue }
      func error(_ problem: String) -> UsageError {
        UsageError(Text(verbatim: "\(patch.path.pathFromCurrentFolder):\(number + 1): \(problem)"))
      }
      for part in line.dropFirst(label.count).split(separator: ",", omittingEmptySubsequences: false) {
        let words = part.split(whereSeparator: \.isWhitespace)
        guard words.count == 2, let points = Int(words[1]), points >= 0 else {
          throw error("a limit is a stage and its points, as in: " + example(in: suite))
        }
        guard let stage = suite.stages.first(where: { $0.id == words[0] }) else {
          let known = suite.stages.map(\.id).joined(separator: ", ")
          throw error("\(suite.week) has no stage \(words[0].debugDescription). It has: \(known)")
        }
        guard points < stage.maxPoints else {
          throw error("\(stage.id) has \(stage.maxPoints) points, so a limit of \(points) checks nothing")
        }
        guard !limits.contains(where: { $0.stage.id == stage.id }) else {
          throw error("\(stage.id) has two limits")
        }
        limits.append(Limit(stage: stage, points: points))
      }
    }
    return limits
  }

  private static func example(in suite: Suite) -> String {
    suite.stages.prefix(1).map { "\(label) \($0.id) \($0.maxPoints / 2)" }.joined()
  }
}
