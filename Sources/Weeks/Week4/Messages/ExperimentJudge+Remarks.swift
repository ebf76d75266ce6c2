import Localization
import Runner

/// What a student reads about the experiments.
extension ExperimentJudge {
  /// The result in a line, and below it what there is to say of each experiment that is of no use.
  func remarks(_ tally: Tally) -> [Text] {
    let alarms = alarms(tally)
    let head: Text =
      """
      exposed \(exposed(tally)) of \(buggyBuilds) buggy builds, false alarms \(alarms), cost \
      \(tally.percentile("cost", permille: 1_000) ?? 0)
      """
    return [head] + countsPerSystem(tally)
      + (0..<count(tally)).compactMap { number -> Text? in
        guard exposed(by: number, tally).isEmpty, let name = tally.words(Self.name(number)) else {
          return nil
        }
        return "\(name): \(uselessness(of: number, tally))"
      }
  }

  /// Says which systems still have bugs to find; empty if there is only one system or no such bug.
  private func countsPerSystem(_ tally: Tally) -> [Text] {
    let builds = exposedBuilds(tally)
    guard targets.count > 1, builds.count < buggyBuilds else { return [] }
    let counts = targets.map { target in
      let exposed = target.buggy.indices.count { builds.contains("\(target.page.name) \($0)") }
      return "\(target.page.name) \(exposed)/\(target.buggy.count)"
    }
    return ["exposed per system: \(counts.joined(separator: ", "))"]
  }

  private func uselessness(of number: Int, _ tally: Tally) -> Text {
    let number = number + 1
    if let alarm = tally.words("alarm \(number)") { return "false alarm on the correct build; \(alarm)" }
    if let harm = tally.words("harm \(number)") { return "on the correct build, \(harm)" }
    if let words = tally.words("unsteady \(number)"),
      tally.count("unsteady \(number)") * 2 > tally.count("runs")
    {
      return "on the correct build, \(words)"
    }
    return tally.count(Self.tooFar(number - 1)) > 0
      ? "exposes no bug; it caused too much damage before its abort condition stopped it" : "exposes no bug"
  }
}
