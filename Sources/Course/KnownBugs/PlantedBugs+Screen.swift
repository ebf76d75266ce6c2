import Foundation
import Languages
import TerminalOutput

extension PlantedBugs {
  /// Lists the bugs that fail most like a submission, and says if some of the folder's patches were not compared.
  package func showMatches(of signature: FailureSignature, patches: URL) throws {
    let count = signature.failures.count
    guard count > 0 else {
      return Screen.say("No implemented stage fails, so there is no bug to look for.")
    }
    Screen.say(
      "\(count) \(count == 1 ? "scenario fails" : "scenarios fail"). Mutants that fail in the same "
        + "way:\n")
    let found = likest(signature).prefix(5)
    for likeness in found { Screen.say(verbatim: Self.lines(likeness)) }
    if found.isEmpty {
      Screen.say("  none of the \(bugs.count) known mutants")
    } else {
      Screen.say(
        "\nThese matches are a starting point, not proof. The mutants are patches to the solution in "
          + "\(patches.path)")
    }
    let all = try SourceFiles.all(in: patches).filter { $0.hasSuffix(".patch") }
    let missing = try self.missing(of: all.map(patches.appendingPathComponent)).count
    guard missing > 0 else { return }
    Screen.note(
      "\(missing) mutants were skipped because they have no failure signature. To record them, see: "
        + "lab read contributing")
  }

  private static func lines(_ likeness: PlantedBugs.Likeness) -> String {
    let share = Screen.pad(verbatim: "\(likeness.common) of \(likeness.of)", 9)
    let besides = likeness.besides
    let others =
      besides.isEmpty
      ? ""
      : "; it fails \(besides.count) more, such as \(besides.prefix(3).joined(separator: " "))"
    return "  \(share) \(likeness.bug.words)\n            \(likeness.bug.name)\(others)"
  }
}
