import LabKit

/// A system of stage 4E: one right build, and one with each of its bugs. Students know its page, and neither its code nor
/// its bugs.
protocol HiddenSystem {
  associatedtype Bug: CaseIterable & Sendable

  static var page: SystemPage { get }
  static func build(_ bug: Bug?) -> SystemUnderTest
}
