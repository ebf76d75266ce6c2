import Foundation
import TestSupport
import Testing

struct ExerciseScreenTests {
  private static let failures = [
    (
      "s/PullShard(move), replicas_of(old_owner)/&[0]/", "SC.alone --seed 899bfa1a07574e2b",
      "echo '/send PullShard' | lab replay --step", #"send PullShard[^;]* to n5, lost"#
    ),
    (
      "s/if self.can_adopt(entry)/if not state.awaited/", "SB.busy --seed 1",
      "lab replay --field configuration.number", #"configuration.number: (2 → 1|3 → 2|4 → 3)"#
    ),
    (
      "/case InstallShard(move) if/{n;s/context.*/self.apply(message, context)/}",
      "SB.busy --seed e1976811adad2423",
      "false", #"receives InstallShard[^→]*\+ state.shards"#
    ),
  ]

  @Test(arguments: failures.prefix(Sweep.count(.max, in: "shards", sample: 1)))
  func `With provided nodes, the screen or a question shows the handler that caused the failure`(
    edit: String, run: String, question: String, cause: String
  ) throws {
    let file = "src/shards/replica.py"
    let solution = LabProcess.repository.path + "/Solutions/exercises/shards/designs/python/pull/" + file
    let screen = try NewExercise().run(
      """
      mkdir try && cd try && lab start shards --python
      sed '\(edit)' '\(solution)' > shards/\(file)
      lab test \(run) --seeds 1 --shrink-for 0s
      \(question)
      """, status: 1)
    #expect(try screen.replacing(/\s+/, with: " ").contains(Regex(cause)), "\(screen)")
  }
}
