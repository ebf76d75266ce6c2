import LabKit
import Platform
import Runner
import Workloads

/// Asks a random node what the student's code makes of timestamps.
struct ClockProbe {
  let trial: Trial

  /// The order of each pair of some timestamps, by the student's own comparison.
  func orders(of stamps: [[UInt8]]) throws -> [[CausalOrder]] {
    guard case .orders(let orders) = try ask(.compare(stamps)), orders.count == stamps.count * stamps.count
    else { throw LabError("a probe did not compare \(stamps.count) timestamps") }
    return stamps.indices.map { row in Array(orders[(row * stamps.count)..<((row + 1) * stamps.count)]) }
  }

  /// The stamp of all that two stamps know, by the student's own merging.
  func merged(_ first: [UInt8], _ second: [UInt8]) throws -> [UInt8] {
    guard case .merged(let stamp) = try ask(.merge(first, second)) else {
      throw LabError("a probe did not merge two timestamps")
    }
    return stamp
  }

  /// What a stamp holds, in the student's words.
  func words(of stamp: [UInt8]) throws -> String {
    guard case .described(let words) = try ask(.describe(stamp)) else {
      throw LabError("a probe did not describe a timestamp")
    }
    return words
  }

  private func ask(_ question: ClockRequest) throws -> ClockReply {
    let request = trial.send(question, to: trial.choices.next(in: trial.nodes))
    guard let reply: ClockReply = try request.awaitReply(withinMilliseconds: 10) else {
      throw NotExercised("the queried node is down")
    }
    return reply
  }
}
