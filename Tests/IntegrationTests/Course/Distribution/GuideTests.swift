import Foundation
import Platform
import TestSupport
import Testing

@Suite("The guides' main paths")
struct GuideTests {
  private func mainPath(of page: String) throws -> [String] {
    let section = try #require(
      try String(
        contentsOf: LabProcess.repository.appendingPathComponent("Labs/Manual/\(page)"), encoding: .utf8
      )
      .components(separatedBy: "\n## ").first { $0.hasPrefix("The main path") })
    return section.matches(of: /(?m)^\$ (.*)$/).map { String($0.1) }
  }

  @Test func `The student guide's main path works with the student archive`() throws {
    let (lab, course) = (try InstalledLab.student(), try Scratch.folder())
    var statuses: [Int32] = []
    var said = ""
    for line in try mainPath(of: "student-guide.md") {
      let result = try InstalledLab.shell(line, with: lab, in: course)
      statuses.append(result.status)
      said += result.output + result.errors
      if line.hasPrefix("lab start") { try PreparedCourse.write(.broken, in: course) }
    }
    #expect(statuses == [0, 0, 1, 0, 1, 0, 64], "\(said)")
    try "## Collaborators\nnobody\n## Tools used\nnone\n## Hours\n1\n## What was hard\ntime\n"
      .write(to: course.appendingPathComponent("week1/SUBMISSION.md"), atomically: true, encoding: .utf8)
    #expect(
      try InstalledLab.shell("lab submit && test -s week1-submission.tar.gz", with: lab, in: course).status
        == 0)
  }

  @Test func `A Korean course shows the student's pages in Korean, and the others in English`() throws {
    let (lab, course) = (try InstalledLab.student(), try Scratch.folder())
    try #require(try InstalledLab.shell("lab start week0 --language ko", with: lab, in: course).status == 0)
    for (page, title) in ["install": "lab 설치", "student-guide": "학생 가이드", "cluster-api": "Cluster API"] {
      let shown = try InstalledLab.run(["read", page], with: lab, in: course).output
      #expect(shown.hasPrefix(title) && !shown.contains(".ko"), "\(shown)")
    }
  }

  @Test(.enabled(if: SandboxProbe.isThere, "there is no sandbox here; lab doctor says why"))
  func `The instructor guide's main path works with an installed lab`() throws {
    let (lab, folder) = (try InstalledLab.instructor(), try Scratch.folder())
    let setUp = """
      mkdir -p submissions/20271001 && cd submissions/20271001
      cp -r '\(lab.path)/share/lab/week1-raft' week1 && cp -r '\(lab.path)/share/lab/week2-store' week2 && cd ../..
      echo '// Begun.' >> submissions/20271001/week1/Sources/Raft/Raft.swift
      find submissions -exec touch -d 2026-10-01 {} +
      printf 'id,name\\n20271001,Student One\\n' > class.csv
      """
    try #require(try InstalledLab.shell(setUp, in: folder).status == 0)
    let lines = try mainPath(of: "instructor-guide.md")
    // Packing takes long, and this is the command that made the other tests' archive.
    let packing = "lab package --output \(try InstalledLab.archive().lastPathComponent)"
    #expect(lines.contains(packing))
    for line in lines where line != packing {
      let result = try InstalledLab.shell(line, with: lab, in: folder)
      #expect(result.status == 0, "\(line): \(result.output)\(result.errors)")
    }
    let grades = try String(contentsOf: folder.appendingPathComponent("grades.csv"), encoding: .utf8)
    #expect(grades.contains(/20271001.*,0/), "\(grades)")
  }
}
