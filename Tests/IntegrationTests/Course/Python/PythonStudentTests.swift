import Foundation
import TestSupport
import Testing

@Suite("A student who writes Python")
struct PythonStudentTests {
  private let server = "src/cafe/server.py"

  @Test func `The starter names the function to write`() throws {
    let result = try PythonCourse("week1", isSolved: false).lab("test")
    #expect(
      result.output.contains(/not implemented yet: start, week1\/src\/raft\/node.py:\d+/), "\(result.output)")
  }

  @Test(arguments: [
    ("if True print(1)", 3, "SyntaxError"), ("import random", 3, "context.randint"),
    ("{}['tea']", 1, "KeyError: 'tea'"), ("self.orderss", 1, "Did you mean: 'orders'"),
    ("raise SystemExit(0)", 1, "SystemExit"), ("half = 1 / 0", 1, "half = 1 / 0"),
    ("from messages import Message", 3, "from cafe.messages import"),
    ("breakpoint()", 0, "lab replay --debug"),
    ("context.send(Token, 'n2')", 1, "got the class Token"),
    ("context.send(1, None)", 1, "cannot send to None"), ("while True: pass", 1, "It was running"),
  ])
  func `An error is shown with its line`(statement: String, status: Int32, text: String) throws {
    let course = try PythonCourse("week0")
    let place = try course.insert(statement, before: "context.send(", in: server)
    let result = try course.lab("test", "0A", "--seed", "1", "--shrink-for", "1s")
    let screen = (result.output + result.errors).split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(result.status == status && screen.contains(text) && screen.contains(place), "\(result.output)")
  }

  @Test(Sweep.only(in: "week0")) func `An endless loop with effects is shown with its line`() throws {
    try `An error is shown with its line`(
      statement: "while True: context.cancel_timer('a')", status: 1, text: "endless loop")
  }

  @Test func `An assignment to a misspelled attribute gets a warning, also from a cached build`() throws {
    let course = try PythonCourse("week0")
    try course.insert("self.ordres = []", before: "context.send(", in: server)
    for _ in 0..<2 {
      let result = try course.lab("test", "0A")
      #expect(result.status == 0 && (result.output + result.errors).contains(/(?s)`ordres`.*`orders`/))
    }
  }

  @Test func `A finished week 0 leads on to week 1`() throws {
    let course = try PythonCourse("week0")
    for command in ["test", "status", "hint"] {
      #expect(try course.lab(command).output.contains("Start it with: lab start week1"), "\(command)")
    }
  }

  @Test func `Without Swift, a first week starts in Python, unless the course excludes that`() throws {
    let folder = try Scratch.folder()
    let said = try LabProcess.run("start", "week0", in: folder, environment: ["PATH": folder.path]).output
    #expect(said.contains("week0 is in Python."), "\(said)")
    #expect(FileManager.default.fileExists(atPath: folder.path + "/week0/src/programs.py"))

    let term = try Term(settings: "programming_languages: [swift]")
    let inSwift = try LabProcess.run("start", "week0", in: term.folder, environment: ["PATH": folder.path])
      .output
    #expect(inSwift.contains(/(?s)Swift is not installed.*week0 is in Swift/), "\(inSwift)")
  }

  @Test func `The student archive's demo needs no Swift toolchain`() throws {
    let demo = try InstalledLab.run(
      ["demo"], with: InstalledLab.student(), in: Scratch.folder(),
      environment: ["PATH": Scratch.folder().path])
    #expect(demo.status == 0, "\(demo.errors)")
    #expect(demo.output.contains(/(?s)0A\.echo failed.*The fix.*lab start week0 --python/), "\(demo.output)")
  }

  @Test func `A changed global is named, in Korean too`() throws {
    let course = try PythonCourse("week0", language: "ko")
    try course.insert("SEEN = []", before: "class Server", in: server)
    try course.insert("SEEN.append(1)", before: "context.send(", in: server)
    let result = try course.lab("test", "0A", "--seed", "1")
    #expect(result.status == 1 && result.output.contains("cafe.server.SEEN"), "\(result.output)")
    #expect(!result.output.contains("outside"))
  }

  @Test func `A failure has prints, fields, the disk and source lines, and opens in pdb`() throws {
    let course = try PythonCourse("week0")
    try course.insert(
      "self.orders.append('extra'); print('took', 6 * 7)", before: "context.persist(", in: server)
    let result = try course.lab("test", "0C", "--seed", "1")
    #expect(result.status == 1 && result.output.contains("took 42"), "\(result.output)")
    #expect(result.output.contains(/server\.py:\d+/) && result.output.contains("'extra'"), "\(result.output)")
    let command = try #require(try course.lab("replay", "--debug").output.firstMatch(of: /sh \S+pdb\.sh/))
    let session = try course.shell("cd .. && printf 'p sender\\nq\\n' | \(command.output)")
    #expect(
      session.output.contains("receive()") && session.output.contains("(Pdb) 'n2'"), "\(session.output)")
  }

  @Test func `Without Swift, lab doctor fails only if Swift is asked for`() throws {
    let (empty, course) = try (Scratch.folder(), PythonCourse("week0").folder)
    let environment = ["PATH": empty.path]
    #expect(try LabProcess.run("doctor", in: course, environment: environment).status == 0)
    #expect(try LabProcess.run("doctor", "--python", in: empty, environment: environment).status == 0)
    let either = try LabProcess.run("doctor", in: empty, environment: environment)
    #expect(either.status == 0 && either.output.contains(/(?s)! swift.*✔ python/), "\(either.output)")
    #expect(either.output.contains(/! curl .*\n.*lab join/), "\(either.output)")
    #expect(try LabProcess.run("doctor", "--swift", in: empty, environment: environment).status == 1)
    let missing = try LabProcess.run("doctor", in: course, environment: ["LAB_PYTHON": "/usr/bin/false"])
    #expect(missing.status == 1 && missing.output.contains("LAB_PYTHON"))
  }

  @Test func `A damaged engine is named, and lab doctor replaces it without loading the folder's code`()
    throws
  {
    let course = try PythonCourse("week0")
    let engine = course.folder.appendingPathComponent(".lab/engine/libLabKit.so")
    // lab would restore a file of another size by itself.
    try Data(count: Data(contentsOf: engine).count).write(to: engine, options: .atomic)
    let test = try course.lab("test", "0A").output
    #expect(test.contains(/(?s)could not start:.*ELF.*lab doctor/), "\(test)")
    #expect(try course.lab("next").output.contains("lab doctor"))
    let script = course.folder.appendingPathComponent(".lab/python/labbuild/engine_check.py")
    try Data("print('planted')".utf8).write(to: script, options: .atomic)
    #expect(try course.lab("doctor").output.contains("✔ engine"))
    #expect(try course.lab("test", "0A").status == 0)
  }

  @Test(.needsSandbox) func `On a noexec file system, lab doctor finds what stops lab test`() throws {
    let line = """
      unshare --map-current-user --keep-caps --mount sh -ec '
      mount --bind -o noexec "$PWD" "$PWD"; cd "$PWD"; "$LAB" test 0A --seed 1 || "$LAB" doctor'
      """
    let result = try LabProcess.shell(
      line, in: PythonCourse("week0").folder, environment: ["LAB": LabProcess.executable.path])
    #expect(result.status == 1, "\(result.errors)")
    #expect(result.output.contains(/(?s)could not start:.*✘ engine.*noexec/), "\(result.output)")
  }

  @Test func `Only a syntax error that depends on the version names the interpreter`() throws {
    for (statement, isTooNew) in [("lazy import math", true), ("if True print(1)", false)] {
      let course = try PythonCourse("week0")
      _ = try course.insert(statement, before: "context.send(", in: server)
      let result = try course.lab("test", "0A")
      let said = result.output + result.errors
      #expect(said.contains(/(?s)needs\s+Python\s+3.15.*Python\s+3.*LAB_PYTHON/) == isTooNew, "\(said)")
    }
  }

  @Test func `A deleted engine is restored`() throws {
    let course = try PythonCourse("week0")
    try FileManager.default.removeItem(at: course.folder.appendingPathComponent(".lab/engine/libLabKit.so"))
    #expect(try course.lab("test", "0A").status == 0)
  }
}
