import Checkers
import LabKit
import Platform
import Runner
import Workloads

/// The checks that all services of week 3 have.
protocol ServiceChecker: RunChecker {}

extension ServiceChecker {
  /// The violation for a reply that is of another kind than its request.
  func invalidReply(
    _ reply: Text, to request: Text, at node: Int, about subjects: [Subject], expected: Text? = nil
  ) -> Violation {
    violation(
      .answerFitsTheRequest,
      "n\(node) answered the request \"\(request)\" with \(reply), which is not a valid reply to it.",
      expected: expected, about: subjects, at: [node])
  }
}

extension Prober {
  /// The client that asks a service, which must answer within its contract's time.
  init(_ trial: Trial, client: Int, timeoutMilliseconds: Int) {
    self.init(trial, client: client, timeoutMilliseconds: timeoutMilliseconds, citing: .serviceAnswersInTime)
  }

  /// All records of a topic in the provided log, by partition.
  func records(of topic: String) throws -> [[LogRecord]] {
    let polls = (0..<LogBounds.partitions).map {
      LogRequest.poll(Partition(topic, $0), from: 0, limit: 100_000)
    }
    return try ask(each: polls, at: NodeID.log.number).map { (reply: LogReply) in
      guard case .records(let records, _) = reply else {
        throw LabError("the log sent an unexpected reply: \(reply)")
      }
      return records
    }
  }
}
