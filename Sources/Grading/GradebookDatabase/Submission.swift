import Foundation
import SharedRecords

/// What a student handed in, before it is in the gradebook.
public struct NewSubmission: Sendable, Equatable, Codable {
  public var student: String
  public var week: String
  /// The digest of the files. Equal files have equal digests, whoever handed them in.
  public var digest: String
  /// The graded files by their paths in the week's package.
  public var files: [String: Data]
  public var receivedMilliseconds: Int
  /// What was left out, and why, one line each.
  public var dropped: [String]
  /// The name of the archive or folder that it came in.
  public var source: String
  /// Where the time came from; nil in the shard results of earlier versions.
  public var timeSource: TimeSource?
  /// The assignment that it is for; nil if it is for the whole week.
  public var assignment: String?
  /// That assignment's stages in this week.
  public var stages: [String]?
  /// The versions of the compiler or interpreter that the files were packed with, if any is known.
  public var sourceVersions: [String]?
  /// What its form says, on the way from one gradebook to another.
  public var answers: FormAnswers?
  /// True for an untouched starter, on the way to another gradebook.
  public var isStarter: Bool?
  /// The number of its receipt, if it was sent to `lab serve`.
  public var receipt: Int64?
  /// The identifier of the course's time zone, if the time was given without one.
  public var timeZone: String?
  /// The stages whose catch-up code it has without the marker, if there are any.
  public var copiedStages: [String]?

  /// What it was submitted for.
  public var scope: Scope { Scope(week: week, assignment: assignment, stages: stages) }

  public init(
    student: String, week: String, digest: String, files: [String: Data], receivedMilliseconds: Int,
    dropped: [String] = [], source: String, timeSource: TimeSource? = nil, assignment: String? = nil,
    stages: [String]? = nil
  ) {
    self.assignment = assignment
    self.stages = stages
    self.timeSource = timeSource
    self.student = student
    self.week = week
    self.digest = digest
    self.files = files
    self.receivedMilliseconds = receivedMilliseconds
    self.dropped = dropped
    self.source = source
  }
}

/// A submission as it stands in the gradebook, without its files.
public struct Submission: Sendable, Equatable {
  public var id: Int64
  public var student: String
  /// What it was submitted for, within one week.
  public var scope: Scope
  public var digest: String
  public var receivedMilliseconds: Int
  public var source: String
  public var dropped: [String]
  /// Where the time came from.
  public var timeSource: TimeSource
  /// The course's time zone when the time was recorded, if that was given without one.
  public var timeZone: TimeZone?
  /// The number of its receipt, if it was sent to `lab serve`.
  public var receipt: Int64?

  public var week: String { scope.week }

  package init(
    id: Int64, student: String, scope: Scope, digest: String, receivedMilliseconds: Int, source: String,
    dropped: [String], timeSource: TimeSource = .unrecorded
  ) {
    self.timeSource = timeSource
    self.id = id
    self.student = student
    self.scope = scope
    self.digest = digest
    self.receivedMilliseconds = receivedMilliseconds
    self.source = source
    self.dropped = dropped
  }
}
