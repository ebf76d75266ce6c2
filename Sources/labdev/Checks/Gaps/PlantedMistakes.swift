import Builds
import CourseFolder
import Curriculum
import Foundation
import Platform
import Verification

/// Which of a design's mutants makes each common mistake of the handouts, such as `1C.3`.
///
/// A patch says so in its header, or `mistakes.tsv` does. There, a mistake may have `none: REASON` in place of a mutant.
package struct PlantedMistakes {
  /// By mistake.
  package private(set) var mutants: [String: CourseProgram] = [:]
  /// The mistakes that cannot be made in this design, or that do no harm there.
  package private(set) var inapplicable: Set<String> = []
  private let listed: [String]

  /// Every stage's handout has so many, which `HandoutTests` checks.
  private static let perStage: Int = 5

  /// The mistakes that have neither a mutant nor a reason.
  package var missing: [String] { listed.filter { mutants[$0] == nil && !inapplicable.contains($0) } }

  /// Reads a design's patches and table.
  package init(in design: Design, of suite: Suite) throws {
    listed =
      suite.kind == .introduction
      ? [] : suite.stages.flatMap { stage in (1...Self.perStage).map { "\(stage.id).\($0)" } }
    let all = design.mutants
    for mutant in all {
      guard let patch = mutant.patch, let (stage, number) = try UnifiedPatch(file: patch).mistake else {
        continue
      }
      mutants["\(stage).\(number)"] = mutant
    }
    let table = design.mutantFolder.appendingPathComponent("mistakes.tsv")
    for row in try TableRow.all(in: table, columns: ["mistake", "mutant or \"none: REASON\""]) {
      let (mistake, name) = (row.cells[0].uppercased(), row.cells[1])
      guard listed.contains(mistake) else {
        throw LabError("\(row.location): the handouts of \(suite.week) have no mistake \(mistake)")
      }
      if name.hasPrefix("none: ") {
        inapplicable.insert(mistake)
      } else if let mutant = all.first(where: { $0.patch?.lastPathComponent == name + ".patch" }) {
        mutants[mistake] = mutant
      } else {
        throw LabError("\(row.location): there is no \(name).patch in that folder")
      }
    }
  }
}

extension Verifier {
  /// The selected mutants that make one of the handouts' common mistakes.
  func plantedMistakes(of suite: Suite) throws -> [CourseProgram] {
    let all = try designs(of: suite).flatMap { design in
      design.mutants.filter(Set(try PlantedMistakes(in: design, of: suite).mutants.values).contains)
    }
    return try select(all, named: \.name, kind: "mutant", suite)
  }
}
