import Builds
import CourseFolder
import Curriculum
import Foundation
import Languages
import Runner
import TestSupport
import Testing
import Verification
import Weeks

struct DesignTests {
  @Test(arguments: Suites.all.filter { $0.kind != .introduction }.map(\.week))
  func `A week has a second design, whose mutants name their scenario`(week: String) throws {
    let suite = try #require(Suites.all.first { $0.week == week })
    let others = Design.all(of: suite, in: LabProcess.repository).dropFirst()
    #expect(!others.isEmpty)
    for design in others {
      for patch in design.mutants.compactMap(\.patch) {
        let first = try Verifier().ordered(Verifier().scenarios(for: patch, suite), for: patch).first
        #expect(try first?.id == UnifiedPatch(file: patch).expectedCatcher, "\(patch.lastPathComponent)")
      }
    }
  }
}
