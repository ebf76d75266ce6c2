import Runner
import TerminalOutput

/// What all seeds of a scenario came to together, beside what each band asks for.
public struct PoolTable: Sendable {
  public let lines: [String]

  /// Nil if the seeds were not judged together.
  public init?(_ result: ScenarioResult) {
    guard let pool = result.scenario.pool, let verdict = result.pooled else { return nil }
    var texts: [[Text]] = [
      ["over all \(result.seedsRun) seeds", "yours"] + pool.bands.indices.map { "band \($0 + 1)" }
    ]
    for (position, quantity) in pool.quantities.enumerated() {
      let value = verdict.values[position]
      let limits = pool.bands.map { band -> Text in
        band.limits[position].map { limit -> Text in
          let mark = pool.isMet(limit, by: value, of: quantity) ? "✔" : "✘"
          return "\(quantity.isToBeGreat ? "≥" : "≤") \(limit) \(mark)"
        } ?? ""
      }
      texts.append([quantity.title, value.map { "\($0)" } ?? "none"] + limits)
    }
    texts.append(
      ["points", "\(verdict.points)"]
        + pool.bands.indices.map { "\(pool.bands[$0].points) \($0 < verdict.reached ? "✔" : "✘")" })
    let rows = texts.map { $0.map(\.localized) }
    let layout = TableLayout(fitting: rows, rightAligned: Set(1...pool.bands.count + 1))
    let remarks = verdict.remarks.map { "      " + $0.localized }
    lines = remarks + (remarks.isEmpty ? [] : [""]) + rows.map { "      " + layout.line($0) }
  }
}
