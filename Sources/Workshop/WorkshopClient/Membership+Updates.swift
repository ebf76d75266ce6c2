import CourseFolder
import Curriculum
import Foundation
import Platform
import Settings
import StudentCommands
import WorkshopAPI

/// Reports progress, and keeps what the instructor has published.
extension Membership {
  private static let unseenMarker: String = "unseen"

  /// Sends the current progress, and saves the settings and the catch-up code that come back.
  package func synchronize(suites: [Suite], timeoutSeconds: Int = 5) throws {
    let report = try ProgressReport(of: course, suites: suites)
    let updates = try connection(timeoutSeconds: timeoutSeconds).response(
      CourseUpdates.self, to: .progress, body: .message(report))
    try expectReply(sentAt: updates.replyMilliseconds)
    try save(exerciseDigests: updates.exercises)
    let changes = [
      try update(settings: updates.settings, suites),
      try update(catchUp: updates.catchUp), try update(ownDues: updates.dueMilliseconds),
    ]
    if changes.contains(true) { try save(Data(), as: Self.unseenMarker) }
  }

  /// Whether settings or catch-up code have arrived since `markUpdatesSeen()`.
  var hasUnseenUpdates: Bool { FileManager.default.fileExists(atPath: file(Self.unseenMarker).path) }

  /// Notes that the participant has been shown the current settings and catch-up code.
  package func markUpdatesSeen() { try? FileManager.default.removeItem(at: file(Self.unseenMarker)) }

  /// The names of the files of catch-up code that are handed out.
  var catchUpFiles: [String] {
    ((try? FileManager.default.contentsOfDirectory(atPath: course.workshopFolder.path)) ?? []).filter(
      Self.isCatchUp
    )
    .sorted()
  }

  private static func isCatchUp(_ name: String) -> Bool {
    name.hasPrefix("catch-up-") && isFileName(name, endingWith: ".tar.gz")
  }

  /// Returns whether they changed.
  private func update(settings text: String?, _ suites: [Suite]) throws -> Bool {
    let name = CourseSettings.fileName
    guard text != (try? String(contentsOf: file(name), encoding: .utf8)) else { return false }
    guard let text else { return (try? FileManager.default.removeItem(at: file(name))) != nil }
    guard
      (try? CourseSettings(text, file: name, course: suites.map(CourseWeek.init), skipsUnknownWork: true))
        != nil
    else {
      throw ServerProblem(text: Refusal.oldClient.message, isTemporary: false)
    }
    try save(Data(text.utf8), as: name)
    return true
  }

  /// Returns whether they changed.
  private func update(ownDues: [String: Int]) throws -> Bool {
    guard ownDues != OwnDueDates.milliseconds(in: course) else { return false }
    try save(JSONEncoder().encode(ownDues), as: OwnDueDates.fileName)
    return true
  }

  /// Returns whether anything is new.
  private func update(catchUp digests: [String: String]) throws -> Bool {
    for name in catchUpFiles where digests[name] == nil {
      try? FileManager.default.removeItem(at: file(name))
    }
    let new = digests.filter { name, digest in
      Self.isCatchUp(name) && (try? Data(contentsOf: file(name))).map { SHA256.hexadecimal($0) } != digest
    }
    for name in new.keys { try save(connection().send(.catchUp, ["name": name]), as: name) }
    return !new.isEmpty
  }
}
