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
    assignments = try Self.assignments(of: upload, in: item, state.open)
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

  private static func assignments(of upload: Upload, in item: GradeItem, _ open: OpenGradebook) throws
    -> [Assignment]
  {
    var records = ClassRecords()
    records.students = [Student(id: upload.student)]
    records.extensions = try open.gradebook.extensions()
    let schedule = open.schedule(with: item.scope.week)
    let row = ClassGrades(records, settings: schedule.settings, weeks: schedule.course).rows[0]
    let sameCode = try open.submissions(of: row.student, for: item).filter {
      open.digests(of: upload)[$0.week] == $0.digest
    }
    return schedule.assignments(in: item).map { assignment in
      // The same code keeps its earliest time.
      let times = assignment.parts.compactMap { part in
        sameCode.first { $0.scope.applies(to: part) }?.receivedMilliseconds
      }
      let sent = Date(milliseconds: (times.max() ?? upload.receipt.receivedMilliseconds) / 1_000 * 1_000)
      let grade = row.grade(in: assignment)
      if assignment.rules.hardStopSeconds != nil, let stop = grade.lastMoment, stop < sent {
        return Assignment(
          name: assignment.name, timing: .afterHardStop, missedMilliseconds: stop.milliseconds)
      }
      let missed = grade.dueDate.flatMap { $0 < sent ? $0.milliseconds : nil }
      return Assignment(
        name: assignment.name, timing: missed == nil ? .onTime : .late, missedMilliseconds: missed)
    }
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
