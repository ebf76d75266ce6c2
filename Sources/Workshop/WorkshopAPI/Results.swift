import Foundation
import Localization

/// What one participant may know about their own work now.
package struct ParticipantResults: Codable, Sendable, Equatable {
  /// The weeks and assignments that they have handed in.
  package let work: [WorkResult]
  /// Their own due dates where those differ from the class's, in milliseconds since 1970, by assignment.
  private let dueMilliseconds: [String: Int]
  /// Whether they are waiting for help.
  package let isHandRaised: Bool
  /// All of their receipts; nil in the copy that an earlier release saved.
  package var receipts: [Receipt]?

  /// Creates the response.
  package init(work: [WorkResult], extensions: [String: Date], isHandRaised: Bool) {
    self.work = work
    dueMilliseconds = extensions.mapValues { Int($0.timeIntervalSince1970 * 1_000) }
    self.isHandRaised = isHandRaised
  }

  /// Their own due dates, by assignment.
  package var extensions: [String: Date] {
    dueMilliseconds.mapValues { Date(timeIntervalSince1970: Double($0) / 1_000) }
  }
}

/// What became of a participant's submissions for a week or an assignment.
package struct WorkResult: Codable, Sendable, Equatable {
  /// How much is known.
  package enum State: String, Codable, Sendable {
    /// It is not graded yet.
    case waiting
    /// The result is shown once the instructor releases it.
    case withheld
    case shown
  }

  /// A scenario that did not pass.
  package struct Failure: Codable, Sendable, Equatable {
    /// The scenario's id.
    package let scenario: String
    /// What went wrong, as far as the settings tell it.
    package let reason: Text?
    /// Whether its failing run is released, so that the feedback page has it.
    package let isReleased: Bool
    /// The command that repeats that run, if one does.
    package let command: String?

    /// Creates the failure.
    package init(scenario: String, reason: Text?, isReleased: Bool, command: String?) {
      self.isReleased = isReleased
      self.scenario = scenario
      self.reason = reason
      self.command = command
    }
  }

  /// What a few seeds of the public scenarios gave. It is never a grade.
  package struct Provisional: Codable, Sendable, Equatable {
    /// Whether the code builds.
    package var builds: Bool = true
    /// How many scenarios there are.
    package var scenarios: Int = 0
    /// How many of them passed.
    package var passed: Int = 0
    /// The ids of those that ran and did not pass.
    package var failedScenarios: [String] = []

    /// Creates a result without any scenario.
    package init() {}
  }

  /// The week or assignment.
  package let name: String
  /// Their latest receipt; nil if the work came from a teammate or as a file.
  package let receipt: Receipt?
  /// What that receipt counts for.
  package var details: ReceiptDetails?
  /// True if the grade waits for a decision of the instructor.
  package var isHeld: Bool?
  /// True if other checks than today's gave the result.
  package var isOutdated: Bool?
  /// Set only while the latest receipt waits for its grade.
  package var provisional: Provisional?
  /// Unless it is `shown`, the remaining properties are empty.
  package var state: State
  /// The points, after any late penalty; nil if they are not known.
  package var points: Double?
  /// The points without a bonus.
  package let maxPoints: Int
  /// The points in words, or why there are none.
  package var summary: Text?
  /// Penalties, adjustments and build errors.
  package var notes: [Text] = []
  /// The hidden runs that failed.
  package var failures: [Failure] = []

  /// Creates a result that tells nothing yet.
  package init(name: String, receipt: Receipt?, state: State, maxPoints: Int) {
    self.name = name
    self.receipt = receipt
    self.state = state
    self.maxPoints = maxPoints
  }
}
