import SharedRecords

/// A file that cannot be graded until the instructor decides something about it.
public struct Hold: Sendable, Hashable {
  /// What is uncertain. The raw values are stored.
  public enum Kind: String, Sendable {
    /// Whose file it is.
    case owner
    /// Which of its `students` it counts for. It is no other student's.
    case team
    /// Which of a student's files is the newest.
    case order
    /// What is in it, or which part of it is the work.
    case content
    /// Which assignment it is for: it says that it is for another one.
    case assignment
    /// Nothing any more: it was assigned by hand, and `lab grade` has not read it since.
    case assigned
  }

  /// What the file was submitted for, within one week.
  public var scope: Scope
  /// Identifies the file within the week, also after another download.
  public var file: String
  /// The absolute path at which it was found.
  public var path: String
  /// What is uncertain.
  public var kind: Kind
  /// Why it is held.
  public var reason: String
  /// The ids of its owners, or of the students who are likely to be.
  public var students: [String]
  /// Whether the file has several copies of the week, of which the instructor can choose one.
  public var hasSeveralCopies: Bool

  /// Creates a hold that is not recorded yet.
  public init(
    scope: Scope, file: String, path: String, kind: Kind, reason: String, students: [String],
    hasSeveralCopies: Bool = false
  ) {
    self.hasSeveralCopies = hasSeveralCopies
    self.scope = scope
    self.file = file
    self.path = path
    self.kind = kind
    self.reason = reason
    self.students = students
  }

  /// The week that the file was submitted for.
  public var week: String { scope.week }

  /// Whether the file may belong to any student who has no submission.
  public var mayBeAnyones: Bool { kind == .owner }
}

/// What the instructor decided about a file.
public struct FileAssignment: Sendable, Equatable {
  /// The ids of its owners; none if the file is to be ignored.
  public var students: [String]
  /// The folder or archive inside it that is graded, if it has several copies of the week.
  public var folder: String?
  /// Whether it was made for another assignment of the week, so that it says only whose the file is.
  public internal(set) var isForOtherWork: Bool = false

  /// Creates a decision that is not recorded yet.
  public init(students: [String], folder: String? = nil) {
    self.students = students
    self.folder = folder
  }
}
