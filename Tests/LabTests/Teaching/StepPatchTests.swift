import CourseFolder
import Curriculum
import Foundation
import Languages
import TestSupport
import Testing
import Verification
import Weeks

struct StepPatchTests {
  private static let units = [
    "week0", "week1", "week2", "week3", "week4", "gossip", "mapreduce", "paxos", "shards",
  ]

  @Test(arguments: units)
  func `Every required stage has a patch per step in each language, and a mutant`(unit: String) throws {
    let folder = try #require(ExerciseFolder.installedParent).appendingPathComponent(unit)
    let suite = try Suites.all.first { $0.week == unit } ?? Curriculum.Suite(ExerciseFolder(folder))
    #expect(suite.patchedEditions.count == 2)
    for suite in suite.patchedEditions {
      for stage in suite.stages where !stage.isBonus {
        let patched = try PatchedStage(stage, of: suite, in: LabProcess.repository)
        try #require(!patched.steps.isEmpty, "\(stage.id)")
        #expect(Set(patched.versions).count == patched.steps.count + 1, "\(stage.id)")
        for step in patched.steps {
          #expect(patched.hasMutant(step), "\(stage.id), step \(step.number)")
          #expect(try patched.mutants(of: step).allSatisfy { $0.sources != patched.versions[step.number] })
        }
      }
    }
  }
}
