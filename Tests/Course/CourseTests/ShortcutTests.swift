import Curriculum
import Exercises
import Foundation
import Languages
import Platform
import TestSupport
import Testing
import Verification
import Weeks

struct ShortcutTests {
  private func limits(_ header: String) throws -> [String] {
    let patch = try Scratch.folder().appendingPathComponent("lazy.patch")
    try Data("\(header)\n--- a/x\n+++ b/x\n@@ -1 +1 @@\n-a\n+b\n".utf8).write(to: patch)
    let suite = try #require(Suites.all.first { $0.week == "week1" })
    return try Shortcut.limits(in: patch, of: suite).map {
      "\($0.stage.id)\($0.bound == .atMost ? "=" : ">=")\($0.points)"
    }
  }

  @Test func `Every stage has a shortcut, and none may keep more than half`() throws {
    let parent = try #require(ExerciseFolder.installedParent)
    let exercises = try FileManager.default.contentsOfDirectory(atPath: parent.path).map {
      try Curriculum.Suite(ExerciseFolder(parent.appendingPathComponent($0)))
    }
    #expect(!exercises.isEmpty)
    for suite in Suites.all + exercises {
      let limits = try suite.languages.map(suite.written)
        .flatMap { try Shortcut.all(of: $0, in: LabProcess.repository) }.flatMap(\.limits)
        .filter { $0.bound == .atMost }
      #expect(Set(limits.map(\.stage.id)) == Set(suite.stages.map(\.id)))
      #expect(limits.filter { 2 * $0.points > $0.stage.maxPoints }.map(\.stage.id) == [])
    }
  }

  @Test(arguments: [
    "Keeps at most: 1A 6, 1B 0", "\u{FEFF}keeps at most:1A\t6 ,1B\u{A0}0 \r",
    "It is lazy.\n Keeps at most: 1A 6\nKeeps at most: 1B 0",
  ])
  func `Limits are read as people write them`(header: String) throws {
    #expect(try limits(header) == ["1A=6", "1B=0"])
  }

  @Test func `A misspelled bound is refused, and a sentence is not taken for one`() throws {
    let error = try #require(throws: UsageError.self) { try limits("Keeps at leest: 1A 6") }
    #expect(error.text.english.contains("lazy.patch:1: a limit begins with"))
    #expect(try limits("Keeps at most 100 sessions.") == [])
  }

  @Test func `A stage can have both limits`() throws {
    #expect(try limits("Keeps at most: 1A 6\nKeeps at least: 1A 6, 1B 20") == ["1A=6", "1A>=6", "1B>=20"])
  }

  @Test(arguments: [
    ("1A 0", "1A has 15 points, so a limit of 0 checks nothing"), ("1A 16", "1A has only 15 points"),
    ("1A 7", "the least that it keeps in 1A is more than the most"),
    ("half", "a limit is a stage and its points, as in: Keeps at least: 1A 7"),
  ])
  func `A wrong least number of points is refused with its line`(limit: String, message: String) throws {
    let error = try #require(throws: UsageError.self) {
      try limits("Keeps at most: 1A 6\nKeeps at least: \(limit)")
    }
    #expect(error.text.english.contains("lazy.patch:2: " + message))
  }

  @Test(arguments: [
    ("7", "a limit is a stage and its points"), ("", "a limit is"), ("1A -1", "a limit is"),
    ("1A 50%", "a limit is"), ("2A 3", "week1 has no stage \"2A\""), ("1A 15", "1A has 15 points"),
    ("1A 3, 1A 4", "1A has two limits"),
  ])
  func `A wrong limit is refused with its line`(limit: String, message: String) throws {
    let error = try #require(throws: UsageError.self) { try limits("It is lazy.\nKeeps at most: \(limit)") }
    #expect(error.text.english.contains("lazy.patch:2: " + message))
  }
}
