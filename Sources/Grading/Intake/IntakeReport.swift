import GradebookDatabase
import Settings

/// What became of a class's files on their way into the gradebook.
public struct IntakeReport: Sendable {
  /// What became of one file.
  public struct Row: Sendable {
    /// The path as the instructor would type it.
    public let path: String
    /// The ids of its owners; none if they are not known.
    public let students: [String]
    /// What identified them.
    public let basis: String?
    /// The time that the gradebook has for it.
    public let time: ReceivedTime?
    /// Why it is not graded; nil if it is.
    public let problem: String?
  }

  /// One row per file, sorted by path.
  public internal(set) var rows: [Row] = []
  /// The submissions that can be graded.
  public internal(set) var received: [Submission] = []
  /// Those that are refused. They have an attempt on record all the same.
  public internal(set) var refused: [Submission] = []
  /// What else the instructor should know, a line each.
  public internal(set) var remarks: [String] = []

  /// Creates an empty report.
  package init() {}
}

extension IntakeReport {
  /// Adds another intake of the same week.
  package mutating func append(_ other: IntakeReport) {
    rows += other.rows
    received += other.received
    refused += other.refused
    remarks += other.remarks
  }

  /// Adds recorded submissions that are to be graded too.
  package mutating func add(stored: [Submission]) {
    var seen = Set(received.map(\.id))
    received += stored.filter { seen.insert($0.id).inserted }
  }

  /// Keeps each submission for an item once, and adds those in `others`.
  package mutating func select(for item: GradeItem, adding others: [Submission]) {
    var seen = Set(refused.map(\.id))
    received = (received + others).filter { item.overlaps($0.scope) && seen.insert($0.id).inserted }
  }
}

extension Gradebook {
  /// The submissions that `lab serve` has recorded for an item in one week.
  package func submissions(sentFor item: GradeItem, week: String) throws -> [Submission] {
    try submissions(week: week).filter { $0.timeSource == .server && item.overlaps($0.scope) }
  }
}
