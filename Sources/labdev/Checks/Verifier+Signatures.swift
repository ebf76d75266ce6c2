import Builds
import Curriculum
import Foundation
import KnownBugs
import Languages
import Runner
import TerminalOutput
import Verification

extension Verifier {
  /// Says of which planted bugs it is not known how they fail, which takes no run; finds it out if `write` is set.
  package func verifySignatures(_ suite: Suite, _ base: UInt64, write: Bool) throws {
    let all = try patches("Mutants", suite)
    let folder = all[0].deletingLastPathComponent()
    var bugs = try PlantedBugs(in: folder)
    let missing = try bugs.missing(of: all)
    guard write, !missing.isEmpty else {
      Screen.say("\(all.count - missing.count) of \(all.count) mutants have a failure signature")
      guard !missing.isEmpty else { return }
      Screen.say("Record the missing signatures with: labdev signatures \(suite.week) --write")
      throw VerificationFailure()
    }
    if only == nil && shard == nil { bugs.keep(only: all) }
    try PatchBench.forEach(missing, of: suite) { patch, course in
      try FailureSignature(of: scenarios(for: patch, suite), WeekBuild(suite, in: course).runner(seed: base))
    } tell: { patch, signature in
      let name = patch.deletingPathExtension().lastPathComponent
      do {
        bugs.put(try PlantedBugs.Bug(patch, signature))
        // After each: an interrupt costs the last ones alone.
        try bugs.write(to: folder)
        let count = signature.failures.count
        Screen.say(
          "\(Screen.pad(verbatim: name, 34)) fails \(count) \(count == 1 ? "scenario" : "scenarios")")
      } catch { Screen.complain("\(name): \(error)") }
    }
  }
}
