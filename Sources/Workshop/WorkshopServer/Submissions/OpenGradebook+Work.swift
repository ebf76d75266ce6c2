import Curriculum
import Decisions
import Intake
import Platform
import Settings
import WorkshopAPI
import WorkshopDatabase

extension OpenGradebook {
  /// The week or assignment with stages that has this name.
  func work(named name: String) -> GradeItem? {
    if let suite = suites.first(where: { $0.week == name }) { return item(for: suite) }
    return schedule.assignment(named: name).flatMap { $0.kind == .marked ? nil : $0 }
  }

  /// What an upload was sent for, also if its assignment has been renamed.
  func work(of upload: Upload) -> GradeItem? {
    work(named: upload.receipt.work) ?? upload.stage.flatMap(work(named:))
  }

  func requiredWork(of upload: Upload) throws -> GradeItem {
    guard let item = work(of: upload) else {
      throw LabError(
        "\(upload.receipt.work) has submissions, but \(SettingsFile.name) no longer has it or its stages.")
    }
    return item
  }
}
