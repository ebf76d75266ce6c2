import Builds
import Curriculum
import Foundation
import Languages
import Runner
import TerminalOutput
import Verification

extension Verifier {
  /// What one design needed of what a scenario bounds.
  private struct Need {
    let scenario: String
    let design: String
    let measurement: BoundedQuantity
  }

  /// Prints every bound beside the worst that the solution and any correct variant needed. A bound should be at least
  /// three times the worst need.
  package func verifyMargins(_ suite: Suite, _ base: UInt64) throws {
    var needs: [Need] = []
    let reference = CourseProgram(design: .reference(of: suite, in: try SolutionCourse.repository()))
    for measured in try [reference] + variants(of: suite, allowingNone: true) {
      let design = measured == reference ? "solution" : measured.name
      let course = try measured.course(of: suite)
      Screen.note("measuring \(design)")
      let runner = try WeekBuild(suite, in: course, .release).runner(
        seed: base, mode: .verification(keeping: .measurements))
      for scenario in try scenarios(for: measured.patch, suite) {
        // A scenario that measures nothing in its first run has no budget.
        guard !runner.run(scenario, seeds: 1).measurements.isEmpty else { continue }
        for measurement in runner.run(scenario, seeds: seeds, keepsGoing: true).measurements {
          needs.append(Need(scenario: scenario.id, design: design, measurement: measurement))
        }
      }
    }
    let layout = TableLayout(widths: [12, 44, 10, 9, 7, 7])
    Screen.say(verbatim: layout.line(["scenario", "quantity", "bound", "solution", "worst", "margin", "of"]))
    let quantities = Dictionary(grouping: needs) { "\($0.scenario) \($0.measurement.quantity.english)" }
    for (_, needs) in quantities.sorted(by: { $0.key < $1.key }) {
      guard let first = needs.first else { continue }
      let worst = needs.dropFirst().reduce(first) {
        $0.measurement.worse($1.measurement) == $0.measurement ? $0 : $1
      }
      let (bound, margin) = Self.describe(worst.measurement)
      let own = needs.first { $0.design == "solution" }.map { "\($0.measurement.value)" } ?? "-"
      let cells = [
        first.scenario, first.measurement.quantity.localized, bound, own, "\(worst.measurement.value)",
        margin, worst.design,
      ]
      Screen.say(verbatim: layout.line(cells))
    }
  }

  private static func describe(_ measurement: BoundedQuantity) -> (bound: String, margin: String) {
    func ratio(_ upper: Int, _ lower: Int) -> String {
      let hundredths = upper * 100 / max(1, lower)
      return "\(hundredths / 100).\(hundredths % 100 / 10)×"
    }
    return switch measurement.bound {
    case .atMost(let most): ("at most \(most)", ratio(most, measurement.value))
    case .atLeast(let least): ("at least \(least)", ratio(measurement.value, least))
    }
  }
}
