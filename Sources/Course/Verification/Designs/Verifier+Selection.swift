import Builds
import Curriculum
import Foundation
import Languages
import Platform
import Runner

/// The programs that `--design`, `--only` and `--shard` select.
extension Verifier {
  /// All of a week's designs, or the one that was named.
  package func designs(of suite: Suite) throws -> [Design] {
    let all = Design.all(of: suite, in: try SolutionCourse.repository())
    guard let design else { return all }
    guard let named = all.first(where: { $0.name == design }) else {
      throw UsageError(
        "\(suite.week) has no design \(design). It has: \(all.map(\.name).joined(separator: ", "))")
    }
    return [named]
  }

  /// The selected mutants of the selected designs.
  package func mutants(of suite: Suite) throws -> [CourseProgram] {
    try select(designs(of: suite).flatMap(\.mutants), named: \.name, kind: "mutant", suite)
  }

  /// The correct programs besides the reference solution: its variants, and the other designs.
  package func variants(of suite: Suite, allowingNone: Bool = false) throws -> [CourseProgram] {
    let all = try allVariants(of: suite)
    if all.isEmpty, allowingNone { return [] }
    return try select(all, named: \.name, kind: "variant", suite)
  }

  func allVariants(of suite: Suite) throws -> [CourseProgram] {
    try designs(of: suite).flatMap { design in
      guard design.isReference else { return [CourseProgram(design: design)] }
      return try allPatches("Variants", suite).map { CourseProgram(design: design, patch: $0) }
    }
  }

  /// The selected patches of the reference solution in a folder of `Tests`.
  package func patches(_ folder: String, _ suite: Suite) throws -> [URL] {
    try select(
      allPatches(folder, suite), named: { $0.deletingPathExtension().lastPathComponent }, kind: "patch", suite
    )
  }

  private func allPatches(_ folder: String, _ suite: Suite) throws -> [URL] {
    let place = Design.folder(folder, of: suite, in: try SolutionCourse.repository())
    guard FileManager.default.fileExists(atPath: place.path) else { return [] }
    return try SourceFiles.all(in: place).filter { $0.hasSuffix(".patch") }.map {
      place.appendingPathComponent($0)
    }
  }

  /// The items that `--only` and `--shard` select. Throws if there are none.
  package func select<Item>(_ items: [Item], named name: (Item) -> String, kind: String, _ suite: Suite)
    throws -> [Item]
  {
    let parts = only?.split(separator: ",").map { $0.trimmingCharacters(in: .whitespaces) } ?? []
    func matches(_ item: Item, _ part: String) -> Bool { (name(item) + ".patch").contains(part) }
    if let unknown = parts.first(where: { part in !items.contains { matches($0, part) } }) {
      throw UsageError(
        "no \(kind) of \(suite.week) has \"\(unknown)\" in its name; --only takes part of a patch's name")
    }
    let named = items.filter { item in parts.isEmpty || parts.contains { matches(item, $0) } }
    let chosen = shard?.part(of: named) ?? named
    guard !chosen.isEmpty else { throw UsageError("these options select no \(kind) of \(suite.week)") }
    return chosen
  }
}
