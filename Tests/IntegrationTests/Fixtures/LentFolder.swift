import Builds
import Foundation
import Synchronization
import Testing

/// Lends each test a course folder for as long as it runs.
///
/// LabKit takes longer to build than all that a test changes. There are as many folders as tests that run at once, they are
/// those of `lab verify`, and what was built in them stays.
struct LentFolder: SuiteTrait, TestTrait, TestScoping {
  /// The folder of the test that runs.
  @TaskLocal static var current: URL?

  private static let lent = Mutex<Set<Int>>([])

  /// A folder for none but these tests, of which one runs at a time: a number that those lent in turn do not reach. Any that is
  /// free if nil.
  var own: Int?

  var isRecursive: Bool { true }

  func provideScope(
    for test: Test, testCase: Test.Case?, performing function: @Sendable () async throws -> Void
  ) async throws {
    let worker =
      own
      ?? Self.lent.withLock { lent in
        let worker = (0...).first { !lent.contains($0) } ?? 0
        lent.insert(worker)
        return worker
      }
    defer { if own == nil { Self.lent.withLock { _ = $0.remove(worker) } } }
    try await Self.$current.withValue(SolutionCourse.folder(worker: worker)) { try await function() }
  }
}

extension Trait where Self == LentFolder {
  /// The test works in a course folder that has been built in before: `StudentCourse` finds it.
  static var courseFolder: LentFolder { LentFolder() }

  /// The same folder each time, for a suite that is serialised: what one test builds, the next one finds.
  static func courseFolder(own number: Int) -> LentFolder { LentFolder(own: number) }
}
