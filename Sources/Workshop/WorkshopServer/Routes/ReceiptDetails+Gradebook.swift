import Decisions
import Foundation
import GradePolicy
import GradebookDatabase
import Settings
import SharedRecords
import WorkshopAPI

extension ReceiptDetails {
  /// Reads what the intake and the settings have made of an upload.
  init(of upload: Upload, in classroom: Classroom) throws {
    let state = classroom.state
    let gradebook = state.open.gradebook
    let limit = try classroom.hourlyLimit(of: upload.student)
    self.init(submissionsLeft: limit.submissionsLeft(at: Date()))
    gradingMilliseconds = limit.delay(of: upload.receipt, at: Date())?.milliseconds
    guard let item = state.open.work(of: upload) else { return }
    let schedule = state.open.schedule
    let row = ClassGrades(
      try gradebook.classRecords(of: upload.student), settings: schedule.settings, weeks: schedule.course
    ).rows[0]
    let graded = schedule.assignmentsWithPoints.filter { $0.kind != .marked }
    assignments = try graded.filter { $0.overlaps(item.scope) }.map {
      try Assignment($0, of: upload, in: row, state.open)
    }
    if assignments.isEmpty { openAssignments = graded.filter { !row.grade(in: $0).isClosed }.map(\.name) }
    guard upload.recorded != nil else { return }

    var owners: Set<String> = []
    var named: Set<String> = []
    for week in item.weeks {
      let declaration = try gradebook.declarations(week: week, source: upload.fileName).last
      let decision = try declaration.flatMap { try gradebook.assignments(in: $0.scope)[$0.file] }
      owners.formUnion(
        try decision?.students
          ?? gradebook.submittedFiles(week: week, source: upload.fileName).flatMap(\.students))
      named.formUnion(decision == nil ? declaration?.teammates ?? [] : [])
      if declaration?.isStarter == true { starterWeeks.append(week) }
    }
    hasLaterCode = try state.open.hasOtherCode(after: upload)
    people = owners.sorted().compactMap { state.students[$0]?.label }
    unconfirmedTeammates = owners.isEmpty ? [] : named.subtracting(owners).sorted()
    let own = try classroom.store.uploads(of: upload.student).filter {
      state.open.work(of: $0)?.name == item.name
    }
    held = try Self.heldUploads(among: own, in: state.open)
  }

  private static func heldUploads(among uploads: [Upload], in open: OpenGradebook) throws -> [HeldUpload] {
    let gradebook = open.gradebook
    let holds = try gradebook.holds()
    return try uploads.compactMap { upload in
      guard let hold = holds.first(where: { $0.path.hasSuffix("/" + upload.fileName) }) else { return nil }
      var held = HeldUpload(receipt: upload.receipt.number, reason: hold.reason)
      let isAboutForm = [.owner, .team].contains(hold.kind) && open.digests(of: upload)[hold.week] != nil
      if isAboutForm,
        let declaration = try gradebook.declarations(week: hold.week, source: upload.fileName).last
      {
        held.unknownTeammate = declaration.unknownTeammate
        held.otherAuthor = declaration.otherAuthor
      }
      return held
    }
  }
}

extension ReceiptDetails.Assignment {
  /// Reads what an upload does in one assignment.
  ///
  /// - Parameter row: The sender's grades.
  fileprivate init(_ assignment: GradeItem, of upload: Upload, in row: ClassGrades.Row, _ open: OpenGradebook)
    throws
  {
    let digests = open.digests(of: upload)
    let sameCode = try open.submissions(of: row.student, for: assignment).filter {
      digests[$0.week] == $0.digest
    }
    // The same code keeps its earliest time.
    let times = assignment.parts.compactMap { part in
      sameCode.filter { $0.scope.applies(to: part) }.map(\.receivedMilliseconds).min()
    }
    let sent = Date(milliseconds: (times.max() ?? upload.receipt.receivedMilliseconds) / 1_000 * 1_000)
    let grade = row.grade(in: assignment)
    if assignment.rules.hardStopSeconds != nil, let stop = grade.lastMoment, stop < sent {
      self.init(name: assignment.name, timing: .afterHardStop, missedMilliseconds: stop.milliseconds)
    } else {
      let missed = grade.dueDate.flatMap { $0 < sent ? $0.milliseconds : nil }
      self.init(name: assignment.name, timing: missed == nil ? .onTime : .late, missedMilliseconds: missed)
    }
    guard upload.recorded != nil else { return }
    let pieces = row.pieces(of: assignment).filter { digests[$0.part.week] != nil && !$0.isFixed }
    let contested = pieces.filter { piece in
      !piece.hasOnlyProvidedCode && piece.candidates.contains { $0.digest == digests[piece.part.week] }
    }
    let hasRival = contested.contains { Set($0.candidates.map(\.digest)).count > 1 }
    if contested.isEmpty {
      effect = .doesNotCount
    } else {
      effect = hasRival ? .countsIfBetter : .counts
    }
  }
}
