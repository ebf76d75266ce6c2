import LabKit
import Localization
import Runner
import WeekSupport
import Workloads

/// Records that come into the given log one after the other, as from somebody with an outbox.
final class LogFeed {
  struct Entry {
    let topic: String
    let key: String
    let value: String
  }

  private let trial: Trial
  /// In the order in which they are to come into the log.
  private var waiting: [Entry] = []
  /// The first of them is on its way.
  private var open: OldSentRequest<Void>?
  /// What the log has.
  private(set) var told: [Entry] = []

  /// When the log first acknowledged each value.
  private(set) var appendedAtMilliseconds: [String: Int] = [:]

  init(_ trial: Trial) { self.trial = trial }

  var isEmpty: Bool { waiting.isEmpty }

  func add(_ entry: Entry) { waiting.append(entry) }

  /// Lets time pass, a little at a time. `also` is called in between.
  func step(milliseconds: Int, also: () throws -> Void = {}) throws {
    let end = trial.nowMilliseconds + milliseconds
    repeat {
      hear()
      send()
      try also()
      // Only the next record waits for the answer.
      try trial.pass(milliseconds: max(1, end - trial.nowMilliseconds), stopsOnReply: waiting.count > 1)
    } while trial.nowMilliseconds < end
    hear()
  }

  private func send() {
    guard open == nil, let entry = waiting.first, trial.isUp[ServiceRun.log] else { return }
    let append = LogRequest.append(topic: entry.topic, key: entry.key, value: entry.value)
    open = trial.send(append, to: ServiceRun.log, client: 1, ())
  }

  private func hear() {
    guard let request = open else { return }
    if let reply = trial.replies[request.number] {
      let entry = waiting.removeFirst()
      told.append(entry)
      if appendedAtMilliseconds[entry.value] == nil {
        appendedAtMilliseconds[entry.value] = reply.timeMicroseconds / 1_000
      }
      open = nil
    } else if trial.isInterrupted(request) {
      // It fell before it answered: the record may lie there twice.
      open = nil
    }
  }

  /// Waits until all that was to be told is in the log.
  func finish(withinMilliseconds limit: Int, also: () throws -> Void = {}) throws {
    let end = trial.nowMilliseconds + limit
    while !waiting.isEmpty {
      guard trial.nowMilliseconds < end else { throw NotExercised("the log is not running") }
      try step(milliseconds: 10, also: also)
    }
  }
}
