import Curriculum
import Foundation
import TestSupport
import Testing
import Weeks

struct SolutionEntryPointTests {
  private static let repository = LabProcess.repository

  /// The grader brings the course's own, and drops the student's.
  @Test func `No solution needs another entry point than the one that students receive`() throws {
    for suite in Suites.all {
      let file = "\(suite.folder)/Sources/\(suite.product)/main.swift"
      let received = try Data(contentsOf: Self.repository.appendingPathComponent("Labs/\(file)"))
      let solved = try Data(contentsOf: Self.repository.appendingPathComponent("Solutions/\(file)"))
      #expect(received == solved, "\(file)")
    }
  }
}
