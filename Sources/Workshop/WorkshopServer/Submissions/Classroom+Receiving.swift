import Curriculum
import Decisions
import Foundation
import GradebookDatabase
import Localization
import Settings
import SharedRecords
import Submissions
import WorkshopAPI

extension Classroom {
  /// Stores an archive, and returns its receipt.
  ///
  /// What the grader could not read is refused here, while the participant can still send it again.
  func receive(_ archive: Data, from participant: Participant, for work: String, at time: Date) throws
    -> Receipt
  {
    let state = state
    guard let item = state.open.work(named: work) else { throw Refusal.unknownWork(String(work.prefix(60))) }
    let suites = try state.open.suites(of: item)
    do throws(SubmissionRefusal) {
      // Other formats would run git, or open archives within archives.
      guard archive.starts(with: [0x1F, 0x8B]) else { throw .unknownFormat(nil) }
      var reader = SubmissionReader()
      reader.limits.unpackedBytes = reader.limits.bytes
      let files = try reader.read(archive: archive)
      guard !files.files.keys.contains(where: SubmissionName.isArchive) else {
        throw .tooManyArchives(most: 0)
      }
      for suite in suites {
        _ = try GradedSources(files, for: suite, accepting: state.settings.languages(of: suite))
      }
    } catch {
      // The server's own failure is not the participant's.
      if case .unreadable = error { throw error }
      throw Refusal.unreadable(error.text(about: "\(item.name)-submission.tar.gz"))
    }
    defer { arrivals.signal() }
    return try store.store(
      archive, from: participant, work: item.name, stage: item.kind == .week ? nil : item.stages.first,
      at: time,
      floodLimit: state.settings.submissionsPerHour + HourlyLimit.floodMargin,
      isReplaced: state.open.hasOtherCode(after:))
  }

  func heldUploads() throws -> [Upload] {
    let names = Set(try state.open.gradebook.holds().map { ($0.path as NSString).lastPathComponent })
    return names.isEmpty ? [] : try store.uploads().filter { names.contains($0.fileName) }
  }

  func hourlyLimit(of student: String) throws -> HourlyLimit {
    HourlyLimit(state.settings.submissionsPerHour, receipts: try store.uploads(of: student).map(\.receipt))
  }
}
