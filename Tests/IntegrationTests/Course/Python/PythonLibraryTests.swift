import Curriculum
import Foundation
import TestSupport
import Testing
import Weeks

@Suite("labkit for Python")
struct PythonLibraryTests {
  private let tests = LabProcess.repository.path + "/Tests/Python"

  @Test func `Its own tests pass`() throws {
    let result = try PythonCourse("week0").shell(
      "PYTHONPATH=../.lab/python \(PythonCourse.pytest) '\(tests)/Library'")
    #expect(result.status == 0, "\(result.output)\(result.errors)")
  }

  @Test(arguments: Suites.all.map(\.week))
  func `The visible tests fail on the starter and pass on the solution`(week: String) throws {
    let starter = try PythonCourse(week, isSolved: false).shell(PythonCourse.pytest)
    #expect(starter.status == 1 && starter.output.contains("NotImplementedError"))
    let solution = try PythonCourse(week).shell(PythonCourse.pytest)
    #expect(solution.status == 0, "\(solution.output)")
  }
}
