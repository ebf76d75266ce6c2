import Foundation
import Platform
import TestSupport
import Testing

/// A course folder whose programs are built already. They are built once per test run.
enum PreparedCourse {
  /// What is in the student's files.
  enum Code: CaseIterable {
    /// As handed out.
    case starter
    case solution
    /// The solution with a comment more: another digest, the same behaviour.
    case commented
    /// The solution, but one vote less makes a leader.
    case broken
    /// The solution, but a leader answers reads without asking whether it still leads.
    case staleReads
  }

  private static let files = FileManager.default

  /// The folder in which everything is built.
  private static func original() throws -> URL {
    try Fixture.folder(named: "course") { folder in
      try #require(try LabProcess.run("start", "week1", in: folder).status == 0)
      for code in Code.allCases {
        try write(code, in: folder)
        let result = try LabProcess.run("test", "1A.elect", "--seeds", "1", "--shrink-for", "0s", in: folder)
        try #require([0, 1].contains(result.status), "\(result.output)\(result.errors)")
      }
    }
  }

  /// A copy in a folder of its own, without records.
  static func copy(_ code: Code = .solution) throws -> URL {
    let original = try original()
    let copy = files.temporaryDirectory.appendingPathComponent("lab-course-\(UUID())")
    try files.createDirectory(at: copy.appendingPathComponent(".lab"), withIntermediateDirectories: true)
    for part in ["week1", ".lab/LabKit", ".lab/course.json"] {
      try files.copyItem(at: original.appendingPathComponent(part), to: copy.appendingPathComponent(part))
    }
    // Programs are never written to. One that this process wrote would be busy as long as a child holds it open.
    let built = original.appendingPathComponent(".lab/bin")
    let programs = copy.appendingPathComponent(".lab/bin")
    try files.createDirectory(at: programs, withIntermediateDirectories: true)
    for name in try files.contentsOfDirectory(atPath: built.path) {
      let (program, link) = (built.appendingPathComponent(name), programs.appendingPathComponent(name))
      do { try files.linkItem(at: program, to: link) } catch {
        // Another disk.
        try files.copyProgram(at: program, to: link)
      }
    }
    try write(code, in: copy)
    return copy
  }

  /// Makes the student's files what is asked for.
  static func write(_ code: Code, in course: URL) throws {
    let place = course.appendingPathComponent("week1/Sources/Raft")
    let source = code == .starter ? "Labs/week1-raft" : "Solutions/week1-raft"
    let from = LabProcess.repository.appendingPathComponent("\(source)/Sources/Raft")
    let program = try Data(
      contentsOf: LabProcess.repository.appendingPathComponent("\(source)/Sources/week1-node/main.swift"))
    try program.write(to: course.appendingPathComponent("week1/Sources/week1-node/main.swift"))
    for old in try files.contentsOfDirectory(atPath: place.path) {
      try files.removeItem(at: place.appendingPathComponent(old))
    }
    for name in try files.contentsOfDirectory(atPath: from.path) {
      var text = try String(contentsOf: from.appendingPathComponent(name), encoding: .utf8)
      if code == .broken && name == "Raft+Election.swift" {
        try #require(text.contains("isMajority(votes)"))
        text = text.replacing("isMajority(votes)", with: "2 * votes.count >= log.members.count - 1")
      }
      if code == .staleReads && name == "KeyValueServer+Operations.swift" {
        let line = "    var round = 0\n"
        try #require(text.contains(line))
        let answer = "    context.reply(.value(replicated.store.value(of: key)), to: token)\n    return\n"
        text = text.replacing(line, with: answer + line)
      }
      if code == .commented && name == "Raft.swift" { text += "// One line more.\n" }
      try text.write(to: place.appendingPathComponent(name), atomically: true, encoding: .utf8)
    }
  }
}
