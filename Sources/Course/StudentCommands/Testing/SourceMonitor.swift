import Builds
import Curriculum
import Foundation
import Platform
import Synchronization
import TerminalOutput
import TestReports

/// Notices that a week's sources have been saved with changes. Any thread may ask, as often as it likes.
final class SourceMonitor: Sendable {
  private struct State {
    var hasChanged: Bool = false
    var nextCheck: ContinuousClock.Instant = .now
  }

  private static let interval: Duration = .milliseconds(250)

  private let build: WeekBuild
  private let digest: String
  private let state = Mutex(State())

  init(_ build: WeekBuild) throws {
    self.build = build
    digest = try build.sourceDigest()
  }

  /// Once it is true, it stays true.
  var hasChanged: Bool {
    state.withLock { state in
      if !state.hasChanged, state.nextCheck <= .now {
        state.hasChanged = differs()
        state.nextCheck = .now + Self.interval
      }
      return state.hasChanged
    }
  }

  /// Shows a status line, and waits for one of some keys. Nil after a change, or a key that asks for another run.
  func wait(
    forKeyIn accepted: String, state: Text, choices: Text, notices: () -> [Text], on screen: TestScreen
  ) -> Character? {
    let keys = Keys()
    let listed: Text = keys == nil ? "" : choices
    let line: Text = "\(state) · watching \(build.suite.week)/\(listed)"
    if Screen.moves { screen.progress.begin(line) } else { Screen.note(line) }
    defer { screen.progress.erase() }
    var shown: [Text] = []
    repeat {
      for notice in notices() where !shown.contains(notice) {
        shown.append(notice)
        screen.say(notice)
        if Screen.moves { screen.progress.begin(line) }
      }
      switch keys?.next(withinMilliseconds: 300) {
      case "r", "\n", "\r": return nil
      case let key? where accepted.contains(key): return key
      default: if keys == nil { Thread.sleep(forTimeInterval: 0.3) }
      }
    } while !hasChanged
    return nil
  }

  private func differs() -> Bool {
    // A file that an editor has just moved away is no change yet.
    guard let now = try? build.sourceDigest(), now != digest else { return false }
    // An editor may still be writing.
    Thread.sleep(forTimeInterval: 0.1)
    return (try? build.sourceDigest()) == now
  }
}
