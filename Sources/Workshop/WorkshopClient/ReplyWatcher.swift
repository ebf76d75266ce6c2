import CourseFolder
import Localization
import WorkshopAPI

/// Fetches replies for watch mode.
package final class ReplyWatcher {
  private static let interval: Duration = .seconds(3)
  /// Each save clears the screen, so a reply is repeated for this long.
  private static let readingTime: Duration = .seconds(120)

  private let course: Course
  private var nextFetch: ContinuousClock.Instant = .now
  private var received: [(reply: Reply, time: ContinuousClock.Instant)] = []

  /// Creates a watcher. The folder need not have joined yet.
  package init(in course: Course) { self.course = course }

  /// The replies that should be on the screen now.
  package func currentNotices() -> [Text] {
    if nextFetch <= .now {
      received += (Membership(of: course)?.newReplies() ?? []).map { ($0, .now) }
      nextFetch = .now + Self.interval
    }
    received.removeAll { $0.time + Self.readingTime < .now }
    return received.map { $0.reply.notice(on: .output) }
  }
}
