import Curriculum
import Decisions
import Foundation
import GradebookDatabase
import Localization
import Settings
import SharedRecords
import Submissions
import Synchronization
import TerminalOutput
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
    noteArrival(at: time)
    return try store.store(
      archive, from: participant, work: item.name, stage: item.kind == .week ? nil : item.stages.first,
      at: time,
      floodLimit: state.settings.submissionsPerHour + HourlyLimit.floodMargin,
      isReplaced: state.open.hasOtherCode(after:))
  }

  /// Tells the instructor that a participant tried to hand in, because no receipt proves that.
  func logRefusal(of work: String, from student: String, at time: Date, reason: String) {
    let moment = TimeWords.text(time, in: state.settings.timeZone) + ":" + TimeWords.seconds(of: time)
    let line = "\(moment)  no receipt, \(work.prefix(60)) from \(student): refused, \(reason)"
    Screen.note(Text(verbatim: Screen.harmless(line).replacing("\n", with: " ")))
  }

  /// Warns if the clock has gone back. Uploads that arrive together may pass each other by a moment.
  private func noteArrival(at time: Date) {
    guard let previous = lastArrival.withLock({ exchange(&$0, with: time) }), previous > time + 5 else {
      return
    }
    let step = TimeWords.duration(seconds: Int(previous.timeIntervalSince(time))).english
    Screen.warn(
      "This machine's clock went back by at least \(step). The receipts' numbers still give the order of the uploads. "
        + "If a time is wrong, correct it with: lab gradebook time")
  }

  func heldUploads() throws -> [Upload] {
    let names = Set(try state.open.gradebook.holds().map { ($0.path as NSString).lastPathComponent })
    return names.isEmpty ? [] : try store.uploads().filter { names.contains($0.fileName) }
  }

  func hourlyLimit(of student: String) throws -> HourlyLimit {
    HourlyLimit(state.settings.submissionsPerHour, receipts: try store.uploads(of: student).map(\.receipt))
  }
}
