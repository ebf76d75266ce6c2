import Decisions
import Exports
import Foundation
import GradePolicy
import GradebookDatabase
import Localization
import Platform
import Settings
import SharedRecords
import Synchronization
import WorkshopAPI

/// Tells a participant what the settings allow about their own grades.
final class ResultRoutes: Sendable {
  /// The class's grades at one moment. Computing them takes too long to repeat for every request.
  private struct Snapshot {
    let time: Date = Date()
    var course: ClassGrades?
    var submissions: [String: [Submission]] = [:]
    var pages: [String: FeedbackPages] = [:]
    /// The marked assignments whose marks participants may see.
    var shownMarks: [GradeItem] = []
  }

  private let classroom: Classroom
  private let snapshot: Mutex<Snapshot> = Mutex(Snapshot())

  init(_ classroom: Classroom) { self.classroom = classroom }

  func results(of participant: Participant) throws -> ParticipantResults {
    let (state, uploads) = (classroom.state, try classroom.store.uploads(of: participant.student))
    let isHandRaised = try classroom.store.activities(of: participant.student).values.contains {
      $0.hand != nil
    }
    return try withSnapshot(state) { snapshot in
      let recorded = snapshot.submissions[participant.student, default: []].compactMap {
        state.open.work(named: $0.scope.name) ?? $0.scope.stages?.first.flatMap(state.open.work)
      }
      var names: Set<String> = []
      let row = snapshot.course?.row(of: participant.student)
      let marked = snapshot.shownMarks.filter { (row?.grade(in: $0).state ?? .notSubmitted) != .notSubmitted }
      let items = (recorded + uploads.compactMap(state.open.work) + marked).filter {
        names.insert($0.name).inserted
      }
      let work = try items.map { item in
        let latest = uploads.last { state.open.work(of: $0)?.name == item.name }
        let pages = try Self.pages(for: item, state, &snapshot)
        var result = try Self.result(in: pages, of: participant.student, latest: latest, asOf: snapshot.time)
        if result.state == .waiting, let latest, !latest.isGraded {
          result.provisional = classroom.provisionalResults[latest]
        }
        result.details = try latest.map { try ReceiptDetails(of: $0, in: classroom) }
        return result
      }
      let moved = row?.pieces.filter { $0.grade.dueDate != $0.classDue } ?? []
      var results = ParticipantResults(
        work: work, extensions: moved.reduce(into: [:]) { $0[$1.grade.name] = $1.grade.dueDate },
        isHandRaised: isHandRaised)
      results.receipts = uploads.map(\.receipt)
      return results
    }
  }

  /// The feedback page and its diagrams, by file name.
  func pages(of participant: Participant, for work: String) throws -> [String: String] {
    let state = classroom.state
    let pages = try withSnapshot(state) { snapshot in
      guard let item = snapshot.shownMarks.first(where: { $0.name == work }) ?? state.open.work(named: work)
      else {
        throw Refusal.notFound
      }
      return try Self.pages(for: item, state, &snapshot)
    }
    let item = pages.item
    guard let row = pages.grades.row(of: participant.student),
      let page = try pages.page(for: row, showing: pages.shownPieces(of: row), diagramsNamed: item.name)
    else { throw Refusal.notFound }
    var files = page.diagrams.mapValues { String(decoding: $0, as: UTF8.self) }
    files[item.name + ".html"] = try page.feedback.page()
    return files
  }

  private func withSnapshot<Value: Sendable>(
    _ state: Classroom.State, _ body: (inout Snapshot) throws -> Value
  ) throws
    -> Value
  {
    try snapshot.withLock { snapshot in
      if snapshot.course == nil || abs(snapshot.time.timeIntervalSinceNow) >= 1 {
        var new = Snapshot()
        let records = try state.open.records()
        new.course = ClassGrades(records, settings: state.settings, weeks: state.open.schedule.course)
        new.submissions = Dictionary(grouping: records.submissions, by: \.student)
        let released = try state.open.gradebook.assignmentsWithReleasedMarks()
        new.shownMarks = state.open.schedule.assignments.filter {
          $0.kind == .marked && released.contains($0.name)
        }
        snapshot = new
      }
      return try body(&snapshot)
    }
  }

  private static func pages(for item: GradeItem, _ state: Classroom.State, _ snapshot: inout Snapshot) throws
    -> FeedbackPages
  {
    if let known = snapshot.pages[item.name] { return known }
    let isInCourse = state.open.schedule.course.contains { $0.week == item.scope.week }
    let grades = try (isInCourse ? snapshot.course?.only(item) : nil) ?? state.open.grades(of: item)
    let pages = try FeedbackPages(grades, item: item, from: state.open)
    snapshot.pages[item.name] = pages
    return pages
  }

  private static func result(in pages: FeedbackPages, of student: String, latest: Upload?, asOf time: Date)
    throws
    -> WorkResult
  {
    let item = pages.item
    var result = WorkResult(
      name: item.name, receipt: latest?.receipt, state: .waiting, maxPoints: item.maxPoints)
    guard let row = pages.grades.row(of: student) else { return result }
    // The result of an earlier submission must not pass for that of the latest.
    let isRecorded = latest.map { $0.recorded ?? .distantFuture < time } ?? true
    result.isHeld = isRecorded && row.grade(in: item).state == .held
    let shown = pages.shownPieces(of: row)
    result.isOutdated = isRecorded && !row.grade(in: item).outdated.isEmpty
    guard !shown.isEmpty else {
      result.state = .withheld
      return result
    }
    guard isRecorded,
      !shown.contains(where: { $0.grade.state == .waiting }),
      let feedback = try pages.page(for: row, showing: shown, diagramsNamed: nil)?.feedback
    else { return result }
    let grade = feedback.grade
    (result.state, result.summary) = (.shown, feedback.summary)
    result.points = grade.hundredths.map { Double($0) / 100 }
    result.notes =
      grade.parts.filter { ![.stage, .bonus].contains($0.kind) }
      .map { Text(verbatim: Decimals.text(hundredths: $0.hundredths) + " ") + $0.words }
      + feedback.remarks + feedback.problems.map { $0.title + Text(verbatim: ":\n") + $0.message }
    result.failures = grade.stages.flatMap { feedback.scenarios[$0.id] ?? [] }.filter { !$0.isPassed }.map {
      WorkResult.Failure(
        scenario: $0.id, reason: $0.words, isReleased: $0.run != nil, command: $0.run?.command)
    }
    return result
  }
}

extension FeedbackPages {
  /// The parts of the item whose results a participant may see now.
  fileprivate func shownPieces(of row: ClassGrades.Row) -> [PartGrade] {
    row.pieces(of: item).filter { piece in
      // Marked work gets here only after its release.
      item.kind == .marked || grades.settings.showsResultsAtOnce(due: piece.classDue)
        || isReleased(piece)
    }
  }
}

extension CourseSettings {
  /// Whether participants see their results in work with this deadline before a release.
  func showsResultsAtOnce(due: Date?) -> Bool { results.map { $0 == .atOnce } ?? (due == nil) }
}
