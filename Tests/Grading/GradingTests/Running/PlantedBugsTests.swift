import Builds
import Checkers
import Curriculum
import Foundation
import KnownBugs
import Runner
import SharedRecords
import Testing
import Weeks

@Suite("What a submission fails like")
struct PlantedBugsTests {
  private let folder = FileManager.default.temporaryDirectory.appendingPathComponent("lab-bugs-\(UUID())")

  private func patch(_ name: String, _ words: String) throws -> URL {
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    let file = folder.appendingPathComponent("\(name).patch")
    try Data("\(words)\n--- a/A.swift\n+++ b/A.swift\n@@ -1,1 +1,1 @@\n-a\n+b\n".utf8).write(to: file)
    return file
  }

  /// What broke, by scenario; nil for one that is passed.
  private func signature(_ ends: [String: String?]) -> FailureSignature {
    FailureSignature(
      ends.map { scenario, broken in
        ScenarioRecord(
          stage: "1A", scenario: scenario, title: "", outcome: broken == nil ? "passed" : "failed", points: 0,
          maxPoints: 1, seedsRun: 1, seedsFailed: broken == nil ? 0 : 1, failingSeed: nil,
          message: broken.map { "\($0): n1 and n\(scenario.count)" },
          requirementID: broken?.lowercased().replacing(" ", with: "-"), virtualMilliseconds: 0,
          wallMilliseconds: 0)
      })
  }

  @Test("the bug comes first whose failures are the same, in the same ways and no others")
  func likest() throws {
    var bugs = PlantedBugs()
    let all = ["a": "Log matching", "b": "Log matching", "c": "No progress", "d": nil]
    bugs.put(try PlantedBugs.Bug(patch("same", "The same bug."), signature(all)))
    bugs.put(
      try PlantedBugs.Bug(patch("more", "It breaks more."), signature(all.merging(["d": "Crash"]) { $1 })))
    bugs.put(
      try PlantedBugs.Bug(
        patch("otherwise", "Another way."), signature(all.mapValues { $0 == nil ? nil : "Votes" })))
    bugs.put(try PlantedBugs.Bug(patch("half", "Half."), signature(["a": "Log matching"])))
    let found = bugs.likest(signature(all))
    #expect(found.map(\.bug.name) == ["same", "more", "half"])
    #expect(found.map(\.common) == [3, 3, 1])
    #expect(found.map(\.of) == [3, 3, 3])
    #expect(found.map(\.besides) == [[], ["d"], []])
    #expect(found[0].bug.words == "The same bug.")
  }

  @Test func `An old failure matches each requirement that had its name`() throws {
    var bugs = PlantedBugs()
    for id in ["one", "two", "three"] {
      bugs.put(try PlantedBugs.Bug(patch(id, "A bug."), signature(["a": id])))
    }
    let score = ScenarioRecord(
      stage: "1A", scenario: "a", title: "", outcome: "failed", points: 0, maxPoints: 1, seedsRun: 1,
      seedsFailed: 1, failingSeed: nil, message: "Name: n1", requirementID: "one two", virtualMilliseconds: 0,
      wallMilliseconds: 0)
    #expect(bugs.likest(FailureSignature([score])).map(\.bug.name) == ["one", "two"])
  }

  @Test func `Every way in the stored signatures is an outcome or a current requirement`() throws {
    for suite in Suites.all {
      let bugs = try PlantedBugs(
        in: SolutionCourse.repository().appendingPathComponent("Tests/Mutants/\(suite.week)"))
      let known = Set(suite.requirements.map(\.id))
      let ways = bugs.bugs.flatMap(\.signature.failures.values).flatMap(\.ways).filter {
        Outcome(rawValue: $0) == nil
      }
      #expect(Set(ways).subtracting(known) == [])
    }
  }

  @Test("signatures are out of date for patches that are new or changed, and are forgotten with theirs")
  func missing() throws {
    let patches = [try patch("a", "One."), try patch("b", "Two.")]
    var bugs = PlantedBugs()
    #expect(try bugs.missing(of: patches) == patches)
    for patch in patches { bugs.put(try PlantedBugs.Bug(patch, signature(["x": "Votes"]))) }
    try bugs.write(to: folder)
    bugs = try PlantedBugs(in: folder)
    #expect(try bugs.missing(of: patches) == [])
    _ = try patch("b", "Two, changed.")
    #expect(try bugs.missing(of: patches) == [patches[1]])
    bugs.keep(only: [patches[0]])
    #expect(bugs.bugs.map(\.name) == ["a"])
  }
}
