import Foundation
import GradePolicy
import GradebookDatabase
import Intake
import Platform
import Settings
import SharedRecords

/// Decisions about the submissions of a single student.
extension Decision {
  private var student: Student { students[0] }

  /// Makes a submission count, or with nil leaves the choice to the settings again.
  ///
  /// - Parameter word: The submission's number, or the start of its digest.
  package func choose(_ word: String?) throws -> [String] {
    let own = try open.submissions(of: student, for: item)
    var new = [Override(student: student.id, scope: item.scope, kind: .choice(digest: nil), reason: reason)]
    if let word {
      let number = Int64(word.trimmingPrefix("#"))
      let byDigest = own.filter { word.count >= 6 && $0.digest.hasPrefix(word.lowercased()) }
      guard let chosen = own.first(where: { $0.id == number }) ?? byDigest.first else {
        throw noSubmission(isNamed: true)
      }
      new = Self.file(of: chosen, among: own).compactMap { submission in
        let scope =
          item.kind == .week ? submission.scope : item.submissionScopes.first { $0.week == submission.week }
        return scope.map {
          Override(student: student.id, scope: $0, kind: .choice(digest: submission.digest), reason: reason)
        }
      }
    }
    let earlier = try gradebook.overrides().filter { $0.student == student.id && $0.kind.isChoice }
    new = new.filter { new in
      item.parts.filter(new.scope.applies).contains { part in
        earlier.last { $0.scope.applies(to: part) }?.kind ?? .choice(digest: nil) != new.kind
      }
    }
    try open.record(new)
    return try unchanged(
      new.isEmpty ? [student.id] : [], word == nil ? "no submission was chosen" : "it is chosen already")
      + status()
  }

  /// Sets the time of a submission: the one that is named, or else the one that is held, or else the newest.
  package func setTime(to text: String, number: Int64? = nil, digest: String? = nil) throws -> [String] {
    let date = try open.date(text)
    let all = try open.submissions(of: student, for: item)
    let own = all.filter { $0.digest.hasPrefix(digest ?? "") && $0.id == number ?? $0.id }
    let timeZone = open.settings.settings.timeZone
    let assumedZone = TypedDate.namesZone(text) ? nil : timeZone
    let isSet = own.contains {
      $0.timeSource == .instructor && $0.receivedMilliseconds == date.milliseconds
        && $0.timeZone == assumedZone
    }
    guard !isSet else {
      return try unchanged([student.id], "a submission has this time already") + status()
    }
    let held = try rows().first?.cells[0].untimed.first(where: own.contains)
    guard let submission = held ?? own.max(by: { $0.id < $1.id }) else {
      throw noSubmission(isNamed: digest != nil || number != nil)
    }
    let words =
      "\(submission.source): received \(TimeWords.text(date, in: timeZone)); "
      + "before: \(ReceivedTime(of: submission).description(in: timeZone))"
    for part in Self.file(of: submission, among: all) {
      try gradebook.correctTime(
        of: part, toMilliseconds: date.milliseconds, source: .instructor, timeZone: assumedZone, words: words,
        reason: reason)
    }
    return try [words] + status()
  }

  /// Accepts that the student's held files cannot be read, or fail with the grader's toolchain or the course's contract.
  package func acceptHolds() throws -> [String] {
    var count = try item.submissionScopes.reduce(0) {
      $0 + (try gradebook.acceptHolds(student: student.id, in: $1, reason: reason))
    }
    let doubts = try rows().flatMap { $0.pieces(of: item) }.flatMap(\.codeDoubts)
    let failed = Set(doubts.map(\.submission.digest))
    try open.record(
      failed.sorted().map {
        Override(student: student.id, scope: item.scope, kind: .accepted(digest: $0), reason: reason)
      })
    count += failed.count
    let none =
      "No file of \(student.id) is held because of its content. List the held files with: lab gradebook held\(open.option)"
    return try (count == 0 ? [none] : []) + status()
  }

  /// Holds the files again that were accepted.
  package func restoreHolds() throws -> [String] {
    let count = try item.submissionScopes.reduce(0) {
      $0 + (try gradebook.restoreAcceptedHolds(student: student.id, in: $1))
    }
    let accepted = try gradebook.overrides().filter { $0.student == student.id && item.overlaps($0.scope) }
      .acceptedDigests
    if !accepted.isEmpty {
      try open.record([
        Override(student: student.id, scope: item.scope, kind: .accepted(digest: nil), reason: reason)
      ])
    }
    return try unchanged(count + accepted.count == 0 ? [student.id] : [], "no file is accepted") + status()
  }

  /// A file with several weeks is recorded as a submission per week.
  private static func file(of submission: Submission, among all: [Submission]) -> [Submission] {
    [submission] + all.filter { $0.week != submission.week && $0.isFromSameFile(as: submission) }
  }

  private func noSubmission(isNamed: Bool) -> UsageError {
    UsageError(
      "\(student.id) has no \(isNamed ? "such " : "")submission in \(item.name). See: lab gradebook \(student.id.asShellWord)\(open.option)"
    )
  }
}

extension Submission {
  func isFromSameFile(as other: Submission) -> Bool {
    student == other.student && source == other.source && receivedMilliseconds == other.receivedMilliseconds
  }
}
