import Decisions
import Foundation
import GradebookDatabase
import TestSupport
import Testing

/// Totals, screens and advice in a course whose settings name its assignments.
struct TotalTests {
  private func term(_ settings: String = AssignmentTests.settings) throws -> Term {
    let term = try Term(settings: settings)
    try term.submit("ana", "1A", at: "2020-09-01", for: "hw1")
    try term.submit("bo", "2A", at: "2020-09-02", for: "hw1")
    return term
  }

  @Test func `An excuse scales equal sums equally, and every changed total is printed`() throws {
    let term = try term()
    try term.lab("gradebook adjust ana hw1 10 --reason demo")
    let said = try term.lab("gradebook excuse all hw2 --reason cancelled")
    // 20 points of the 70 that count.
    #expect(said.contains(/ana .*total 20 → 28.57/) && said.contains(/bo .*total 20 → 28.57/), "\(said)")
    #expect(!said.contains("week"), "\(said)")
    try term.write("id,points\nana,35\n", to: "marks.csv")
    #expect(
      try term.lab("gradebook import marks.csv --assignment report").contains(
        "total 28.57 → 78.57, with 35 in report"))
  }

  @Test func `Assignments can have weights, and a change of them alone is printed`() throws {
    let term = try term()
    try term.write(
      AssignmentTests.settings.replacing("title:", with: "weight: 60%, title:").replacing(
        "points: 40", with: "points: 40, weight: 10%"),
      to: "course.yaml")
    let said = try term.lab("gradebook")
    #expect(
      said.contains("hw1 60 %, hw2 30 %, report 10 %") && said.contains(/ana +total 10 → 20\s/), "\(said)")
    #expect(said.contains(/hw1 +hw2 +report +total\n.*\nweight +60% +30% +10%\n/), "\(said)")
    try term.lab("gradebook excuse ana hw2 --reason ill")
    #expect(try term.totals()["ana"] == "28.57" && term.totals()["bo"] == "40")
  }

  @Test func `With weights on weeks, an assignment has its stages' shares`() throws {
    let term = try term(
      AssignmentTests.settings.replacing("week1:\n", with: "week1:\n    weight: 20%\n").replacing(
        "week2:\n", with: "week2:\n    weight: 60%\n"))
    #expect(try term.totals()["ana"] == "5" && term.totals()["bo"] == "60")
    // hw2 is 15 % of the total, and ana keeps the 5 % of 1A.
    try term.lab("gradebook excuse ana hw2 --reason ill")
    // bo has all of hw1 that counts, which is 65 %.
    try term.lab("gradebook excuse bo week1 --reason ill")
    #expect(try term.totals()["ana"] == "5.88" && term.totals()["bo"] == "76.47")
  }

  @Test func `Grading a week names the assignment that it leaves unfinished`() throws {
    let term = try Term(settings: AssignmentTests.settings)
    try term.upload("in/ana.tar.gz")
    #expect(try term.lab("grade in --week week1 --dry-run").contains(/hw1 also has 2A.*--assignment hw1/))
    try term.grade("in", received: "2020-09-01")
    #expect(
      try term.lab("gradebook").contains(
        "hw1: 2A was never graded. Run: lab grade submissions/ --assignment hw1"))
    let screen = try self.term().lab("gradebook")
    #expect(screen.contains("--assignment hw1") && !screen.contains("week"), "\(screen)")
  }

  @Test func `A regrade of an assignment is applied in all of its weeks`() throws {
    let term = try term()
    for week in ["week1", "week2"] { _ = try term.open().gradebook.rejudge(week: week, reason: "too strict") }
    #expect(
      try term.lab("gradebook rejudging --assignment hw1").contains("rejudging --assignment hw1 --apply"))
    try term.lab("gradebook rejudging --assignment hw1 --apply --reason agreed")
    #expect(try term.open().gradebook.openRejudgings().isEmpty)
  }

  @Test(arguments: ["due: 2020-09-13", "week1:\n"])
  func `The advice about free days works, and limits them`(place: String) throws {
    let wrong = place + (place.hasSuffix("\n") ? "    free_days: 1\n" : ", free_days: 1")
    let settings = "free_days: 5\n" + AssignmentTests.settings.replacing(place, with: wrong)
    let term = try Term(settings: "")
    try term.write(settings, to: "course.yaml")
    let advice = try #require(term.lab("gradebook", status: 64).firstMatch(of: /write: (.*)/)).1
    try term.write(settings.replacing("free_days: 1", with: advice), to: "course.yaml")
    try term.submit("ana", at: "2020-09-16 12:00", for: "hw1")
    try term.submit("ana", at: "2020-09-22 12:00", for: "hw2")
    // hw1 has stages of two weeks, so a week's limit is only hw2's.
    let expected = place.hasSuffix("\n") ? ["30", "27"] : ["24", "30"]
    #expect(try [term.points(in: "hw1")["ana"], term.points(in: "hw2")["ana"]] == expected)
    #expect(try term.lab("package --print-settings").contains("max_free_days: 1"))
  }

  @Test func `A second term in the same folder gets a warning, and a moved deadline does not`() throws {
    let term = try term()
    try term.write(AssignmentTests.settings.replacing("2020-09", with: "2020-10"), to: "course.yaml")
    #expect(try !term.lab("gradebook").contains("earlier term"))
    try term.write(AssignmentTests.settings.replacing("2020-09", with: "2021-03"), to: "course.yaml")
    #expect(try term.lab("gradebook").contains(/earlier term.*points to ana, bo\. .*new folder/))
  }
}
