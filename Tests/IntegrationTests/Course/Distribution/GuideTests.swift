import Foundation
import Platform
import TestSupport
import Testing

@Suite("The guides' main paths")
struct GuideTests {
  private func commands(under heading: String, in page: String) throws -> [String] {
    try ConsoleStep.all(under: heading, in: "Labs/Manual/Student/" + page).map(\.command)
  }

  @Test func `The student guide's main path works with the student archive`() throws {
    let (lab, course) = (try InstalledLab.student(), try Scratch.folder())
    var statuses: [Int32] = []
    var said = ""
    for line in try ["Where to begin", "The main path"].flatMap({
      try commands(under: $0, in: "student-guide.md")
    }) {
      let result = try InstalledLab.shell(line, with: lab, in: course)
      statuses.append(result.status)
      said += result.output + result.errors
      if line == "lab start week1" { try PreparedCourse.write(.broken, in: course) }
    }
    #expect(statuses == [0, 0, 0, 0, 1, 0, 1, 0, 64], "\(said)")
    try "## Collaborators\nnobody\n## Tools used\nnone\n## Hours\n1\n## What was hard\ntime\n"
      .write(to: course.appendingPathComponent("week1/SUBMISSION.md"), atomically: true, encoding: .utf8)
    #expect(
      try InstalledLab.shell("lab submit && test -s week1-submission.tar.gz", with: lab, in: course)
        .status
        == 0)
  }

  @Test func `README's commands for a student print what it shows`() throws {
    let course = try Scratch.folder()
    let steps = try ConsoleStep.all(under: "For a student in a class", in: "README.md")
    #expect(steps.contains { !$0.lines.isEmpty })
    for step in steps {
      let result = try InstalledLab.shell(step.command, with: InstalledLab.student(), in: course)
      #expect(result.status == 0, "\(result.errors)")
      try step.requireLines(in: result.output)
    }
  }

  @Test func `A Korean course shows the student's pages in Korean, and the others in English`() throws {
    let (lab, course) = (try InstalledLab.student(), try Scratch.folder())
    try #require(try InstalledLab.shell("lab start week0 --language ko", with: lab, in: course).status == 0)
    for (page, title) in ["install": "lab 설치", "student-guide": "학생 가이드", "cluster-api": "Cluster API"] {
      let shown = try InstalledLab.run(["read", page], with: lab, in: course).output
      #expect(shown.hasPrefix(title) && !shown.contains(".ko"), "\(shown)")
    }
  }

  @Test(.needsSandbox)
  func `The instructor guide's commands work on the sample class, and print what it shows`() throws {
    let lab = try InstalledLab.instructor()
    var folder = try Scratch.folder()
    // Packing takes long, and these are the commands that made the other tests' archive and site.
    let packing = [
      "lab package --output \(try InstalledLab.archive().lastPathComponent)", "lab package --site site",
    ]
    let steps = try ["Try it on a sample class", "Your own class"].flatMap {
      try ConsoleStep.all(under: $0, in: "Labs/Manual/Instructor/instructor-guide.md")
    }
    #expect(Set(steps.map(\.command)).isSuperset(of: packing))
    for step in steps where !packing.contains(step.command) {
      guard !step.command.hasPrefix("cd ") else {
        folder.appendPathComponent(String(step.command.dropFirst(3)))
        continue
      }
      if step.command.hasPrefix("lab grade ") { try FixedSeeds.installKeys(in: folder) }
      let result = try InstalledLab.shell(step.command, with: lab, in: folder)
      #expect(result.status == 0, "\(step.command): \(result.output)\(result.errors)")
      // What the two bugs cost depends on the gradebook's key.
      let lines = step.lines.filter { !$0.contains(/^100[34]|median/) }
      try ConsoleStep(command: step.command, lines: lines).requireLines(in: result.output)
    }
    let grades = try String(contentsOf: folder.appendingPathComponent("grades.csv"), encoding: .utf8)
    let points = grades.split(whereSeparator: \.isNewline).suffix(6).compactMap {
      $0.split(separator: ",").last.flatMap { Double($0) }
    }
    try #require(points.count == 6, "\(grades)")
    #expect(points[0] == 15 && points[3] < 15 && points[4...] == [0, 0], "\(grades)")
    let feedback = try String(
      contentsOf: folder.appendingPathComponent("feedback/1004-hw1.html"), encoding: .utf8)
    #expect(feedback.contains("href=\"1004-hw1-1A."))
    let report = try String(contentsOf: folder.appendingPathComponent("class.html"), encoding: .utf8)
    let reteaching = try report.allMatches(of: #"One vote per term[^<]*</h3>\n.*\n(.*)"#)
    #expect(reteaching.first?[1].contains("Diagram of the run") == true, "\(reteaching)")
  }
}
