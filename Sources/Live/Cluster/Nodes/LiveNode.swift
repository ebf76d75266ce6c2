import Foundation
import Localization
import Platform
import Synchronization

/// A node of a live cluster, as everybody but its own thread sees it.
package final class LiveNode: Sendable {
  /// What is known of a node at a moment.
  package struct State: Sendable {
    enum Process: String, Sendable { case running, paused, down }

    var process = Process.down
    /// The process's number, while there is one.
    var pid: Int32?
    /// How often it has started.
    var boot = 0
    /// Why it ended, if it ended by itself.
    var trouble: Text?
    /// Whether it last ended in a function that the student has not written yet.
    var isUnimplemented: Bool = false
    /// What the node claims about itself.
    package var fields = Array(repeating: 0, count: 8)
  }

  package let number: Int
  let mailbox = Mailbox()
  private let shared = Mutex(State())

  package init(number: Int) { self.number = number }

  package var state: State { shared.withLock { $0 } }

  func update(_ change: (inout State) -> Void) { shared.withLock { change(&$0) } }

  /// Asks the node for something. `reply` is called once, at any time, on any thread.
  package func request(_ body: [UInt8], reply: @escaping ReplyHandler) {
    let event = Mailbox.Event.request(body: body, reply: reply)
    if !mailbox.put(event, dueMicroseconds: Clock.uptimeMicroseconds) { reply(nil) }
  }
}
