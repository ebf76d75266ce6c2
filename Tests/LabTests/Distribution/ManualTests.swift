import ArgumentParser
import Foundation
import Platform
import Runner
import Testing
import lab

@Suite("The manual")
struct ManualTests {
  private static let folder = LabProcess.repository.appendingPathComponent("Labs/Manual")
  private static let pages = ["../../README.md"] + ((try? Course.sourceFiles(in: folder)) ?? [])

  private func text(of page: String) throws -> String {
    try String(contentsOf: Self.folder.appendingPathComponent(page), encoding: .utf8)
  }

  /// The arguments of a command, as a shell splits them.
  private func arguments(of command: some StringProtocol) -> [String] {
    String(command).matches(of: /"([^"]*)"|(\S+)/).map { String($0.1 ?? $0.2 ?? "") }.dropFirst().prefix {
      $0 != ">"
    }
  }

  @Test(arguments: pages)
  func `Every lab command on a page parses`(page: String) throws {
    let text = try text(of: page)
    for command in text.matches(of: /(?m)^(?:\$ |\w+: +)(?:\S+\/)?(lab .*)$/).map(\.1) {
      #expect(throws: Never.self, "\(command)") { try CommandParser.parse(arguments(of: command)) }
    }
    for command in text.matches(of: /`(?:\S+\/)?(lab\s[^`]+)`/).map(\.1) {
      let words = arguments(of: command)
      do { _ = try CommandParser.parse(words) } catch {
        // A sentence may name a command or an option without its required arguments.
        let message = CommandParser.root.message(for: error)
        #expect(!message.contains(/Unknown|Unexpected|no command/), "\(command): \(message)")
        let help = try LabProcess(words.prefix { !$0.hasPrefix("-") } + ["--help"], in: Self.folder).wait()
          .output
        #expect(words.filter { $0.hasPrefix("--") && !help.contains($0) } == [], "\(command)")
      }
    }
  }

  @Test(arguments: pages)
  func `A page's links lead to files`(page: String) throws {
    let folder = Self.folder.appendingPathComponent(page).standardized.deletingLastPathComponent()
    for link in try text(of: page).matches(of: /\]\(([^)]+\.md)\)/).map(\.1) {
      #expect(FileManager.default.fileExists(atPath: "\(folder.path)/\(link)"), "\(link)")
    }
  }

  @Test func `lab read lists every page, and shows each`() throws {
    let index = try LabProcess.run("read", "manual", in: Self.folder).output
    let names = Manual.pages.filter { $0 != Manual.index }
    #expect(names.count > 10)
    for name in names {
      #expect(index.contains("lab read \(name)"), "\(name)")
      let title = try #require(try text(of: "\(name).md").split(separator: "\n").first).dropFirst(2)
      #expect(
        try LabProcess.run("read", name, in: Self.folder).output.hasPrefix(title.replacing("`", with: "")))
    }
  }

  @Test func `No message points to a file in Sources`() throws {
    let sources = LabProcess.repository.appendingPathComponent("Sources")
    let modules = try FileManager.default.contentsOfDirectory(atPath: sources.path).map {
      "-e Sources/\($0)/"
    }
    let found = try InstalledLab.shell(
      "grep -rnF \(modules.joined(separator: " ")) Sources Labs/week* Labs/Pages | grep -v ': *//'",
      in: LabProcess.repository)
    #expect(found.output == "")
  }

  private func mainPath(of page: String) throws -> [String] {
    let section = try #require(
      try text(of: page).components(separatedBy: "\n## ").first { $0.hasPrefix("The main path") })
    return section.matches(of: /(?m)^\$ (.*)$/).map { String($0.1) }
  }

  @Test(.tags(.slow), .enabled(if: runsSlowTests))
  func `The student guide's main path works with the student archive`() throws {
    let (lab, course) = (try InstalledLab.student.get(), try InstalledLab.emptyFolder())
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

  @Test(.tags(.slow), .enabled(if: runsSlowTests && SandboxProbe.isThere))
  func `The instructor guide's main path works with an installed lab`() throws {
    let (lab, folder) = (try InstalledLab.instructor.get(), try InstalledLab.emptyFolder())
    let setUp = """
      mkdir submissions && cp -r '\(lab.path)/share/lab/week1-raft' submissions/20271001
      echo '// Begun.' >> submissions/20271001/Sources/Raft/Raft.swift
      find submissions -exec touch -d 2026-10-01 {} +
      printf 'id,name\\n20271001,Student One\\n' > class.csv
      """
    try #require(try InstalledLab.shell(setUp, in: folder).status == 0)
    let lines = try mainPath(of: "instructor-guide.md")
    // Packing takes long, and this is the command that made the other tests' archive.
    #expect(lines.first == "lab package --output \(try InstalledLab.archive.get().lastPathComponent)")
    for line in lines.dropFirst() {
      let result = try InstalledLab.shell(line, with: lab, in: folder)
      #expect(result.status == 0, "\(line): \(result.output)\(result.errors)")
    }
    let grades = try String(contentsOf: folder.appendingPathComponent("grades.csv"), encoding: .utf8)
    #expect(grades.contains(/20271001.*,0/), "\(grades)")
  }
}
