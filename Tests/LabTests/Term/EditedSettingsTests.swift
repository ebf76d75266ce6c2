import Foundation
import TestSupport
import Testing

/// Decisions keep their meaning when course.yaml changes. 1A has 15 points, and 1B and 1C have 20 each.
struct EditedSettingsTests {
  private static func settings(_ assignments: KeyValuePairs<String, String>, zone: String = "UTC") -> String {
    "time_zone: \(zone)\npercent_a_day: 10\ntopics: [\(assignments.map(\.value).joined(separator: ", "))]\nassignments:\n"
      + assignments.map { "  \($0): {stages: [\($1)], due: 2020-03-10}\n" }.joined()
  }

  /// Runs the command that `lab gradebook held` offers after a label.
  private func settle(_ label: String, in term: Term, points: String = "") throws {
    let listed = try term.lab("gradebook held")
    let line = try #require(listed.split(separator: "\n").first { $0.contains(label + ":") }, "\(listed)")
    let command = String(try #require(line.firstMatch(of: /lab (gradebook .*)/)).1)
    try term.lab(command.replacing("POINTS", with: points).replacing("…", with: "settled"))
  }

  @Test func `A stage that is added to the topics is under no earlier decision`() throws {
    let term = try Term(settings: "time_zone: UTC\ntopics: [1A]\nweeks: {week1: {due: 2020-03-10}}\n")
    try term.lab("gradebook set ana week1 8 --reason why")
    try term.lab("gradebook excuse bo week1 --reason why")
    try term.write(
      "time_zone: UTC\ntopics: [1A, 1B]\nweeks: {week1: {due: 2020-03-20, stages: {1A: {due: 2020-03-10}}}}\n",
      to: "course.yaml")
    for student in ["ana", "bo"] { try term.submit(student, at: "2020-03-19", for: "1B") }
    #expect(try term.points(in: "week1-1A") == ["ana": "8", "bo": "excused", "cy": "–", "dee": "–"])
    #expect(try term.points(in: "week1-1B").filter { $0.value == "20" }.keys.sorted() == ["ana", "bo"])
  }

  @Test func `An extension follows its assignment to other stages, also after a new name`() throws {
    let term = try Term(settings: Self.settings(["hw": "1A"]))
    try term.lab("gradebook extend ana hw '5 days' --reason ill")
    for assignments: KeyValuePairs in [["work": "1A"], ["work": "1B"]] {
      try term.write(Self.settings(assignments), to: "course.yaml")
      try term.lab("gradebook")
    }
    try term.submit("ana", at: "2020-03-15 12:00", for: "work")
    #expect(try term.points(in: "work")["ana"] == "20")
  }

  @Test(
    arguments: [("set ana hw 30", "12"), ("adjust ana hw -12", "-3"), ("excuse ana hw", "")], [true, false])
  func `A decision about other work holds the grade until either offered command settles it`(
    decision: (command: String, points: String), applies: Bool
  ) throws {
    let isExcuse = decision.points.isEmpty
    let term = try Term(settings: Self.settings(["hw": isExcuse ? "1B" : "1A, 1B"]))
    try term.submit("ana", at: "2020-03-09")
    try term.lab("gradebook \(decision.command) --reason why")
    try term.write(Self.settings(["hw": isExcuse ? "1A, 1B" : "1A"]), to: "course.yaml")
    #expect(try term.lab("gradebook").contains("no longer clear"))
    #expect(try term.points(in: "hw")["ana"] == "held")
    try settle(applies ? "it applies" : "it does not", in: term, points: decision.points)
    let expected = isExcuse ? (kept: "excused", ended: "35") : (kept: "12", ended: "15")
    #expect(try term.points(in: "hw")["ana"] == (applies ? expected.kept : expected.ended))
  }

  @Test func `The date that a week's extension gave its last deadline does not move to another one`() throws {
    func settings(first stage: String) -> String {
      Self.settings(["one": stage, "two": "1B"]).replacing(
        "[1B], due: 2020-03-10", with: "[1B], due: 2020-03-14")
    }
    let term = try Term(settings: settings(first: "1A"))
    try term.lab("gradebook extend ana week1 '2 days' --reason ill")
    try term.write(settings(first: "1C"), to: "course.yaml")
    try term.submit("ana", at: "2020-03-13 12:00", for: "one")
    #expect(try term.points(in: "one")["ana"] == "18")
  }

  @Test func `Two assignments that swap their names hold an extension`() throws {
    let term = try Term(settings: Self.settings(["one": "1A", "two": "1B"]))
    try term.submit("ana", at: "2020-03-12 12:00")
    try term.lab("gradebook extend ana one '2 days' --reason ill")
    try term.write(Self.settings(["two": "1A", "one": "1B"]), to: "course.yaml")
    #expect(try ["one", "two"].map { try term.points(in: $0)["ana"] } == ["held", "held"])
  }

  @Test(arguments: ["Asia/Seoul", "America/New_York"])
  func `After a corrected time zone, a typed time is not late, and a typed extension is held`(zone: String)
    throws
  {
    let term = try Term(settings: Self.settings(["hw": "1A"]))
    try term.submit("ana", at: "2020-03-10 22:00", for: "hw")
    try term.submit("bo", at: "2020-03-12 22:00", for: "hw")
    try term.lab("gradebook extend bo hw '2020-03-12 23:59' --reason ill")
    try term.write(Self.settings(["hw": "1A"], zone: zone), to: "course.yaml")
    let points = try term.points(in: "hw")
    #expect(["held", "15"].contains(points["ana"]) && points["bo"] == "held", "\(points)")
    try settle("it applies", in: term)
    for time in ["2020-03-10 22:00", "2020-03-12 22:00"] {
      try term.grade("hw \(time)", for: "hw", received: time)
    }
    #expect(try term.points(in: "hw").filter { $0.value == "15" }.keys.sorted() == ["ana", "bo"])
  }

  @Test func `A dropped topic no longer counts`() throws {
    let term = try Term(settings: "topics: [1A, 2A]\n")
    try term.submit("ana", at: "2020-03-09", for: "week2")
    try term.write("topics: [1A]\n", to: "course.yaml")
    #expect(try term.lab("gradebook").contains(/week2 \d+ → no longer counts/))
  }

  @Test func `A due date without a time zone stops grading and packaging`() throws {
    let term = try Term()
    try term.write("weeks:\n  week1: {due: 2027-01-04 23:59}\n", to: "course.yaml")
    for command in ["gradebook", "gradebook --export csv a.csv", "package --print-settings"] {
      #expect(
        try term.lab(command, status: 64).contains("course.yaml:2: a due date needs the course's time zone"))
    }
  }

  @Test func `The manual's example of topics leaves week 0 ungraded`() throws {
    let page = try Term(in: LabProcess.repository).read("Labs/Manual/Instructor/settings.md")
    let example = try #require(page.firstMatch(of: /```yaml\n(topics: [^`]*)/)).1
    let term = try Term()
    try term.write(String(example), to: "course.yaml")
    let listed = try term.lab("gradebook assignments")
    #expect(example.contains("week0") && listed.contains("gossip") && !listed.contains("week0"), "\(listed)")
  }
}
