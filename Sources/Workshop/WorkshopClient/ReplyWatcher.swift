import CourseFolder
import Localization
import WorkshopAPI

/// Fetches replies for watch mode. Nobody may be looking, so the next command shows them too.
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
      let new = (Membership(of: course)?.newReplies() ?? []).filter { !received.map(\.reply).contains($0) }
      received += new.map { ($0, .now) }
      nextFetch = .now + Self.interval
    }
    return received.filter { $0.time + Self.readingTime > .now }.map { $0.reply.notice(on: .output) }
  }
}
