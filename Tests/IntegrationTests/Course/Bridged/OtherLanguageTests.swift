import Foundation
import Platform
import TestSupport
import Testing

/// The program is the JavaScript on the protocol's page.
@Suite("A student who writes another language")
struct OtherLanguageTests {
  private let term: Term
  private let example: String

  init() throws {
    term = Term(in: try Scratch.folder())
    let page = try Term(in: LabProcess.repository).read("Labs/Manual/Student/json-protocol.md")
    example = String(try #require(page.firstMatch(of: /(?s)```javascript\n(.*?)```/)).1)
    try term.lab("start week0 --other")
    try term.write("cp main.js built.js\r\n", to: "week0/build.sh")
    try term.write(
      "# The shell stays between the bridge and the node.\r\nnode built.js; exit $?\r\n", to: "week0/run.sh")
  }

  private func test(replacing old: String, with new: String) throws -> LabProcess.Result {
    try #require(example.contains(old))
    try term.write(example.replacing(old, with: new), to: "week0/main.js")
    return try LabProcess.run(
      "test", "0A", "--seed", "1", "--seeds", "1", "--shrink-for", "1s", in: term.folder)
  }

  @Test func `The page's node is short, and passes week 0`() throws {
    #expect(example.split(separator: "\n", omittingEmptySubsequences: false).count < 80)
    try term.write(example, to: "week0/main.js")
    #expect(try term.lab("test week0").contains("5 of 5 points"))
    try term.lab("next 0C")
    #expect(try !term.files(in: "week0").contains("built.js"))
  }

  @Test func `An earlier version of the sources is built again`() throws {
    #expect(try test(replacing: "lastID", with: "counter").status == 0)
    #expect(try test(replacing: "Echoed:", with: "Echo:").status == 1)
    #expect(try test(replacing: "lastID", with: "counter").status == 0)
  }

  @Test(arguments: [
    (
      "Echoed: { text }", "Echoed: { text: 5 }",
      [
        "effects[0].reply.Echoed.text is 5, but must be: string", #"The event: {"event":"message""#,
        #"{"text":5}"#,
      ]
    ),
    ("const id = ++lastID;", "console.log('hi'); const id = 1;", ["standard error", "The answer: hi"]),
    (
      "const id = ++lastID;", "const id = tea.cup;",
      ["exited with code 1", "ReferenceError: tea is not defined"]
    ),
    (
      "const id = ++lastID;", "require('fs').writeSync(2, 'x'); for (;;); const id = 1;",
      ["no return after 2 s"]
    ),
    ("const id = ++lastID;", "const id = 'x'.repeat(9 << 20); body.Echo.text = id;", ["limit of 16 MiB"]),
    ("console.log(", "process.stdout.write(", ["answer has no newline", "The answer: {}"]),
    ("console.log(", "void (", ["has not answered", "flush standard output", #"{"event":"hello"}"#]),
  ])
  func `A wrong answer is explained`(old: String, new: String, expected: [String]) throws {
    let result = try test(replacing: old, with: new)
    #expect(result.status != 0 && expected.allSatisfy(result.unwrapped.contains), "\(result.unwrapped)")
  }

  @Test func `A program in an endless loop ends with lab, even if lab is killed`() throws {
    let mark = term.path("pid")
    let loop = "require('fs').writeFileSync('\(mark)', `${process.pid}`); for (;;); const id = 1;"
    try term.write(example.replacing("const id = ++lastID;", with: loop), to: "week0/main.js")
    let lab = try LabProcess(["test", "0A", "--seeds", "1"], in: term.folder)
    try #require(LabProcess.waitUntil(seconds: 120) { (try? term.read("pid").isEmpty) == false })
    let status = "/proc/\(try term.read("pid"))/stat"
    lab.signal(SIGKILL)
    _ = lab.wait()
    // It may stay a zombie where nothing reaps orphans.
    #expect(
      LabProcess.waitUntil {
        (try? String(contentsOfFile: status, encoding: .utf8))?.contains(") Z ") != false
      })
  }

  @Test(.needsSandbox) func `Its work is never run by the grader`() throws {
    try term.write(example, to: "week0/main.js")
    try term.write("touch '\(term.path("ran"))'", to: "week0/build.sh")
    let submitted = try LabProcess.run("submit", "week0", in: term.folder)
    #expect(
      submitted.status == 64 && submitted.unwrapped.contains("only for practice"), "\(submitted.unwrapped)")

    try term.write("weeks: {week0: {}}", to: "course.yaml")
    try #require(
      try LabProcess.shell(
        "mkdir class && tar czf class/ada.tar.gz week0 && cp -r week0 class/bo", in: term.folder
      ).status == 0)
    let graded = try LabProcess.run("grade", "class", "--week", "week0", in: term.folder).unwrapped
    #expect(graded.contains("Held in week0: 2 files"), "\(graded)")
    #expect(graded.contains("never runs a student's commands"), "\(graded)")
    #expect(try !term.files(in: ".").contains("ran"))
  }
}
