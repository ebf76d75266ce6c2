import Board
import Decisions
import Foundation
import GradebookDatabase
import HTMLPages
import HTTPSupport
import Localization
import NIOHTTP1
import Settings
import TerminalOutput
import WorkshopDatabase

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
  private let catalog: StageCatalog
  private let translator: Translator?
  private let pages: (board: String, projector: String)

  init(_ classroom: Classroom, gradesUploads: Bool, language: String) throws {
    self.classroom = classroom
    self.gradesUploads = gradesUploads
    catalog = StageCatalog(classroom.state.open.suites)
    translator = Language.translator(for: language)
    pages = try Language.using(translator) {
      let translations = try PageTemplate.translations(for: ["board.js"])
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
      ungraded: gradesUploads ? try classroom.store.ungradedUploads().count : nil,
      warnings: classroom.warnings.all)
    return Language.using(translator) { .json(data, texts: .localized) }
  }

  func room(at time: Date) throws -> WebResponse {
    let room = summary(of: try rows(at: time))
    return Language.using(translator) { .json(["room": room], texts: .localized) }
  }

  private func rows(at time: Date) throws -> [BoardRow] {
    let activities = try classroom.store.activities()
    return classroom.state.students.values.map {
      BoardRow(id: $0.id, name: $0.name, activity: activities[$0.id], catalog: catalog, now: time)
    }
  }

  private func summary(of rows: [BoardRow]) -> RoomSummary {
    let state = classroom.state
    return RoomSummary(
      course: state.settings.course, rows: rows, assignments: state.open.schedule.assignments.map(\.stages),
      catalog: catalog)
  }
}
