import Foundation
import GradebookDatabase
import Localization
import Platform

/// What a student has in a week or an assignment, with every reason for every point.
public struct Grade: Sendable, Equatable {
  public enum State: Sendable, Equatable {
    case notSubmitted
    /// Handed in, and still to be graded.
    case waiting
    /// Grading ended with an error in lab each time: no fault of the student's, and no points yet.
    case labError
    case graded
    /// The instructor must decide something first: see `doubts`.
    case held
    /// It does not count for this student.
    case excused
  }

  /// Why a grade is held.
  public enum Doubt: String, Sendable {
    /// A file that is, or is likely to be, this student's is held.
    case file
    /// The student has no submission, and a file without an owner is held.
    case unmatchedFile
    /// The submission may be late, and its time is not known.
    case time
    /// The code failed to build or run, and a newer compiler or interpreter might succeed.
    case toolchain
    /// The code fails with the course's contract, and was written for another one.
    case contract
    /// The settings have changed so that a decision of the instructor is no longer clear.
    case decision
  }

  /// A part of the points, and why.
  public struct Part: Sendable, Equatable {
    public enum Kind: Sendable {
      case stage, bonus, late, adjustment, floor
      /// The points for work that a person marks.
      case mark
      /// The difference to a grade that the instructor set.
      case set
      /// What scaling adds to make up for excused stages.
      case excused
      /// The share of a deduction that moves between deadlines, because one of them has too few points.
      case carried
    }
    public var kind: Kind
    public var words: Text
    /// Hundredths of a point.
    public var hundredths: Int
    /// The most that this part can be, where there is a most.
    public var maxHundredths: Int?
  }

  /// The name of the week or assignment.
  public var name: String
  public var state: State
  /// The submission that counts; with several deadlines, at the last one that has one.
  public var submission: Submission?
  public var result: ClassRecords.Result?
  /// The stages that are graded in this course.
  public var stages: [StageGrade] = []
  public var parts: [Part] = []
  /// What else there is to say, and costs nothing: submissions that came too late, an extension.
  public var notes: [Text] = []
  public var dueDate: Date?
  /// Late days that cost nothing, taken from those that the student has for the course.
  public var freeDaysSpent = 0
  public var maxPoints: Int
  /// When it is over for this student: the hard stop, or else the due date; none without a due date.
  public var lastMoment: Date?
  /// Whether nothing can be handed in any more.
  public var isClosed = false
  /// Whether `lab grade` has read any student's submission for all of it. Until then, a missing one means nothing.
  public var isClassGraded = true
  public var doubts: Set<Doubt> = []
  /// The submissions whose time the grade waits for.
  public var untimed: [Submission] = []
  /// The results that it depends on, and that other checks than today's gave.
  public var outdated: Set<OutdatedResult> = []

  /// Whether it has no points because a result is outdated.
  public var awaitsRegrade: Bool { outdated.contains(where: \.withholdsPoints) }
  /// `shortWords`, with a star after outdated points.
  public var markedWords: String { shortWords + (outdated.isEmpty || hundredths == nil ? "" : "*") }

  package init(name: String, state: State, maxPoints: Int) {
    self.name = name
    self.state = state
    self.maxPoints = maxPoints
  }

  /// Whether something may have been handed in whose points are not known yet.
  public var isPending: Bool { state == .waiting || state == .labError || state == .held }

  /// The points in hundredths: the sum of all parts. None as long as they are not known; nothing handed in is 0 points
  /// once the week is closed.
  public var hundredths: Int? {
    switch state {
    case .graded: sum(of: { _ in true })
    case .notSubmitted where (isClosed && isClassGraded) || parts.contains { $0.kind == .adjustment }:
      sum(of: { _ in true })
    case .notSubmitted, .waiting, .labError, .held, .excused: nil
    }
  }

  public func sum(of kinds: (Part.Kind) -> Bool) -> Int {
    parts.reduce(0) { $0 + (kinds($1.kind) ? $1.hundredths : 0) }
  }

  /// The points, or why there are none, in a word that fits a column.
  public var shortWords: String {
    switch state {
    case .waiting: awaitsRegrade ? "outdated" : "to grade"
    case .labError: "lab error"
    case .held: "held"
    case .excused: "excused"
    case .graded, .notSubmitted: hundredths.map { Decimals.text(hundredths: $0) } ?? "–"
    }
  }
}
