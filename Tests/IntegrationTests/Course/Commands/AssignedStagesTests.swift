import Foundation
import TestSupport
import Testing

struct AssignedStagesTests {
  /// Week 0 with only 0A solved.
  private func course(settings: String) throws -> PythonCourse {
    let course = try PythonCourse("week0", isSolved: false)
    try course.complete("0A", steps: 1...1)
    try Data(settings.utf8).write(to: course.folder.appendingPathComponent("course.yaml"))
    return course
  }

  @Test(arguments: ["points: 0", "required: no"])
  func `A bare lab test runs only what is required, and names the next assignment`(rule: String) throws {
    let course = try course(settings: "weeks: {week0: {stages: {0B: {\(rule)}, 0C: {points: 0}}}}")
    let bare = try course.lab("test")
    #expect(bare.status == 0 && bare.errors.contains("0B, 0C"), "\(bare.output)\(bare.errors)")
    #expect(bare.output.contains(/Next: 1A .*lab start week1/))
    for extra in ["0B", "--all"] { #expect(try course.lab("test", extra, "--shrink-for", "0s").status == 1) }
  }

  @Test func `A week that is left out is still tested in its folder, with a warning`() throws {
    let result = try course(
      settings: "weeks: {week0: {stages: {0A: {points: 0}, 0B: {points: 0}, 0C: {points: 0}}}}"
    )
    .lab("test", "--shrink-for", "0s")
    #expect(result.errors.contains("do not count") && result.output.contains("0A.echo"), "\(result.errors)")
  }

  @Test func `A mistake in the settings is reported once, and the week is tested`() throws {
    let result = try course(settings: "grase: 1 h").lab("test", "0A")
    #expect(result.status == 0 && result.errors.ranges(of: "\"grase\"").count == 1, "\(result.errors)")
  }
}
