import LabKit
import Runner
import Workloads

/// A producer that appends records to the provided log one at a time, as a relay with an outbox does.
final class LogFeed {
  struct Entry {
    let topic: String
    let key: String
    let value: String
  }

  private let trial: Trial
  /// The records that the log has not acknowledged, in order.
  private var waiting: [Entry] = []
  /// The append of the first of them.
  private var append: SentRequest?
  /// The records that the log has acknowledged.
  private(set) var appended: [Entry] = []
  /// When the log first acknowledged each value.
  private(set) var appendedAtMilliseconds: [String: Int] = [:]

  init(_ trial: Trial) { self.trial = trial }

  func add(_ entry: Entry) { waiting.append(entry) }

  /// Lets time pass, a little at a time. `also` is called in between.
  func step(milliseconds: Int, also: () throws -> Void = {}) throws {
    let end = trial.nowMilliseconds + milliseconds
    repeat {
      noteReply()
      sendNext()
      try also()
      // Only the next record waits for the reply.
      try trial.pass(milliseconds: max(1, end - trial.nowMilliseconds), stopsOnReply: waiting.count > 1)
    } while trial.nowMilliseconds < end
    noteReply()
  }

  /// Waits until the log has all records.
  func finish(withinMilliseconds limit: Int, also: () throws -> Void = {}) throws {
    let end = trial.nowMilliseconds + limit
    while !waiting.isEmpty {
      guard trial.nowMilliseconds < end else { throw NotExercised("the log is not running") }
      try step(milliseconds: 10, also: also)
    }
  }

  private func sendNext() {
    let log = NodeID.log.number
    guard append == nil, let entry = waiting.first, trial.isUp[log] else { return }
    append = trial.send(
      LogRequest.append(topic: entry.topic, key: entry.key, value: entry.value), to: log, afterMicroseconds: 1
    )
  }

  private func noteReply() {
    if let time = append?.replyMicroseconds {
      let entry = waiting.removeFirst()
      appended.append(entry)
      if appendedAtMilliseconds[entry.value] == nil { appendedAtMilliseconds[entry.value] = time / 1_000 }
      append = nil
    } else if append?.isInterrupted == true {
      // The record is sent again, so the log may hold it twice.
      append = nil
    }
  }
}
