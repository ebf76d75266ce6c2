import CourseFolder
import Curriculum
import Foundation
import Languages
import Localization
import Platform

/// A patch that states its price: the most points that it may keep if it leaves out what a stage teaches, or the least that
/// it must keep if it makes only one mistake.
package struct Shortcut: Sendable {
  /// The direction of a limit. Its raw value begins the header's line.
  package enum Bound: String, Sendable, CaseIterable {
    case atMost = "Keeps at most:"
    case atLeast = "Keeps at least:"
  }

  /// A bound on its points in one stage.
  package struct Limit: Sendable {
    /// The stage.
    package let stage: Stage
    /// The points.
    package let points: Int
    /// Whether these are the most or the least.
    package let bound: Bound
  }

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
      guard own.contains(program), !limits.contains(where: { $0.bound == .atMost }) else {
        return limits.isEmpty ? nil : Shortcut(program: program, limits: limits)
      }
      throw UsageError(
        Text(
          verbatim: "\(patch.path.pathFromCurrentFolder) states no limit. Start it with a line such as: "
            + example(.atMost, in: suite)))
    }
  }

  /// Reads the header's lines of the form "Keeps at most: 1A 6, 1B 0" and "Keeps at least: 1C 8".
  package static func limits(in patch: URL, of suite: Suite) throws -> [Limit] {
    var limits: [Limit] = []
    for (number, untrimmed) in try UnifiedPatch(file: patch).header.enumerated() {
      let line = untrimmed.trimmingCharacters(in: .whitespaces)
      guard let label = line.prefixMatch(of: /keeps at \w+:/.ignoresCase())?.output else { continue }
      func error(_ problem: String) -> UsageError {
        UsageError(Text(verbatim: "\(patch.path.pathFromCurrentFolder):\(number + 1): \(problem)"))
      }
      guard let bound = Bound.allCases.first(where: { $0.rawValue.lowercased() == label.lowercased() }) else {
        throw error("a limit begins with \"\(Bound.atMost.rawValue)\" or \"\(Bound.atLeast.rawValue)\"")
      }
      for part in line.dropFirst(bound.rawValue.count).split(separator: ",", omittingEmptySubsequences: false)
      {
        let words = part.split(whereSeparator: \.isWhitespace)
        guard words.count == 2, let points = Int(words[1]), points >= 0 else {
          throw error("a limit is a stage and its points, as in: " + example(bound, in: suite))
        }
        guard let stage = suite.stages.first(where: { $0.id == words[0] }) else {
          let known = suite.stages.map(\.id).joined(separator: ", ")
          throw error("\(suite.week) has no stage \(words[0].debugDescription). It has: \(known)")
        }
        let limit = Limit(stage: stage, points: points, bound: bound)
        if let problem = problem(with: limit, after: limits) { throw error(problem) }
        limits.append(limit)
      }
    }
    return limits
  }

  private static func problem(with limit: Limit, after earlier: [Limit]) -> String? {
    let stage = limit.stage
    let others = earlier.filter { $0.stage.id == stage.id }
    if others.contains(where: { $0.bound == limit.bound }) { return "\(stage.id) has two limits" }
    let isAlwaysMet = limit.bound == .atMost ? limit.points >= stage.maxPoints : limit.points == 0
    if isAlwaysMet {
      return "\(stage.id) has \(stage.maxPoints) points, so a limit of \(limit.points) checks nothing"
    }
    if limit.points > stage.maxPoints { return "\(stage.id) has only \(stage.maxPoints) points" }
    let contradicts = others.contains { !$0.allows(limit.points) }
    return contradicts ? "the least that it keeps in \(stage.id) is more than the most" : nil
  }

  private static func example(_ bound: Bound, in suite: Suite) -> String {
    suite.stages.prefix(1).map { "\(bound.rawValue) \($0.id) \($0.maxPoints / 2)" }.joined()
  }
}

extension Shortcut.Limit {
  /// Whether a patch may have so many points in the stage.
  func allows(_ kept: Int) -> Bool { bound == .atMost ? kept <= points : kept >= points }
}
