import Curriculum
import Foundation
import TestSupport
import Testing
import Weeks

@Suite("labkit for Python")
struct PythonLibraryTests {
  @Test(arguments: Sweep.units(Suites.all.map(\.week), sample: "week0", "week1"))
  func `The visible tests fail on the starter and pass on the solution`(week: String) throws {
    let starter = try PythonCourse(week, isSolved: false).shell(LabProcess.pytest)
    #expect(starter.status == 1 && starter.output.contains("NotImplementedError"))
    let solution = try PythonCourse(week).shell(LabProcess.pytest)
    #expect(solution.status == 0, "\(solution.output)")
  }
}
