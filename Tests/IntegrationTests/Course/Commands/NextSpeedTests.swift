import CourseFolder
import Foundation
import ProgressDatabase
import StudentCommands
import TestSupport
import Testing

@Suite(.benchmark, .serialized)
struct NextSpeedTests {
  private let clock = ContinuousClock()

  @Test(arguments: ["1C", "1D"]) func `The provisional pass comes early`(stage: String) throws {
    let course = try PythonCourse("week1")
    let start = clock.now
    let next = try LabProcess(["next", stage], in: course.folder)
    try #require(LabProcess.waitUntil(seconds: 600) { next.outputSoFar.contains("first seeds") })
    let early = clock.now - start
    try #require(next.wait().output.contains("passes, with all"))
    print("\(stage): provisional after \(early), which is \(early / (clock.now - start)) of the full run")
  }

  @Test func `Storing the sources is a small part of a failing check, also with a long history`() throws {
    let students = try [0, 1_000].map(student(withVersions:))
    let history = try history(of: students[1])
    var storing = Duration.zero
    var checking = [Duration.zero, .zero]
    for round in 0..<20 {
      for (index, student) in students.enumerated() {
        try student.insert("# \(round)", before: "return RaftStatus(", in: "src/raft/node.py")
        checking[index] += try clock.measure {
          try #require(student.lab("next").output.contains("step 4 of"))
        }
      }
      try students[1].insert("# again \(round)", before: "return RaftStatus(", in: "src/raft/node.py")
      storing += try clock.measure {
        _ = try history.store.storeSources(history.sources.presentFiles(), week: "week1", isTested: true)
      }
    }
    print(
      "storing is \(storing / checking[0]) of lab next; 1,000 versions make it take \(checking[1] / checking[0])"
    )
  }

  private func history(of student: PythonCourse) throws -> (store: ProgressStore, sources: SourceHistory) {
    let course = Course(folder: student.folder)
    let store = try ProgressStore(file: course.database)
    return (store, SourceHistory(of: "week1", in: course, store: store))
  }

  private func student(withVersions count: Int) throws -> PythonCourse {
    let history = try history(of: PythonCourse("week1"))
    var files = try history.sources.presentFiles()
    let student = try PythonCourse("week1", isSolved: false)
    let store = try self.history(of: student).store
    for edit in 0..<count {
      files["src/raft/node.py"]?.append(Data("# \(edit)\n".utf8))
      _ = try store.storeSources(files, week: "week1", isTested: true)
    }
    try student.complete("1A", steps: 1...3)
    return student
  }
}
