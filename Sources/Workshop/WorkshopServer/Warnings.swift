import Localization
import Synchronization
import TerminalOutput

/// What is wrong with the server now. Each problem is printed once, and stays on the board until its step succeeds.
final class Warnings: Sendable {
  enum Topic: Hashable {
    case settings, classFiles
    /// Loading the exercises.
    case exercises
    /// Trying the checks of the week or assignment with this name.
    case checks(String)
    /// Grading the files with this digest again.
    case regrade(String)
    /// Answering the requests of one route.
    case request(String)
    /// Recording or grading the upload with this receipt.
    case upload(Int64)
    case queue, review
  }

  private let messages: Mutex<[Topic: String]> = Mutex([:])

  private let notices: Mutex<[String]> = Mutex([])

  var all: [String] { Set(messages.withLock { Array($0.values) }).sorted() + notices.withLock { $0 } }

  /// Replaces the list of what waits for the instructor in the gradebook.
  func replaceNotices(with new: [String]) {
    let former = notices.withLock { exchange(&$0, with: new) }
    for notice in new where !former.contains(notice) { Screen.warn(Text(verbatim: notice)) }
  }

  func has(_ topic: Topic) -> Bool { messages.withLock { $0[topic] != nil } }

  /// Runs a step. Its error becomes the topic's warning, and its success ends that.
  ///
  /// - Parameter consequence: What follows the error's message.
  func attempt(_ topic: Topic, _ consequence: String = "", _ body: () throws -> Void) {
    do {
      try body()
      remove(topic)
    } catch { add(topic, error, consequence) }
  }

  func add(_ topic: Topic, _ error: any Error, _ consequence: String) {
    let message = [Text(describing: error).english, consequence].filter { !$0.isEmpty }.joined(
      separator: "\n")
    let isNew = messages.withLock { messages in
      defer { messages[topic] = message }
      return !messages.values.contains(message)
    }
    if isNew { Screen.warn(Text(verbatim: message)) }
  }

  /// Ends the warnings about earlier versions of the checks. Those that still apply return with the next attempt.
  func removeThoseAboutChecks() {
    messages.withLock { messages in
      messages = messages.filter {
        switch $0.key {
        case .checks, .regrade: false
        default: true
        }
      }
    }
  }

  func remove(_ topic: Topic) { messages.withLock { $0[topic] = nil } }
}
