import CourseFolder
import Curriculum
import Foundation
import Languages
import Runner

/// A week's program in two builds: an unoptimised one at once, and an optimised one in the background if that pays.
///
/// Both give the same traces. The optimised one decides whether a handler is too slow, as it does in grading.
public final class TieredBuild: OptimisingBuild, @unchecked Sendable {
  private enum State: Equatable {
    case notStarted, building
    case ready(program: String)
    /// The sources changed, the compiler failed, or the run has ended.
    case unavailable
  }

  /// The unoptimised program, which has exact source lines.
  public let unoptimised: String
  /// The digest of the sources that were built.
  package let digest: String

  /// Optimising takes about this long, so less work than that is done sooner without it.
  private static let breakEven: Duration = .seconds(15)
  /// How many times slower unoptimised code is, at most.
  private static let slowdown: Double = 10

  private let build: WeekBuild
  private let started: SuspendingClock.Instant
  // Every access to the fields below holds the lock.
  private let condition: NSCondition = NSCondition()
  private var state: State
  private var isCancelled: Bool = false

  /// Builds the unoptimised program, and finds the optimised one if these sources have one.
  ///
  /// - Throws: A `BuildFailure` if the code does not build.
  public init(_ suite: Suite, in course: Course, waiting: () -> Void = {}) throws {
    (unoptimised, digest) = try WeekBuild(suite, in: course, .debug).buildWithDigest(waiting: waiting)
    build = WeekBuild(suite, in: course, .release)
    state = build.cachedProgram(digest: digest).map(State.ready) ?? .notStarted
    started = .now
  }

  public var optimised: String? {
    condition.withLock { if case .ready(let program) = state { program } else { nil } }
  }

  public func optimise(ifRemaining work: Duration) {
    if work > Self.breakEven { optimise() }
  }

  public func optimiseIfOverdue() { optimise(ifRemaining: SuspendingClock.now - started) }

  public func awaitOptimised() -> String? {
    optimise()
    waitWhileOptimising { true }
    return optimised
  }

  public func waitWhileOptimising(and isWaiting: () -> Bool) {
    condition.withLock {
      while state == .building, isWaiting() { _ = condition.wait(until: Date(timeIntervalSinceNow: 0.01)) }
    }
  }

  public func cost(of program: String) -> Double {
    guard program == unoptimised, program != optimised else { return 1 }
    return condition.withLock { state == .unavailable ? 1 / Self.slowdown : 0 }
  }

  /// Ends a background build, and waits until the compiler is gone.
  public func cancel() {
    condition.withLock { isCancelled = true }
    waitWhileOptimising { true }
  }

  private func optimise() {
    condition.withLock {
      guard state == .notStarted, !isCancelled else { return }
      state = .building
      Thread.detachNewThread { [self] in
        var build = build
        build.isCancelled = { self.condition.withLock { self.isCancelled } }
        let program = try? build.buildOnce(digest: digest)
        condition.withLock {
          state = program.map(State.ready) ?? .unavailable
          condition.broadcast()
        }
      }
    }
  }
}
