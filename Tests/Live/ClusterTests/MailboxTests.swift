import Cluster
import Foundation
import Platform
import Testing

@Suite("A live node's mailbox")
struct MailboxTests {
  private func names(in mailbox: Mailbox, count: Int) -> [String] {
    (0..<count).compactMap { _ in
      switch mailbox.next(withinMicroseconds: 300_000) {
      case .event(.timer(let name)): name
      case .event(.message(let sender, _)): "n\(sender)"
      case .order(let order): "\(order)"
      default: nil
      }
    }
  }

  @Test("what is due comes in the order of its time, orders before all else")
  func order() {
    let mailbox = Mailbox()
    mailbox.open()
    let now = Clock.uptimeMicroseconds
    mailbox.put(.timer("late"), dueMicroseconds: now + 30_000)
    mailbox.put(.message(sender: 1, body: []), dueMicroseconds: now)
    mailbox.put(.message(sender: 2, body: []), dueMicroseconds: now)
    mailbox.put(.kill)
    #expect(names(in: mailbox, count: 4) == ["kill", "n1", "n2", "late"])
    #expect(Clock.uptimeMicroseconds >= now + 30_000)
  }

  @Test("a timer that is set again moves, and a cancelled one never comes")
  func timers() {
    let mailbox = Mailbox()
    mailbox.open()
    let now = Clock.uptimeMicroseconds
    mailbox.put(.timer("a"), dueMicroseconds: now)
    mailbox.put(.timer("b"), dueMicroseconds: now)
    mailbox.put(.timer("a"), dueMicroseconds: now + 5_000)
    mailbox.put(.timer("c"), dueMicroseconds: now + 10_000)
    mailbox.cancelTimer("b")
    #expect(names(in: mailbox, count: 2) == ["a", "c"])
  }

  @Test("a paused node gets what has come meanwhile; a dead one gets nothing, and who waits for it is told")
  func pauseAndDeath() {
    let mailbox = Mailbox()
    let now = Clock.uptimeMicroseconds
    #expect(!mailbox.put(.message(sender: 1, body: []), dueMicroseconds: now))
    mailbox.open()
    mailbox.halt(true)
    #expect(mailbox.put(.message(sender: 2, body: []), dueMicroseconds: now))
    #expect(mailbox.next(withinMicroseconds: 1_000) == nil)
    mailbox.halt(false)
    #expect(names(in: mailbox, count: 1) == ["n2"])
    mailbox.put(.request(body: [1]) { _ in }, dueMicroseconds: now)
    #expect(mailbox.close().count == 1)
    #expect(mailbox.next(withinMicroseconds: 1_000) == nil)
  }

  @Test("a node that has far too much before it still gets its own timers")
  func overflow() {
    let mailbox = Mailbox()
    mailbox.open()
    let now = Clock.uptimeMicroseconds
    let message = Mailbox.Event.message(sender: 1, body: [])
    let isFull = (0...1_000_000).contains { _ in !mailbox.put(message, dueMicroseconds: now + 1) }
    #expect(isFull)
    mailbox.put(.timer("tick"), dueMicroseconds: now)
    #expect(names(in: mailbox, count: 1) == ["tick"])
  }

  @Test("an event wakes a node that sleeps")
  func waking() {
    let mailbox = Mailbox()
    mailbox.open()
    let thread = Thread {
      usleep(20_000)
      mailbox.put(.message(sender: 3, body: []), dueMicroseconds: Clock.uptimeMicroseconds)
    }
    let begin = Clock.uptimeMicroseconds
    thread.start()
    #expect(mailbox.next(withinMicroseconds: 20_000_000) != nil)
    #expect(Clock.uptimeMicroseconds - begin < 10_000_000)
  }
}
