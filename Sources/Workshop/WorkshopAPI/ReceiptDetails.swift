/// What an upload counts for now. It follows later corrections, unlike the receipt itself.
package struct ReceiptDetails: Codable, Sendable, Equatable {
  /// How the upload's time compares with the sender's deadline in one assignment.
  package struct Assignment: Codable, Sendable, Equatable {
    /// Whether it came in time.
    package enum Timing: String, Codable, Sendable { case onTime, late, afterHardStop }

    /// What it does to the sender's grade.
    package enum Effect: String, Codable, Sendable {
      /// The grade is that of this code.
      case counts
      /// Other code of theirs counts unless this earns more points.
      case countsIfBetter
      /// The grade does not depend on it.
      case doesNotCount
    }

    /// The assignment's name.
    package let name: String
    /// Whether it came in time.
    package let timing: Timing
    /// The due date or hard stop that it missed, in milliseconds since 1970.
    package let missedMilliseconds: Int?
    /// What it does to the grade; nil until the gradebook has it.
    package var effect: Effect?

    /// Creates the comparison.
    package init(name: String, timing: Timing, missedMilliseconds: Int?) {
      self.name = name
      self.timing = timing
      self.missedMilliseconds = missedMilliseconds
    }
  }

  /// An upload that waits for a correction or for the instructor.
  package struct HeldUpload: Codable, Sendable, Equatable {
    /// Its receipt's number.
    package let receipt: Int64
    /// The reason in English.
    package let reason: String
    /// The name under "Team" that fits no student, if that is the reason.
    package var unknownTeammate: String?
    /// The id under "Student id", if the reason is that it is another student's.
    package var otherAuthor: String?

    /// Creates a hold that only the instructor can end.
    package init(receipt: Int64, reason: String) {
      self.receipt = receipt
      self.reason = reason
    }
  }

  /// The assignments with points that it was sent for.
  package var assignments: [Assignment] = []
  /// Set only if it earns no points in the course: the assignments that the sender can still hand in.
  package var openAssignments: [String]?
  /// The ids and names of the students that it counts for; nil until the gradebook has it.
  package var people: [String]?
  /// The ids of the teammates that it names and does not count for.
  package var unconfirmedTeammates: [String] = []
  /// Whether the sender or a teammate has submitted other code for the same stages since.
  package var hasLaterCode: Bool = false
  /// The weeks in which it has the untouched starter.
  package var starterWeeks: [String] = []
  /// This and the sender's earlier uploads for the same work, if they are held.
  package var held: [HeldUpload] = []
  /// How many more uploads would be graded at once now.
  package let submissionsLeft: Int
  /// When it is graded, if the hourly limit delays that, in milliseconds since 1970.
  package var gradingMilliseconds: Int?

  /// Creates the details of an upload that is not recorded yet.
  package init(submissionsLeft: Int) { self.submissionsLeft = submissionsLeft }
}
