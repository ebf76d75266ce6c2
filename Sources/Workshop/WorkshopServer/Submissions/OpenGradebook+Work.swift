import Curriculum
import Decisions
import GradebookDatabase
import Intake
import Platform
import Settings
import WorkshopAPI

extension OpenGradebook {
  /// The week or assignment with stages that has this name, or had it.
  func work(named name: String) -> GradeItem? {
    currentWork(named: name) ?? currentWork(named: renamings.currentName(of: name))
  }

  /// The digests of an upload's sources, by today's names of its weeks.
  func digests(of upload: Upload) -> [String: String] {
    upload.digests.reduce(into: [:]) { digests, entry in
      let isCurrent = suites.contains { $0.week == entry.key }
      digests[isCurrent ? entry.key : renamings.currentName(of: entry.key)] = entry.value
    }
  }

  private func currentWork(named name: String) -> GradeItem? {
    if let suite = suites.first(where: { $0.week == name }) { return item(for: suite) }
    return schedule.assignment(named: name).flatMap { $0.kind == .marked ? nil : $0 }
  }

  /// What an upload was sent for, also if its assignment has been renamed.
  func work(of upload: Upload) -> GradeItem? {
    work(named: upload.receipt.work) ?? upload.stage.flatMap(work(named:))
  }

  /// Whether the sender's newest submission for the same work came after an upload, and has other code than it and the starter.
  func hasOtherCode(after upload: Upload) throws -> Bool {
    guard let item = work(of: upload) else { return false }
    let later = try submissions(of: Student(id: upload.student), for: item).filter { submission in
      try !submission.isNoLater(
        thanMilliseconds: upload.receipt.receivedMilliseconds, receipt: upload.receipt.number)
        && !gradebook.declarations(week: submission.week, source: submission.source).contains(
          where: \.isStarter)
    }
    return digests(of: upload).contains { week, digest in
      later.last { $0.week == week }.map { $0.digest != digest } ?? false
    }
  }

  func requiredWork(of upload: Upload) throws -> GradeItem {
    guard let item = work(of: upload) else {
      throw LabError(
        "\(upload.receipt.work) has submissions, but \(SettingsFile.name) no longer has it or its stages.")
    }
    return item
  }
}
