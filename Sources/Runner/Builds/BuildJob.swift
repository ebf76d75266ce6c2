import Foundation

/// One build of a week, as its language sees it. The caller decides where the commands run.
public struct BuildJob {
  /// Runs a command to its end. It throws if the command exceeds a limit.
  typealias Run = (_ words: [String]) throws -> (succeeded: Bool, output: String)

  let suite: Suite
  let course: Course
  let configuration: WeekBuild.Configuration
  /// The course folder as the commands see it.
  let place: String
  /// Whether the commands run without the user's PATH and permissions.
  let isConfined: Bool
  /// Lets the commands write in a folder.
  let handOver: (URL) throws -> Void
  let run: Run

  /// Where a build's files go, in the course folder.
  static func products(of suite: Suite, _ configuration: WeekBuild.Configuration) -> String {
    ".lab/build/\(suite.week)-\(configuration.rawValue)"
  }

  var products: URL { course.folder.appendingPathComponent(Self.products(of: suite, configuration)) }

  /// The log of the commands' output.
  var logFile: String { course.hidden.appendingPathComponent("build.log").path }

  /// The digest of each source file now, by its path in the week's folder.
  func sourceDigests() throws -> [String: UInt64] { try WeekBuild(suite, in: course).sourceDigests() }
}
