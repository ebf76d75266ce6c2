import Foundation

/// The names that a build needs to know of a week or a project.
public protocol WeekPackage: Sendable {
  /// The name of its folder: "week1".
  var week: String { get }
  /// The executable that is built.
  var product: String { get }
  /// The student's modules.
  var modules: [String] { get }
  /// Whether it is a user's own system instead of a week of the course.
  var isProject: Bool { get }

  /// The folder with its starter in a language. Throws if that code must not be run.
  func starter(in language: any ProgrammingLanguage) throws -> URL
}
