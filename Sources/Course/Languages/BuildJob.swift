import Foundation

/// Whether a program is optimised.
public enum BuildConfiguration: String, Sendable { case debug, release }

/// One build of a week, as its language sees it. The caller decides where the commands run.
public struct BuildJob {
  /// Runs a command to its end. It throws if the command exceeds a limit.
  package typealias Run = (_ words: [String]) throws -> (succeeded: Bool, output: String)

  let suite: any WeekPackage
  let course: any Workspace
  let configuration: BuildConfiguration
  /// The course folder as the commands see it.
  let place: String
  /// Whether the commands run without the user's PATH and permissions.
  let isConfined: Bool
  /// Lets the commands write in a folder.
  let handOver: (URL) throws -> Void
  let run: Run
  /// The digest of each source file now, by its path in the week's folder.
  let sourceDigests: () throws -> [String: UInt64]

  /// Describes a build.
  package init(
    suite: any WeekPackage, course: any Workspace, configuration: BuildConfiguration, place: String,
    isConfined: Bool, handOver: @escaping (URL) throws -> Void, run: @escaping Run,
    sourceDigests: @escaping () throws -> [String: UInt64]
  ) {
    self.suite = suite
    self.course = course
    self.configuration = configuration
    self.place = place
    self.isConfined = isConfined
    self.handOver = handOver
    self.run = run
    self.sourceDigests = sourceDigests
  }

  /// Where a build's files go, in the course folder.
  package static func products(of suite: any WeekPackage, _ configuration: BuildConfiguration) -> String {
    ".lab/build/\(suite.week)-\(configuration.rawValue)"
  }

  /// The folder in `products` whose files are built instead of those with the same paths in the week's folder.
  package static let replacementsFolder: String = "replacements"

  var products: URL { course.folder.appendingPathComponent(Self.products(of: suite, configuration)) }

  /// The file to build for a path in the week's folder.
  func file(at path: String) -> URL {
    let replacement = products.appendingPathComponent("\(Self.replacementsFolder)/\(path)")
    let isReplaced = FileManager.default.fileExists(atPath: replacement.path)
    return isReplaced ? replacement : course.folder(of: suite).appendingPathComponent(path)
  }

  /// The paths of the student's own files in the week's folder, sorted.
  func studentSources(in layout: SourceLayout) throws -> [String] {
    try sourceDigests().keys.filter { layout.isStudentSource($0, of: suite) }.sorted()
  }

  /// The log of the commands' output.
  var logFile: String { course.hidden.appendingPathComponent("build.log").path }
}
