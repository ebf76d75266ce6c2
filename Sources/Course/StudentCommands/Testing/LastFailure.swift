import Builds
import CourseFolder
import Curriculum
import Diagnosis
import Foundation
import ProgressDatabase
import Runner
import Stories
import TerminalOutput
import TestReports

/// The failure or build error that a student saw last, kept for `lab ask --share` and as the default of `lab replay`.
///
/// It is only a convenience, so a file that cannot be read or written counts as no failure.
package struct LastFailure: Codable {
  /// A longer run's diagram would be too large to send.
  private static let maxDiagramEvents: Int = 3_000
  private static let maxScreenLength: Int = 30_000

  /// The week or project.
  package let week: String
  /// The screen, without colours.
  package let screen: String
  /// The scenario's id; nil for a build error or a visible test.
  package private(set) var scenario: String?
  /// The JSON of the run's diagram, if it has one.
  package private(set) var diagram: String?
  /// The failing seed of a step's check, of which the student has seen only the verdict.
  private var unexplainedSeed: UInt64?
  private var sourceDigest: String?

  /// Reads a course folder's; nil if it has none.
  package init?(in course: Course) {
    guard let saved = try? JSONDecoder().decode(Self.self, from: Data(contentsOf: Self.file(in: course)))
    else { return nil }
    self = saved
  }

  init(_ text: Text, of suite: Suite, result: ScenarioResult? = nil) {
    week = suite.week
    screen = String(text.localized.prefix(Self.maxScreenLength))
    scenario = result?.scenario.id
    unexplainedSeed = result?.outcome == .notImplemented ? nil : result?.failingSeed
  }

  init(buildErrors: [Text], of suite: Suite) {
    self.init((["did not build"] + buildErrors).joined(by: "\n"), of: suite)
  }

  init(_ story: FailureStory, of suite: Suite) {
    self.init(Text(verbatim: story.lines(columns: 80).map(\.text).joined(separator: "\n")), of: suite)
    scenario = story.scenario
    // Other people see it, and they are not to see the student's code.
    guard let drawn = story.picture?.withoutCode, drawn.events.count <= Self.maxDiagramEvents else { return }
    diagram = try? String(decoding: JSONEncoder(texts: .localized).encode(drawn), as: UTF8.self)
  }

  /// The latest recorded failure of its scenario; nil if it has none.
  package func record(in store: ProgressStore) throws -> FailureRecord? {
    try scenario.flatMap(store.latestFailure(of:))
  }

  /// Whether the week's sources have changed since.
  package func isEdited(_ suite: Suite, in course: Course) -> Bool {
    (try? WeekBuild(suite, in: course).sourceDigest()) != sourceDigest
  }

  /// This failure with its whole screen and diagram, which `lab next` does not make; nil if it no longer happens.
  package func explained(_ suite: Suite, in course: Course) throws -> LastFailure? {
    guard let scenario, let unexplainedSeed else { return self }
    var run = TestRun(course: course, suite: suite)
    run.names = [scenario]
    run.baseSeed = unexplainedSeed
    run.seeds = 1
    _ = try run.perform(on: TestScreen(isSilent: true))
    return LastFailure(in: course)
  }

  func save(_ suite: Suite, in course: Course) {
    var saved = self
    saved.sourceDigest = try? WeekBuild(suite, in: course).sourceDigest()
    try? JSONEncoder().encode(saved).write(to: Self.file(in: course), options: .atomic)
  }

  /// Forgets it if a run that passed these scenarios shows that it is fixed.
  static func remove(afterPassing scenarios: [Scenario], of suite: Suite, in course: Course) {
    guard let last = LastFailure(in: course), last.week == suite.week,
      last.scenario.map(scenarios.map(\.id).contains) ?? true
    else { return }
    try? FileManager.default.removeItem(at: file(in: course))
  }

  private static func file(in course: Course) -> URL {
    course.hidden.appendingPathComponent("last-failure.json")
  }
}
