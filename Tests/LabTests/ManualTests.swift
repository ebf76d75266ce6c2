import ArgumentParser
import CourseFolder
import Foundation
import Languages
import TestSupport
import Testing
import lab

@Suite("The manual")
struct ManualTests {
  private static let folder = LabProcess.repository.appendingPathComponent("Labs/Manual")
  private static let pages =
    ["../../README.md"] + ((try? SourceFiles.all(in: folder)) ?? []).filter { $0.hasSuffix(".md") }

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

  @Test func `lab read lists every page, and shows each`() throws {
    let index = try LabProcess.run("read", "manual", in: Self.folder).output
    let names = Manual.pages.filter { $0 != Manual.index }
    #expect(names.count > 10)
    for name in names {
      #expect(index.contains("lab read \(name)"), "\(name)")
      let path = try #require(Manual.path(of: name))
      let title = try #require(try text(of: "\(path).md").split(separator: "\n").first).dropFirst(2)
      let shown = try LabProcess.run("read", name, in: Self.folder).output
      #expect(shown.hasPrefix(title.replacing("`", with: "")))
      let rawLink = /(Student|Instructor|Author|Reference|Contributor)\/[a-z-]+\.md|\.\.\/Images|: `?#[a-z]/
      #expect(!shown.contains(rawLink), "\(name)")
    }
  }

  @Test func `A name identifies one page`() {
    #expect(Set(Manual.pages).count == Manual.pages.count)
  }

  @Test(arguments: ["install", "student-guide", "projects", "project-tutorial", "final-projects", "explore"])
  func `A Korean page has the English page's commands, and is not listed separately`(page: String) throws {
    let english = try text(of: "Student/\(page).md")
    let korean = try text(of: "Student/\(page).ko.md")
    func commands(_ text: String) -> [Substring] { text.matches(of: /(?m)^\$ .*$/).map(\.output) }
    func code(_ text: String) -> Set<Substring> { Set(text.matches(of: /`[^`\n]+`/).map(\.output)) }
    func blocks(_ text: String) -> [Substring] {
      text.matches(of: /(?s)```(?:swift|python|diff)\n.*?```/).map(\.output)
    }
    #expect(blocks(korean) == blocks(english))
    #expect(commands(korean) == commands(english))
    #expect(code(korean).symmetricDifference(code(english)) == [])
    #expect(Manual.pages.filter { $0.hasPrefix(page) } == [page])
  }

  @Test func `No message points to a file in Sources`() throws {
    let sources = LabProcess.repository.appendingPathComponent("Sources")
    let modules = try FileManager.default.contentsOfDirectory(atPath: sources.path).map {
      "-e Sources/\($0)/"
    }
    let found = try LabProcess.shell(
      "grep -rnF \(modules.joined(separator: " ")) Sources Labs/week* Labs/Pages | grep -v ': *//'",
      in: LabProcess.repository)
    #expect(found.output == "")
  }
}
