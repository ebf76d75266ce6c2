import Foundation
import TestSupport
import Testing

@Suite("Debugging from the command line", .serialized)
struct DebuggingTests {
  /// A course whose nodes print, with markup and an escape sequence, whenever a timer fires.
  private func printingCourse(_ code: PreparedCourse.Code) throws -> URL {
    let course = try PreparedCourse.copy(code)
    let file = course.appendingPathComponent("week1/Sources/Raft/Raft.swift")
    let (text, handler) = (try String(contentsOf: file, encoding: .utf8), "    switch timer {\n")
    try #require(text.contains(handler))
    let print = #"    print("<b>tick</b> of \(id)\u{1B}[2J")"# + "\n"
    try text.replacing(handler, with: print + handler).write(to: file, atomically: true, encoding: .utf8)
    return course
  }

  @Test func `A failure shows prints, and the page has prints, fields and the disk`() throws {
    let week = try printingCourse(.broken).appendingPathComponent("week1")
    let output = try LabProcess.run("test", "1A", "--seed", "1", in: week).output
    #expect(output.contains("print: <b>tick</b> of n") && !output.contains("\u{1B}"), "\(output)")
    let screen = try #require(output.firstRange(of: "again:"))
    #expect(!output[screen.upperBound...].contains(/[✔✘] 1A\./), "the explanation follows the table")
    #expect(
      try LabProcess.run("replay", in: week).output.contains(
        /Your code printed:\n@\d+ +\d+\.\d ms  n\d  <b>tick/)
    )

    let page = week.appendingPathComponent(String(try #require(output.firstMatch(of: /see: +(\S+),/)).1))
    let browser = Process()
    browser.executableURL = URL(fileURLWithPath: "/usr/bin/env")
    browser.arguments = ["node", LabProcess.repository.path + "/Tests/Browser/node-contents.mjs", page.path]
    try browser.run()
    browser.waitUntilExit()
    #expect(browser.terminationStatus == 0)
  }

  @Test func `A passing run says once how to see its prints`() throws {
    let course = try printingCourse(.solution)
    let quiet = try LabProcess.run("test", "1A", "--seeds", "2", in: course)
    #expect(quiet.status == 0 && !quiet.output.contains("tick"))
    #expect(quiet.output.matches(of: /lab test 1A.elect --prints/).count == 1)
    #expect(
      try LabProcess.run("test", "1A.elect", "--seeds", "1", "--prints", in: course).output.contains(
        "<b>tick</b>"))
  }

  @Test(arguments: ["", "week1", "week1/Sources"])
  func `Printed paths work from the current folder`(inside: String) throws {
    let folder = try PreparedCourse.copy(.starter).appendingPathComponent(inside)
    let source = try LabProcess.run("test", "1A.elect", in: folder).output.firstMatch(of: /(\S+\.swift):\d/)
    let diagram = try LabProcess.run("read", "1A", in: folder).output.firstMatch(of: /([\w.\/]+1A\.1\.html)/)
    for path in [source?.1, diagram?.1] {
      #expect(FileManager.default.fileExists(atPath: folder.path + "/" + (try #require(path))))
    }
  }
}
