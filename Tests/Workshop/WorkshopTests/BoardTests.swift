import Curriculum
import Foundation
import Localization
import Testing
import Weeks
import WorkshopAPI
import WorkshopServer

struct BoardTests {
  private let now: Date = Date(timeIntervalSince1970: 1_800_000_000)
  private let catalog: StageCatalog = StageCatalog(Suites.all)
  private let requirements: [String] = Week.week1.suite.requirements.filter { $0.stage == "1A" }.map(\.id)

  /// A participant whose last run was `idle` minutes ago, and had failed for `failing` minutes by then.
  private func row(
    _ id: String, stage: String? = "1A", done: [String] = [], outcome: String? = "failed",
    requirement: String? = nil,
    failing: Int = 0, idle: Int = 0, asking: Int? = nil
  ) -> BoardRow {
    var report = ProgressReport(stage: stage)
    (report.doneStages, report.idleSeconds) = (done, 0)
    report.problem = outcome.map { .init(outcome: $0, scenario: "1A.elect", requirement: requirement) }
    report.problem?.seconds = 60 * failing
    var activity = Activity(joined: now - 86_400)
    activity.report = (report, now - 60 * Double(idle))
    activity.hand = asking.map { ("", now - 60 * Double($0)) }
    return BoardRow(id: id, name: "", activity: activity, catalog: catalog, now: now)
  }

  @Test func `Those who need help come first, and the longest wait before a shorter one`() {
    let rows = BoardRow.byUrgency([
      BoardRow(id: "absent", name: "", activity: nil, catalog: catalog, now: now),
      row("finished", stage: nil, done: ["1A"], outcome: nil), row("left", failing: 50, idle: 61),
      row("passing", outcome: nil, idle: 20),
      row("writing", outcome: "notImplemented", failing: 40), row("new failure", failing: 9),
      row("silent", failing: 1, idle: 10), row("struggling", failing: 30),
      row("asked now", failing: 50, asking: 0),
      row("asked first", stage: nil, outcome: nil, asking: 2),
      BoardRow(id: "never ran", name: "", activity: Activity(joined: now - 900), catalog: catalog, now: now),
    ])
    #expect(
      rows.map { "\($0.id): \($0.state)" } == [
        "asked first: asking", "asked now: asking", "struggling: stuck", "never ran: stuck", "silent: stuck",
        "writing: working", "new failure: working", "passing: working", "left: away", "finished: done",
        "absent: notJoined",
      ])
    #expect(rows[4].problemSeconds == 11 * 60 && rows[8].problemSeconds == 50 * 60)
  }

  @Test func `The room counts stages and failures, without those who are away or still writing`() throws {
    let rows = [
      row("a", requirement: requirements[0]), row("b", requirement: requirements[1]),
      row("c", requirement: requirements[1]), row("d", requirement: requirements[0], idle: 90),
      row("e", requirement: requirements[0], idle: 90),
      row("f", stage: "2A", done: ["0A", "1A"], outcome: "notImplemented"),
    ]
    let room = RoomSummary(
      course: "", rows: rows, assignments: [["1A"], ["4A", "2A"], ["3C"]], catalog: catalog)
    #expect(
      room.stages.map { "\($0.id) \($0.done) \($0.working)" } == ["0A 1 0", "1A 1 5", "4A 0 0", "2A 0 1"])
    #expect(room.commonProblems.map(\.count) == [2, 1])
    #expect(room.commonProblems.first?.problem == rows[1].problem)
    #expect(rows[1].problem?.title == Week.week1.suite.requirements.first { $0.id == requirements[1] }?.title)
  }

  @Test func `A forged report puts no text on the projector, and overflows nothing`() throws {
    var report = ProgressReport(stage: "rude")
    (report.doneStages, report.programmingLanguage, report.idleSeconds, report.hints) = (
      ["rude"], "rude", .max, .min
    )
    report.problem = .init(outcome: "failed", scenario: "rude", requirement: "rude")
    report.problem?.seconds = .max
    var activity = Activity(joined: now)
    activity.report = (report, now - 5)
    let forged = BoardRow(id: "x", name: "", activity: activity, catalog: catalog, now: now)
    let room = RoomSummary(course: "", rows: [forged], assignments: [], catalog: catalog)
    let json = String(decoding: try JSONEncoder().encode(forged) + JSONEncoder().encode(room), as: UTF8.self)
    #expect(!json.contains("rude") && json.contains("failed"))
  }

  @Test(arguments: [3, 0, 8, Int.min]) func `A row shows a step only if it is in range`(step: Int) {
    var report = ProgressReport(stage: "1A")
    report.step = step
    report.stepCount = 7
    var activity = Activity(joined: now)
    activity.report = (report, now)
    let row = BoardRow(id: "a", name: "", activity: activity, catalog: catalog, now: now)
    #expect(row.step == (step == 3 ? 3 : nil))
  }
}
