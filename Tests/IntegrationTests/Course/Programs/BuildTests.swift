import Foundation
import Glibc
import Languages
import Platform
import Runner
import Testing

/// What becomes of a student's sources on their way to a program.
@Suite("Builds", .serialized, .courseFolder)
struct BuildTests {
  private func errors(_ student: StudentCourse) throws -> [String] {
    try #require(throws: BuildFailure.self) { try student.build() }.errors.map(\.english)
  }

  @Test("a module without a file is named, with the command that brings the starter's back")
  func missingSources() throws {
    let student = try StudentCourse()
    try FileManager.default.removeItem(at: student.sources)
    let failure = try #require(throws: BuildFailure.self) { try student.build() }
    #expect(failure.errors.count == 1)
    #expect(failure.description.hasPrefix("week1/Sources/Raft holds no Swift file. Type `lab start week1`"))
    #expect(failure.whereToLook == nil, "The compiler has not said anything.")
  }

  @Test("a module that a student's own Package.swift adds is refused as the grader does, with the reason")
  func ownModule() throws {
    let student = try StudentCourse(of: CafeCode.suite)
    let helpers = student.sources.deletingLastPathComponent().appendingPathComponent("Helpers")
    try FileManager.default.createDirectory(at: helpers, withIntermediateDirectories: true)
    try Data("public let answer = 42\n".utf8).write(to: helpers.appendingPathComponent("Answer.swift"))
    try student.write("import Helpers\n", to: "Answer.swift")
    let errors = try errors(student)
    #expect(errors.count == 1)
    #expect(errors.first?.hasPrefix("Sources/Cafe/Answer.swift:1:8: error: no such module 'Helpers'") == true)
    #expect(errors.first?.hasSuffix("as grading does)") == true)
  }

  @Test("a linker error is named with the student's file and line, and nothing else")
  func linkerError() throws {
    let student = try StudentCourse(of: CafeCode.suite)
    let file = student.sources.appendingPathComponent("Link.swift")
    defer { try? FileManager.default.removeItem(at: file) }
    try student.write(
      """
      @_silgen_name("no_such_symbol") func noSuchSymbol() -> Int
      extension Server { func useIt() -> Int { noSuchSymbol() } }
      """, to: "Link.swift")
    #expect(
      try errors(student) == ["Sources/Cafe/Link.swift:2: error: undefined reference to 'no_such_symbol'"])
  }

  @Test("below an error stands what the compiler notes about it, where it helps, and nothing about a warning")
  func notes() throws {
    let student = try StudentCourse(of: CafeCode.suite)
    let file = student.sources.appendingPathComponent("Notes.swift")
    defer { try? FileManager.default.removeItem(at: file) }
    try student.write(
      """
      enum Weather { case sun, rain }
      func umbrellas(_ weather: Weather) -> Int { switch weather { case .rain: 1 } }
      func tell(_ weather: Weather?) { print("error: ", weather) }
      """, to: "Notes.swift")
    let missing = try errors(student)
    #expect(missing.count == 1 && missing[0].hasSuffix("\n  note: add missing case: '.sun'"), "\(missing)")

    try student.write("struct Envelope: Hashable { var address: (Int, Int) }", to: "Notes.swift")
    let errors = try errors(student)
    let unhashable = try #require(errors.first { $0.contains("protocol 'Hashable'") })
    #expect(unhashable.contains("\n  note: stored property type '(Int, Int)' does not"), "\(unhashable)")
    #expect(!errors.contains { $0.contains("add stubs") })
  }

  @Test("a program whose file somebody still holds open for writing is started when it is let go")
  func busyProgram() throws {
    let student = try StudentCourse()
    // A file of its own: one that is being run cannot be opened for writing.
    let copy = FileManager.default.temporaryDirectory.appendingPathComponent("lab-busy-\(UUID())")
    defer { try? FileManager.default.removeItem(at: copy) }
    try FileManager.default.copyProgram(at: URL(fileURLWithPath: try student.build()), to: copy)
    let scenario = Scenario("0.calm", "nothing happens", points: 1, program: "raft", clusterSizes: [3]) {
      trial in
      trial.boot(trial.nodes)
      try trial.advance(milliseconds: 1)
    }
    let held = open(copy.path, O_WRONLY)
    try #require(held >= 0, "\(String(cString: strerror(errno)))")
    // A thread of its own: the queues may be full of other tests.
    Thread.detachNewThread {
      Thread.sleep(forTimeInterval: 0.2)
      close(held)
    }
    let result = SuiteRunner(program: copy.path, baseSeed: 1).runSeed(
      scenario, 1, ProcessPool(program: copy.path))
    #expect(result.outcome == .passed, "\(result.message ?? "")")
  }

  @Test("each of several edits, built one right after the other, is what runs")
  func quickSuccession() throws {
    let student = try StudentCourse(of: CafeCode.suite)
    let start = "  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {\n"
    try student.replace(start, with: start + "    stop()\n", in: "Server.swift")
    let scenario = Scenario("0.mark", "stops at once", points: 1, program: "cafe", clusterSizes: [1]) {
      trial in
      trial.boot([1])
      try trial.advance(milliseconds: 1)
    }
    let edits = Sweep.count(20, in: "week0", sample: 6)
    for number in 1...edits {
      // Every edit has the same length, and those in the second half have the same date. Every third one also rewrites another file unchanged.
      try student.write(
        "extension Server {\n  func stop() { fatalError(\"edit \(100 + number)\") }\n}\n",
        to: "Server+Stop.swift"
      )
      if number % 3 == 0 { try student.replace(start, with: start, in: "Server.swift") }
      if number > edits / 2 {
        // As an archive unpacks it: two contents with one time.
        let file = student.sources.appendingPathComponent("Server+Stop.swift")
        try FileManager.default.setAttributes(
          [.modificationDate: Date(timeIntervalSince1970: 1_700_000_000)], ofItemAtPath: file.path)
      }
      let program = try student.build()
      let result = SuiteRunner(program: program, baseSeed: 1).runSeed(
        scenario, 1, ProcessPool(program: program))
      #expect(
        result.message?.english.contains("Fatal error: edit \(100 + number), ") == true,
        "\(result.message ?? "")")
    }
  }
}
