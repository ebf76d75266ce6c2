import Decisions
import Foundation
import GradePolicy
import GradebookDatabase
import Intake
import Platform
import Settings
import SharedRecords
import Synchronization

/// Follows the gradebook for the board: what is held, what must be graded again, and who has full points.
struct GradebookReview {
  /// More would push the participants off the board.
  private static let maxHolds: Int = 5
  /// The review pauses this many times as long as it took, so that it stays cheap in a large class.
  private static let pauseFactor: Double = 10

  private let classroom: Classroom
  /// Whether this server grades outdated results again by itself.
  private let isGrading: Bool
  /// The newest change and the class's files at the last review.
  private var reviewed: (Int64, ClassVersion?) = (-1, nil)
  private var next: Date = .distantPast

  init(_ classroom: Classroom, isGrading: Bool) {
    self.classroom = classroom
    self.isGrading = isGrading
  }

  mutating func update() throws {
    let start = Date()
    let state = classroom.state
    let open = state.open
    let version = (try open.gradebook.lastChange(), Optional(state.version))
    guard start >= next, version != reviewed else { return }
    let uploads = try classroom.store.uploads()
    let records = try open.records()
    let grades = ClassGrades(records, settings: open.settings.settings, weeks: open.schedule.course)
    try classroom.store.requeue(
      uploads.filter { $0.isGraded && lacksResult($0, records, open) }, recordsAgain: false)
    classroom.regrades.update(from: records, in: open)
    // An upgrade asks nothing of the instructor for results that are released.
    let outdated = open.outdatedWarnings(in: grades, isRegrading: isGrading) {
      $0.cause == .checks || !$0.isReleased || $0.withholdsPoints
    }
    classroom.warnings.replaceNotices(
      with: held(in: grades, open) + unqueued(in: grades, uploads, open)
        + outdated)
    let full = grades.rows.map { row in
      (
        row.student.id,
        Set(row.pieces.flatMap(\.grade.stages).filter { $0.hundredths >= 100 * $0.worth.points }.map(\.id))
      )
    }
    classroom.fullStages.withLock { $0 = Dictionary(full) { $1 } }
    reviewed = version
    next = Date(timeIntervalSinceNow: -start.timeIntervalSinceNow * Self.pauseFactor)
  }

  /// Whether a stage was added to its assignment, or a restored gradebook is from before it was graded.
  private func lacksResult(_ upload: Upload, _ records: ClassRecords, _ open: OpenGradebook) -> Bool {
    (open.work(of: upload)?.parts ?? []).contains { part in
      guard let digest = open.digests(of: upload)[part.week] else { return false }
      let results = records.results[ClassRecords.Work(week: part.week, digest: digest), default: []]
      return !part.stages.allSatisfy { stage in results.contains { $0.has(stage: stage) } }
    }
  }

  private func held(in grades: ClassGrades, _ open: OpenGradebook) -> [String] {
    // An upload is held in each week of its assignment.
    var listed: Set<String> = []
    var lines = grades.holds.map { hold in
      "Held in \(hold.scope.name): \((hold.path as NSString).lastPathComponent) (\(hold.students.abbreviated())), because \(hold.reason)."
    }.filter { listed.insert($0).inserted }
    let others = grades.rows.filter {
      $0.pieces.contains {
        $0.grade.state == .held
          && !$0.grade.doubts.isDisjoint(with: [.time, .toolchain, .contract, .decision])
      }
    }
    if !others.isEmpty { lines.append("Held: the work of \(others.map(\.student.id).abbreviated()).") }
    if lines.count > Self.maxHolds {
      lines = lines.prefix(Self.maxHolds - 1) + ["\(lines.count - Self.maxHolds + 1) more are held."]
    }
    return lines.map { $0 + " See: lab gradebook held" + open.option }
  }

  /// The assignments with work that waits although it was not sent for them, as after a stage has moved.
  private func unqueued(in grades: ClassGrades, _ uploads: [Upload], _ open: OpenGradebook) -> [String] {
    let bySource = Dictionary(uploads.map { ($0.fileName, $0) }) { $1 }
    return grades.schedule.assignments.filter { item in
      grades.rows.flatMap { $0.pieces(of: item) }.contains { piece in
        guard piece.grade.state == .waiting, !piece.grade.awaitsRegrade,
          let upload = bySource[piece.grade.submission?.source ?? ""]
        else { return false }
        return !Set(piece.part.stages).isSubset(of: open.work(of: upload)?.stages ?? [])
      }
    }.map {
      "\($0.name) has work that is not graded in all of its stages. Run: lab grade \($0.scope.option)\(open.option)"
    }
  }
}
