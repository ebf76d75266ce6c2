import Decisions
import Foundation
import GradebookDatabase
import HTMLPages
import HTTPSupport
import Localization
import NIOHTTP1
import Settings
import SharedRecords
import Synchronization
import TerminalOutput

/// The board and the projector's view: two pages without any data, and the data that their scripts fetch with a token.
struct BoardRoutes: Sendable {
  private struct BoardData: Encodable {
    let room: RoomSummary
    let participants: [BoardRow]
    /// How many submissions wait for the grader; nil if this server does not grade.
    let ungraded: Int?
    let warnings: [String]
  }

  private let classroom: Classroom
  private let gradesUploads: Bool
  private let translator: Translator?
  private let pages: (board: String, projector: String)

  init(_ classroom: Classroom, gradesUploads: Bool, language: String) throws {
    self.classroom = classroom
    self.gradesUploads = gradesUploads
    translator = Language.translator(for: language)
    pages = try Language.using(translator) {
      let translations = try PageTemplate.translations(for: ["board.js", "board-questions.js"])
      func page(_ view: String) throws -> String {
        try PageTemplate.fill("board.html", with: ["view": view, "translations": translations])
      }
      return (try page("board"), try page("projector"))
    }
  }

  func page(isProjector: Bool) -> WebResponse {
    WebResponse(.ok, "text/html; charset=utf-8", Array((isProjector ? pages.projector : pages.board).utf8))
  }

  func board(at time: Date) throws -> WebResponse {
    let rows = try rows(at: time)
    let data = BoardData(
      room: summary(of: rows), participants: BoardRow.byUrgency(rows),
      ungraded: gradesUploads
        ? try classroom.store.ungradedUploads().count + classroom.regrades.waiting.count : nil,
      warnings: classroom.warnings.all)
    return Language.using(translator) { .json(data, texts: .localized) }
  }

  func room(at time: Date) throws -> WebResponse {
    let room = summary(of: try rows(at: time))
    return Language.using(translator) { .json(["room": room], texts: .localized) }
  }

  private func rows(at time: Date) throws -> [BoardRow] {
    let activities = try classroom.store.activities()
    let full = classroom.fullStages.withLock { $0 }
    let assigned = assignedStages()
    let catalog = StageCatalog(classroom.state.open.suites)
    return classroom.state.students.values.map {
      var row = BoardRow(id: $0.id, name: $0.name, activity: activities[$0.id], catalog: catalog, now: time)
      row.addGrades(full: full[$0.id, default: []], assigned: assigned)
      return row
    }
  }

  /// The required stages of the work that the settings name, or of the whole course if they name none.
  private func assignedStages() -> Set<String> {
    let schedule = classroom.state.open.schedule
    let settings = schedule.settings
    let named = schedule.assignments.filter {
      $0.rules.due != nil || settings.assignments.map(\.name).contains($0.name)
    }
    let listed = schedule.assignments.filter { settings.weeks[$0.scope.week] != nil }
    let work = [named, listed].first { !$0.isEmpty } ?? schedule.assignments
    let bonuses = schedule.course.flatMap { week in
      week.stages.filter { settings.rules(of: week.week).worth(of: $0).isBonus }
    }
    return Set(work.flatMap(\.stages)).subtracting(bonuses.map(\.id))
  }

  private func summary(of rows: [BoardRow]) -> RoomSummary {
    let state = classroom.state
    return RoomSummary(
      course: state.settings.course, rows: rows, assignments: state.open.schedule.assignments.map(\.stages),
      catalog: StageCatalog(state.settings.units(among: state.open.suites)))
  }
}
